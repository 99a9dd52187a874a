package io.faultline.scenario.lint;

import io.faultline.kernel.random.Distribution;
import io.faultline.scenario.format.Durations;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A suggested fix for a lint finding ([Contradiction]): scenario settings to change or remove
/// together.
public record Remedy(List<Change> changes) {

    static final Remedy NONE = new Remedy(List.of());

    /// A new value for one setting.
    ///
    /// @param path as in `--set`
    /// @param value as in a file; empty to remove the setting
    /// @param bound what the value must satisfy, so that a preset can choose its own
    public record Change(String path, Optional<String> value, Optional<Bound> bound) {}

    /// A minimum or maximum: a count, or a time in nanoseconds.
    public record Bound(double value, boolean isMinimum) {}

    public Remedy {
        changes = List.copyOf(changes);
    }

    static Remedy set(String path, Object value) {
        return new Remedy(
                List.of(new Change(path, Optional.of(value.toString()), Optional.empty())));
    }

    static Remedy remove(String path) {
        return new Remedy(List.of(new Change(path, Optional.empty(), Optional.empty())));
    }

    static Remedy atLeast(String path, long count) {
        return setWithBound(path, String.valueOf(count), new Bound(count, true));
    }

    static Remedy atLeast(String path, Duration least) {
        return setWithBound(
                path, RoundedDurations.formatRoundedUp(least), new Bound(least.toNanos(), true));
    }

    /// A random timeout that begins at a minimum, and is as wide in proportion as the current one.
    static Remedy atLeast(String path, Duration least, Distribution current) {
        double width = current.max() / current.min();
        var begin = RoundedDurations.roundUpToTwoDigits(least);
        var end = Duration.ofNanos(Math.round(begin.toNanos() * (width < 10 ? width : 2)));
        return setWithBound(
                path,
                Durations.print(begin)
                        + (end.equals(begin) ? "" : ".." + RoundedDurations.formatRoundedUp(end)),
                new Bound(least.toNanos(), true));
    }

    static Remedy atMost(String path, Duration most) {
        return setWithBound(
                path, RoundedDurations.formatRoundedDown(most), new Bound(most.toNanos(), false));
    }

    private static Remedy setWithBound(String path, String value, Bound bound) {
        return new Remedy(List.of(new Change(path, Optional.of(value), Optional.of(bound))));
    }

    Remedy and(Remedy other) {
        return new Remedy(Stream.concat(changes.stream(), other.changes.stream()).toList());
    }

    boolean lowersAnySetting() {
        return changes.stream()
                .flatMap(change -> change.bound().stream())
                .anyMatch(bound -> !bound.isMinimum());
    }

    /// The new values by path; of two for one path, the later counts.
    public SequencedMap<String, Optional<String>> newValuesByPath() {
        var values = new LinkedHashMap<String, Optional<String>>();
        changes.forEach(change -> values.put(change.path(), change.value()));
        return values;
    }

    /// As in `set protocol.detector.failure to 12s and remove protocol.suspicion.strikes`.
    public String description() {
        return newValuesByPath().entrySet().stream()
                .map(change ->
                        change.getValue()
                                .map(value -> "set " + change.getKey() + " to " + value)
                                .orElse("remove " + change.getKey()))
                .collect(Collectors.joining(" and "));
    }
}

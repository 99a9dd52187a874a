package io.faultline.scenario.format;

import io.faultline.scenario.format.DataFiles.Input;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A file of measured durations, with what the scenario says about it. It remembers which options
/// its reader has asked for.
final class LatencyFile {

    private static final int MAX_LISTED_SERIES = 20;

    private final DataFiles dataFiles;
    private final Input input;
    private final Map<String, String> options;
    private final Set<String> unused;

    LatencyFile(DataFiles dataFiles, Input input, Map<String, String> options) {
        this.dataFiles = dataFiles;
        this.input = input;
        this.options = options;
        unused = new TreeSet<>(options.keySet());
        unused.removeAll(Set.of("file", "encoding", "tail"));
    }

    Input input() {
        return input;
    }

    Optional<String> option(String name) {
        unused.remove(name);
        return Optional.ofNullable(options.get(name));
    }

    Set<String> unusedOptions() {
        return unused;
    }

    Optional<TimeUnit> unit() {
        var unit = option("unit");
        var known = unit.flatMap(TimeUnit::in).or(() -> unit.flatMap(TimeUnit::ofDurationWord));
        if (unit.isPresent() && known.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown unit '%s'; known: ns, us, ms, s, min".formatted(unit.get()));
        }
        return known;
    }

    /// Tells the user how the file was read, or what was left out.
    void note(String text) {
        dataFiles.noteListener().accept(input.name() + ": " + text);
    }

    /// Tells the user which of the file's series were read.
    void noteChoice(List<String> chosen, int total) {
        if (chosen.size() > 1) {
            note("%s of %s series are merged".formatted(chosen.size(), total));
        } else if (total > 1) {
            note("of %s series, only %s is read".formatted(total, chosen.getFirst()));
        }
    }

    /// The series that the option `series` selects, to be merged: the one of that name, or the only
    /// one that contains all its words, or with `*` as a further word all that do.
    ///
    /// @param names all that the file has
    /// @throws IllegalArgumentException if the choice is not clear
    List<String> chooseSeries(Collection<String> names) {
        var wanted = option("series").orElse("");
        if (names.contains(wanted)) {
            return List.of(wanted);
        }
        var words = List.of(wanted.replace('*', ' ').strip().split("\\s+"));
        var matching =
                names.stream().filter(name -> words.stream().allMatch(name::contains)).toList();
        if (matching.isEmpty()) {
            throw new IllegalArgumentException(
                    names.isEmpty()
                            ? "it has no durations"
                            : "no series matches '%s'; it has:%s".formatted(wanted, listed(names)));
        }
        if (matching.size() > 1 && !wanted.contains("*")) {
            throw new IllegalArgumentException(
                    "it has %s series%s; choose one with series=WORDS of its name, or add * to merge all that match:%s"
                            .formatted(
                                    matching.size(),
                                    wanted.isEmpty() ? "" : " with '" + wanted + "'",
                                    listed(matching)));
        }
        return matching;
    }

    private static String listed(Collection<String> names) {
        return names.stream()
                        .limit(MAX_LISTED_SERIES)
                        .map(it -> "\n  " + it)
                        .collect(Collectors.joining())
                + (names.size() > MAX_LISTED_SERIES
                        ? "\n  … and %s more".formatted(names.size() - MAX_LISTED_SERIES)
                        : "");
    }
}

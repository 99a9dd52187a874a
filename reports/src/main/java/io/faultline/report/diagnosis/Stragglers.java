package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Delays.MIN_PERIOD_NANOS;
import static io.faultline.report.diagnosis.Delays.SIGNIFICANCE_SIGMAS;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Finds the writes that stay late while later ones are in time.
///
/// @param decided the writes after the trigger that are known to be late or in time
record Stragglers(
        WriteVisibility visibility, DelayBaseline baseline, Interval trigger, List<Write> decided) {

    /// A write that is late by this much more than the limit has not just been retried.
    private static final long FAR_BEHIND_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MIN_STRAGGLERS = 3;

    /// Those that are far behind, unless that is usual.
    List<Write> farBehind() {
        return unlessUsual(findOvertaken(FAR_BEHIND_NANOS));
    }

    boolean areAny() {
        return !farBehind().isEmpty() || !unlessUsual(findOvertaken(0)).isEmpty();
    }

    boolean haveOutlastedLoad() {
        var overtaken = unlessUsual(findOvertaken(0));
        return overtaken.stream().filter(this::appearedAfterLoad).count() >= MIN_STRAGGLERS;
    }

    /// @param marginNanos by how much they must exceed the limit
    private List<Write> findOvertaken(long marginNanos) {
        var found = new ArrayList<Write>();
        long overtakenAt = Long.MAX_VALUE;
        for (var write : decided.reversed()) {
            if (!baseline.isLate(write)) {
                overtakenAt = Math.min(overtakenAt, write.seenAt());
            } else if (write.missedAt() >= overtakenAt
                    && write.minDelayNanos() > baseline.limitNanos() + marginNanos) {
                found.add(write);
            }
        }
        return visibility.isWatched() ? found.reversed() : List.of();
    }

    private List<Write> unlessUsual(List<Write> late) {
        return late.isEmpty() || isUsual(late.size()) ? List.of() : late;
    }

    /// Whether about as large a share of the writes was late before the trigger.
    private boolean isUsual(int count) {
        long last = trigger.from() - baseline.limitNanos();
        var before = visibility.load().stream().filter(it -> it.acknowledgedAt() < last).toList();
        long late = before.stream().filter(baseline::isLate).count();
        double expected = (double) count * before.size() / decided.size();
        return late > 0 && late >= expected - SIGNIFICANCE_SIGMAS * Math.sqrt(expected);
    }

    /// The overtaken writes that piled up for as long as the load lasted and appeared only after
    /// it, as under a worker that is too slow and takes the newest job first. Retried jobs differ:
    /// they also appear during the load, and as far apart as they were made.
    List<Write> starved() {
        var overtaken = findOvertaken(FAR_BEHIND_NANOS);
        long longest =
                overtaken.stream()
                        .filter(it -> it.seenAt() <= visibility.loadEndNanos())
                        .mapToLong(Write::delayNanos)
                        .reduce(baseline.limitNanos() + FAR_BEHIND_NANOS, Math::max);
        var starved =
                overtaken.stream()
                        .filter(this::appearedAfterLoad)
                        .filter(it -> visibility.loadEndNanos() - it.acknowledgedAt() > longest)
                        .toList();
        if (starved.size() < MIN_STRAGGLERS) {
            return List.of();
        }
        long madeIn = starved.getLast().acknowledgedAt() - starved.getFirst().acknowledgedAt();
        long seenIn = starved.getLast().seenAt() - starved.getFirst().seenAt();
        return madeIn >= MIN_PERIOD_NANOS && 2 * seenIn <= madeIn ? starved : List.of();
    }

    /// The writes from before the end of the trigger that were still missing when the load ended.
    List<Write> leftBehind() {
        if (!visibility.isWatched()) {
            return List.of();
        }
        var left =
                visibility.load().stream()
                        .filter(it -> it.acknowledgedAt() < trigger.to() && baseline.isLate(it))
                        .filter(it -> !it.isSeen() || appearedAfterLoad(it))
                        .toList();
        return left.size() < MIN_STRAGGLERS ? List.of() : left;
    }

    /// Whether some appeared as soon as the load had stopped. A retry would keep its own time.
    boolean wereReleasedByEndOfLoad(List<Write> writes) {
        long soon = visibility.loadEndNanos() + baseline.limitNanos() + FAR_BEHIND_NANOS;
        return writes.stream().anyMatch(it -> it.isSeen() && it.seenAt() <= soon);
    }

    private boolean appearedAfterLoad(Write write) {
        return write.isSeen() && write.seenAt() > visibility.loadEndNanos();
    }

    /// Whether the last straggler that can be known is within twice their longest interval.
    boolean doRecur() {
        var stragglers = farBehind();
        if (stragglers.size() < MIN_STRAGGLERS) {
            return false;
        }
        long longest = 0;
        for (int i = 1; i < stragglers.size(); i++) {
            longest =
                    Math.max(
                            longest,
                            stragglers.get(i).acknowledgedAt()
                                    - stragglers.get(i - 1).acknowledgedAt());
        }
        long lastKnown = visibility.loadEndNanos() - baseline.limitNanos() - FAR_BEHIND_NANOS;
        return lastKnown - stragglers.getLast().acknowledgedAt() <= 2 * longest;
    }
}

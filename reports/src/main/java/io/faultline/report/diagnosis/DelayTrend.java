package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Delays.MIN_WRITES;
import static io.faultline.report.diagnosis.Delays.PARTS;
import static io.faultline.report.diagnosis.Delays.isSlower;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;

import java.util.ArrayList;
import java.util.List;

/// Measures whether the delays of writes rise, although these may still be in time.
///
/// @param decided the writes after the trigger that are known to be late or in time
record DelayTrend(WriteVisibility visibility, DelayBaseline baseline, List<Write> decided) {

    /// Whether there are signs of a trend that takes longer to show: a few late writes among timely
    /// ones, or timely writes that are slower than earlier ones. Too few writes would hide them.
    boolean isSuspicious(Stragglers stragglers) {
        if (stragglers.areAny() || decided.stream().anyMatch(it -> !it.isSeen())) {
            return true;
        }
        var parts = timedParts();
        var last = parts.getLast();
        return last.size() < MIN_WRITES
                || isSlower(last, parts.getFirst())
                || isSlower(last, baseline.writes());
    }

    /// Whether the delay rises from each part to the next by more than chance explains.
    boolean isCreeping() {
        var parts = timedParts();
        for (int i = 1; i < PARTS; i++) {
            if (!isSlower(parts.get(i), parts.get(i - 1))) {
                return false;
            }
        }
        return true;
    }

    /// Whether it does so in all by more than the pauses between the lists explain. The writes need
    /// not be late.
    boolean isRising() {
        var parts = timedParts();
        return isCreeping()
                && parts.getLast().stream().mapToLong(Write::minDelayNanos).average().orElseThrow()
                        > parts.getFirst().stream()
                                .mapToLong(Write::delayNanos)
                                .average()
                                .orElseThrow();
    }

    /// The writes that the watch has timed, in parts of the same size. The backlog that the trigger
    /// left is not among them, because its delays would hide a rise.
    List<List<Write>> timedParts() {
        long end = visibility.isWatched() ? visibility.listTimes().getLast() : Long.MIN_VALUE;
        var timed =
                decided.stream()
                        .dropWhile(baseline::isLate)
                        .filter(it -> it.seenAt() <= end)
                        .toList();
        var parts = new ArrayList<List<Write>>();
        for (int i = 0; i < PARTS; i++) {
            parts.add(timed.subList(timed.size() * i / PARTS, timed.size() * (i + 1) / PARTS));
        }
        return parts;
    }
}

package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Delays.MIN_PERIOD_NANOS;
import static io.faultline.report.diagnosis.Delays.MIN_WRITES;
import static io.faultline.report.diagnosis.Delays.PARTS;
import static io.faultline.report.diagnosis.Delays.SIGNIFICANCE_SIGMAS;
import static io.faultline.report.diagnosis.Delays.TOLERANCE;
import static io.faultline.report.diagnosis.Delays.isSlower;
import static io.faultline.report.diagnosis.Delays.medianDelayNanos;
import static io.faultline.report.diagnosis.Delays.partsOf;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.util.Collections;
import java.util.List;

/// Measures whether the backlog of a [LateTail] grows or stays level.
record BacklogCourse(WriteVisibility visibility, DelayBaseline baseline, LateTail tail) {

    List<Write> seenIn(Interval period) {
        return visibility.load().stream().filter(it -> period.contains(it.seenAt())).toList();
    }

    /// A service that waits for a timeout, or hangs, also builds a backlog, but does no late work.
    boolean completesLateWrites(Interval period) {
        return partsOf(period).stream()
                .allMatch(it -> seenIn(it).stream().anyMatch(baseline::isLate));
    }

    /// Compares the lowest backlogs, which batches do not raise, and allows for random arrivals.
    boolean isGrowing(Interval period) {
        var backlogs =
                partsOf(period).stream()
                        .map(part ->
                                visibility.listTimes().stream()
                                        .filter(part::contains)
                                        .map(visibility::backlogAt)
                                        .toList())
                        .toList();
        if (backlogs.stream().anyMatch(List::isEmpty) || isFilling(period)) {
            return false;
        }
        var lows = backlogs.stream().map(Collections::min).toList();
        // The first part is counted for all, because the last writes are not yet known to be late.
        var first = partsOf(period).getFirst();
        long arrivals =
                PARTS
                        * tail.writes().stream()
                                .filter(it -> first.contains(it.acknowledgedAt()))
                                .count();
        double noise = Math.sqrt(Math.max(MIN_WRITES, arrivals) * (PARTS - 1.0) / PARTS);
        return lows.equals(lows.stream().sorted().toList())
                && lows.getLast() - lows.getFirst() > SIGNIFICANCE_SIGMAS * noise
                && backlogs.getLast().getLast() >= backlogs.getLast().getFirst();
    }

    /// With a constant delay, the backlog also grows until the first late write appears.
    private boolean isFilling(Interval period) {
        var parts = partsOf(period);
        return tail.writes().stream().allMatch(it -> it.seenAt() > period.from())
                && medianLateDelayNanos(parts.getLast())
                        <= (1 + TOLERANCE) * medianLateDelayNanos(parts.getFirst());
    }

    private long medianLateDelayNanos(Interval period) {
        return medianDelayNanos(seenIn(period).stream().filter(baseline::isLate).toList());
    }

    /// Whether the delay has stayed the same for several times as long as a recovery may take. A
    /// worker with little spare capacity lowers it by less than the tolerance, but measurably.
    boolean isLevel(Interval period, long recoveryNanos) {
        if (!baseline.isKnown()
                || tail.hasRelapsed()
                || period.length() < PARTS * Math.max(MIN_PERIOD_NANOS, recoveryNanos)) {
            return false;
        }
        var parts = partsOf(period).stream().map(this::seenIn).toList();
        var delays = parts.stream().map(Delays::medianDelayNanos).toList();
        return !isSlower(parts.getFirst(), parts.getLast())
                && Collections.min(delays)
                        > Math.max(
                                baseline.limitNanos(), (1 - TOLERANCE) * Collections.max(delays));
    }
}

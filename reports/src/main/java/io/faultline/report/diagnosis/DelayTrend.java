package io.faultline.report.diagnosis;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Measures how the delays of a client's writes develop after the last fault or load peak.
/// [WriteBacklog] draws the conclusions.
final class DelayTrend {

    /// So many writes in a row that are in time show that the backlog has gone.
    private static final int RECENT_WRITES = 20;

    /// One in ten may be late, as a job is that the service retries.
    private static final int MAX_RECENT_LATE = 2;

    static final int MIN_WRITES = 5;

    /// A backlog must be watched in three parts of a period to show a trend.
    static final int PARTS = 3;

    static final long MIN_PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

    private static final double SIGNIFICANCE_SIGMAS = 3;

    /// Delays that differ by less than this share are the same.
    private static final double TOLERANCE = 0.1;

    /// A write that is late by this much more than the limit has not just been retried.
    private static final long FAR_BEHIND_NANOS = Duration.ofSeconds(10).toNanos();

    private static final int MIN_STRAGGLERS = 3;

    private final WriteVisibility visibility;
    private final DelayBaseline baseline;
    private final Interval trigger;
    private final List<Write> load;

    /// The writes after the trigger that are known to be late or in time.
    private final List<Write> decided;

    private final boolean hasRelapsed;

    /// Those from the first that is late, with no recovery since.
    private final List<Write> tail;

    /// Those that are far behind while later ones are in time.
    private final List<Write> stragglers;

    /// @param trigger the time from the first fault or load peak to the last
    DelayTrend(WriteVisibility visibility, DelayBaseline baseline, Interval trigger) {
        this.visibility = visibility;
        this.baseline = baseline;
        this.trigger = trigger;
        load = visibility.load();
        decided =
                load.stream()
                        .filter(it -> it.acknowledgedAt() >= trigger.to())
                        .filter(it -> it.isSeen() || baseline.isLate(it))
                        .toList();
        stragglers = unlessUsual(findOvertaken(FAR_BEHIND_NANOS));
        hasRelapsed = visibility.isWatched() && findRelapse();
        tail = lateTail();
    }

    List<Write> tail() {
        return tail;
    }

    boolean hasEnoughWrites() {
        return decided.size() >= MIN_WRITES;
    }

    boolean hasMissingWrites() {
        return tail.stream().anyMatch(it -> !it.isSeen());
    }

    /// Whether the backlog has gone and come back, and fewer writes have been in time since than
    /// were late in it. Under a worker that runs rarely, the delay falls to zero in each period.
    private boolean findRelapse() {
        int previous = 0;
        int latest = 0;
        int inRow = 0;
        int since = 0;
        for (var write : decided) {
            inRow = baseline.isLate(write) ? inRow + 1 : 0;
            since++;
            if (inRow == DelayBaseline.MIN_BATCH) {
                previous = latest;
            }
            if (inRow >= DelayBaseline.MIN_BATCH) {
                latest = inRow;
                since = 0;
            }
        }
        return previous >= MIN_WRITES && since < Math.max(previous, latest);
    }

    /// Whether the writes have been late ever since their backlog began.
    boolean isInFirstWait() {
        int from = Math.max(0, decided.size() - RECENT_WRITES);
        return !hasRelapsed && !areInTime(decided.subList(from, decided.size()));
    }

    /// Whether a backlog has only just gone, so that hardly a write has been made since.
    boolean hasJustDrained() {
        var late = decided.stream().filter(it -> it.isSeen() && baseline.isLate(it)).toList();
        long drainedAt = late.stream().mapToLong(Write::seenAt).reduce(0, Math::max);
        return visibility.isWatched()
                && late.size() >= MIN_WRITES
                && decided.stream().filter(it -> it.acknowledgedAt() > drainedAt).count()
                        < MIN_WRITES;
    }

    private List<Write> lateTail() {
        if (hasRelapsed) {
            return decided.stream().dropWhile(it -> !baseline.isLate(it)).toList();
        }
        int from = decided.size();
        while (from > 0 && !areInTime(decided.subList(Math.max(0, from - RECENT_WRITES), from))) {
            from--;
        }
        if (from > 0 && isShareFallingBehind()) {
            return decided.stream().filter(baseline::isLate).toList();
        }
        if (from > 0 && doStragglersRecur()) {
            return stragglers;
        }
        if (from == decided.size()) {
            return List.of();
        }
        return decided.stream()
                .skip(Math.max(0, from - MAX_RECENT_LATE))
                .dropWhile(it -> !baseline.isLate(it))
                .toList();
    }

    private boolean areInTime(List<Write> writes) {
        return writes.stream().filter(baseline::isLate).count() <= MAX_RECENT_LATE
                && (writes.size() > 2 * MAX_RECENT_LATE
                        || !writes.stream().allMatch(baseline::isLate));
    }

    /// Whether some of the writes, such as those of one partition, arrive later and later.
    private boolean isShareFallingBehind() {
        if (!visibility.isWatched()) {
            return false;
        }
        var late = decided.stream().filter(baseline::isLate).toList();
        if (late.size() < MIN_WRITES) {
            return false;
        }
        long previous = 0;
        long firstSeen = late.stream().mapToLong(Write::seenAt).min().orElseThrow();
        for (var part :
                partsOf(new Interval(Math.min(firstSeen, loadEndNanos()), loadEndNanos()))) {
            long delay =
                    medianDelayNanos(
                            late.stream().filter(it -> part.contains(it.seenAt())).toList());
            if (delay <= (1 + TOLERANCE) * previous) {
                return false;
            }
            previous = delay;
        }
        return true;
    }

    /// The writes that stay late while later ones are in time.
    ///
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

    /// The overtaken writes that piled up for as long as the load lasted and appeared only after
    /// it, as under a worker that is too slow and takes the newest job first. Retried jobs differ:
    /// they also appear during the load, and as far apart as they were made.
    List<Write> starved() {
        var overtaken = findOvertaken(FAR_BEHIND_NANOS);
        long longest =
                overtaken.stream()
                        .filter(it -> it.seenAt() <= loadEndNanos())
                        .mapToLong(Write::delayNanos)
                        .reduce(baseline.limitNanos() + FAR_BEHIND_NANOS, Math::max);
        var starved =
                overtaken.stream()
                        .filter(this::appearedAfterLoad)
                        .filter(it -> loadEndNanos() - it.acknowledgedAt() > longest)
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
                load.stream()
                        .filter(it -> it.acknowledgedAt() < trigger.to() && baseline.isLate(it))
                        .filter(it -> !it.isSeen() || appearedAfterLoad(it))
                        .toList();
        return left.size() < MIN_STRAGGLERS ? List.of() : left;
    }

    /// Whether some appeared as soon as the load had stopped. A retry would keep its own time.
    boolean wereReleasedByEndOfLoad(List<Write> writes) {
        long soon = loadEndNanos() + baseline.limitNanos() + FAR_BEHIND_NANOS;
        return writes.stream().anyMatch(it -> it.isSeen() && it.seenAt() <= soon);
    }

    private boolean appearedAfterLoad(Write write) {
        return write.isSeen() && write.seenAt() > loadEndNanos();
    }

    /// Whether about as large a share of the writes was late before the trigger.
    private boolean isUsual(int count) {
        long last = trigger.from() - baseline.limitNanos();
        var before = load.stream().filter(it -> it.acknowledgedAt() < last).toList();
        long late = before.stream().filter(baseline::isLate).count();
        double expected = (double) count * before.size() / decided.size();
        return late > 0 && late >= expected - SIGNIFICANCE_SIGMAS * Math.sqrt(expected);
    }

    /// Whether the last straggler that can be known is within twice their longest interval.
    private boolean doStragglersRecur() {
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
        long lastKnown = loadEndNanos() - baseline.limitNanos() - FAR_BEHIND_NANOS;
        return lastKnown - stragglers.getLast().acknowledgedAt() <= 2 * longest;
    }

    /// Whether there are signs of a trend that takes longer to show: a few late writes among timely
    /// ones, or timely writes that are slower than earlier ones. Too few writes would hide them.
    boolean isSuspicious() {
        if (!stragglers.isEmpty()
                || !unlessUsual(findOvertaken(0)).isEmpty()
                || decided.stream().anyMatch(it -> !it.isSeen())) {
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

    /// Welch's test of the mean delays.
    private static boolean isSlower(List<Write> writes, List<Write> others) {
        return Math.min(writes.size(), others.size()) > 1
                && meanDelay(writes) - meanDelay(others)
                        > SIGNIFICANCE_SIGMAS
                                * Math.sqrt(varianceOfMean(writes) + varianceOfMean(others));
    }

    private static double meanDelay(List<Write> writes) {
        return writes.stream().mapToDouble(DelayTrend::likelyDelay).average().orElseThrow();
    }

    private static double varianceOfMean(List<Write> writes) {
        double mean = meanDelay(writes);
        return writes.stream()
                        .mapToDouble(it -> (likelyDelay(it) - mean) * (likelyDelay(it) - mean))
                        .sum()
                / (writes.size() * (writes.size() - 1.0));
    }

    /// Halfway between the last list that lacked it and the first that had it.
    private static double likelyDelay(Write write) {
        return (write.minDelayNanos() + write.delayNanos()) / 2.0;
    }

    Interval period() {
        return new Interval(tail.getFirst().acknowledgedAt(), loadEndNanos());
    }

    private long loadEndNanos() {
        return Math.min(load.getLast().acknowledgedAt(), visibility.listTimes().getLast());
    }

    private static List<Interval> partsOf(Interval period) {
        var parts = new ArrayList<Interval>();
        for (int i = 0; i < PARTS; i++) {
            parts.add(
                    new Interval(
                            period.from() + period.length() * i / PARTS,
                            period.from() + period.length() * (i + 1) / PARTS));
        }
        return parts;
    }

    List<Write> seenIn(Interval period) {
        return load.stream().filter(it -> period.contains(it.seenAt())).toList();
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
                PARTS * tail.stream().filter(it -> first.contains(it.acknowledgedAt())).count();
        double noise = Math.sqrt(Math.max(MIN_WRITES, arrivals) * (PARTS - 1.0) / PARTS);
        return lows.equals(lows.stream().sorted().toList())
                && lows.getLast() - lows.getFirst() > SIGNIFICANCE_SIGMAS * noise
                && backlogs.getLast().getLast() >= backlogs.getLast().getFirst();
    }

    /// With a constant delay, the backlog also grows until the first late write appears.
    private boolean isFilling(Interval period) {
        var parts = partsOf(period);
        return tail.stream().allMatch(it -> it.seenAt() > period.from())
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
                || hasRelapsed
                || period.length() < PARTS * Math.max(MIN_PERIOD_NANOS, recoveryNanos)) {
            return false;
        }
        var parts = partsOf(period).stream().map(this::seenIn).toList();
        var delays = parts.stream().map(DelayTrend::medianDelayNanos).toList();
        return !isSlower(parts.getFirst(), parts.getLast())
                && Collections.min(delays)
                        > Math.max(
                                baseline.limitNanos(), (1 - TOLERANCE) * Collections.max(delays));
    }

    /// Later writes do not hold up earlier ones in a queue, so the end of the load does not make
    /// the delays fall. It does if they overtake them.
    boolean hasDrained() {
        var overtaken = unlessUsual(findOvertaken(0));
        if (hasRelapsed
                || overtaken.stream().filter(this::appearedAfterLoad).count() >= MIN_STRAGGLERS) {
            return false;
        }
        if (hasMissingWrites() || tail.size() < PARTS) {
            return !hasMissingWrites();
        }
        int part = tail.size() / PARTS;
        long middle = medianDelayNanos(tail.subList(part, tail.size() - part));
        var last = tail.subList(tail.size() - part, tail.size());
        return medianDelayNanos(last) < (1 - TOLERANCE) * middle;
    }

    /// Whether the late writes arrived much faster than they were made, as when a wait ends.
    boolean hasArrivedInBurst() {
        var seen = tail.stream().mapToLong(Write::seenAt).summaryStatistics();
        return 2 * (seen.getMax() - seen.getMin())
                <= tail.getLast().acknowledgedAt() - tail.getFirst().acknowledgedAt();
    }

    static long medianDelayNanos(List<Write> writes) {
        var delays = writes.stream().mapToLong(Write::delayNanos).sorted().toArray();
        return delays.length == 0 ? 0 : delays[delays.length / 2];
    }
}

package io.faultline.report.diagnosis;

import static io.faultline.report.diagnosis.Delays.MIN_WRITES;
import static io.faultline.report.diagnosis.Delays.PARTS;
import static io.faultline.report.diagnosis.Delays.TOLERANCE;
import static io.faultline.report.diagnosis.Delays.medianDelayNanos;
import static io.faultline.report.diagnosis.Delays.partsOf;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.util.List;

/// Finds the late writes since the last fault or load peak that no recovery has followed.
final class LateTail {

    /// So many writes in a row that are in time show that the backlog has gone.
    private static final int RECENT_WRITES = 20;

    /// One in ten may be late, as a job is that the service retries.
    private static final int MAX_RECENT_LATE = 2;

    private final WriteVisibility visibility;
    private final DelayBaseline baseline;
    private final Stragglers stragglers;
    private final List<Write> decided;
    private final boolean hasRelapsed;
    private final List<Write> tail;

    LateTail(WriteVisibility visibility, DelayBaseline baseline, Stragglers stragglers) {
        this.visibility = visibility;
        this.baseline = baseline;
        this.stragglers = stragglers;
        decided = stragglers.decided();
        hasRelapsed = visibility.isWatched() && findRelapse();
        tail = lateTail();
    }

    List<Write> writes() {
        return tail;
    }

    boolean hasRelapsed() {
        return hasRelapsed;
    }

    boolean hasEnoughWrites() {
        return decided.size() >= MIN_WRITES;
    }

    boolean hasMissingWrites() {
        return tail.stream().anyMatch(it -> !it.isSeen());
    }

    Interval period() {
        return new Interval(tail.getFirst().acknowledgedAt(), visibility.loadEndNanos());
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
        if (from > 0 && stragglers.doRecur()) {
            return stragglers.farBehind();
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
        long end = visibility.loadEndNanos();
        for (var part : partsOf(new Interval(Math.min(firstSeen, end), end))) {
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

    /// Later writes do not hold up earlier ones in a queue, so the end of the load does not make
    /// the delays fall. It does if they overtake them.
    boolean hasDrained() {
        if (hasRelapsed || stragglers.haveOutlastedLoad()) {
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
}

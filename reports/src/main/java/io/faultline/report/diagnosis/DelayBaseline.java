package io.faultline.report.diagnosis;

import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// How long the writes of a client take to become visible while nothing disturbs the service.
final class DelayBaseline {

    /// A longer baseline would take a growing backlog for the usual one.
    private static final long LENGTH_NANOS = Duration.ofSeconds(10).toNanos();

    private static final double LATE_FACTOR = 1.5;

    /// Fewer late writes in a row are retried jobs, and no batch.
    static final int MIN_BATCH = 3;

    /// Throughput below this fraction of the baseline has fallen.
    private static final double LOW_THROUGHPUT_FRACTION = 0.8;

    private final WriteVisibility visibility;
    private final Interval period;
    private final long slackNanos;

    /// The writes that were seen during the period.
    private final List<Write> seen;

    private final boolean isKnown;
    private long usualNanos;

    /// @param trigger the time from the first fault or load peak to the last
    /// @param slackNanos a delay that is never late
    DelayBaseline(WriteVisibility visibility, Interval trigger, long slackNanos) {
        this.visibility = visibility;
        this.slackNanos = slackNanos;
        long start = visibility.load().getFirst().acknowledgedAt();
        long length = visibility.beganLate() ? 0 : LENGTH_NANOS;
        period = new Interval(start, Math.clamp(trigger.from(), start, start + length));
        seen = visibility.load().stream().filter(it -> it.seenAt() <= period.to()).toList();
        isKnown = !seen.isEmpty() || visibility.load().getFirst().seenAt() <= trigger.from();
        if (visibility.isWatched()) {
            usualNanos =
                    seen.isEmpty()
                            ? firstWaitNanos(trigger)
                            : longestDelayNanos(wasGrowing() ? firstSeen() : seen);
            allowBatches(trigger);
        }
    }

    /// For how long the first write of the load has waited undisturbed. That of the warm-up only
    /// limits this, because it may also have waited for a worker to start.
    private long firstWaitNanos(Interval trigger) {
        var first = visibility.load().getFirst();
        return Math.clamp(
                Math.min(first.delayNanos(), trigger.from() - first.acknowledgedAt()),
                0,
                Math.max(period.length(), visibility.writes().getFirst().delayNanos()));
    }

    /// A backlog that builds up and then goes completely, outside the faults, is part of the
    /// design. After them, it must be the exception, or no longer than a wait before them.
    private void allowBatches(Interval trigger) {
        var load = visibility.load();
        long earlierLimit = limitOf(longestWaitBefore(trigger.from()));
        int first = 0;
        int timely = 0;
        for (int i = 0; i < load.size(); i++) {
            var write = load.get(i);
            if (isLate(write)) {
                continue;
            }
            var batch = load.subList(first, i);
            if (first > 0
                    && batch.size() >= MIN_BATCH
                    && write.isSeen()
                    && batch.stream().allMatch(it -> it.seenAt() <= write.seenAt())
                    && (write.seenAt() < trigger.from()
                            || load.get(first - 1).acknowledgedAt() >= trigger.to()
                                    && (timely >= batch.size()
                                            || batch.getFirst().minDelayNanos() <= earlierLimit))) {
                usualNanos = Math.max(usualNanos, batch.getFirst().delayNanos());
            }
            timely =
                    batch.size() >= MIN_BATCH || write.acknowledgedAt() < trigger.to()
                            ? 0
                            : timely + 1;
            first = i + 1;
        }
    }

    /// For how long several writes in a row had waited by a time. If all were still waiting, the
    /// write of the warm-up shows the period of their job.
    private long longestWaitBefore(long time) {
        var earlier = visibility.load().stream().filter(it -> it.acknowledgedAt() < time).toList();
        long longest =
                earlier.size() >= MIN_BATCH && earlier.stream().allMatch(it -> it.seenAt() > time)
                        ? visibility.writes().getFirst().delayNanos()
                        : 0;
        for (int i = MIN_BATCH; i <= earlier.size(); i++) {
            longest =
                    Math.max(
                            longest,
                            earlier.subList(i - MIN_BATCH, i).stream()
                                    .mapToLong(it ->
                                            Math.min(it.delayNanos(), time - it.acknowledgedAt()))
                                    .min()
                                    .orElseThrow());
        }
        return longest;
    }

    /// Whether a write of the load was seen before the trigger.
    boolean isKnown() {
        return isKnown;
    }

    /// The writes that were seen during the period of the baseline.
    List<Write> writes() {
        return seen;
    }

    /// The longest delay.
    long usualNanos() {
        return usualNanos;
    }

    long limitNanos() {
        return limitOf(usualNanos);
    }

    private long limitOf(long delayNanos) {
        return (long) (LATE_FACTOR * delayNanos) + slackNanos;
    }

    boolean isLate(Write write) {
        return write.minDelayNanos() > limitNanos();
    }

    /// Whether each of the last writes waited longer than any of the first.
    boolean wasGrowing() {
        var first = firstSeen();
        long longest = longestDelayNanos(first);
        return !first.isEmpty()
                && seen.reversed().stream()
                        .limit(first.size())
                        .allMatch(it -> it.delayNanos() > longest);
    }

    /// Whether [#wasGrowing] is no accident, as it often is of a few writes that differ only in how
    /// soon a list followed them.
    boolean wasClearlyGrowing() {
        var first = firstSeen();
        return wasGrowing()
                && (first.size() >= Delays.MIN_WRITES
                        || seen.getLast().minDelayNanos() > longestDelayNanos(first));
    }

    private List<Write> firstSeen() {
        return seen.subList(0, seen.size() / 4);
    }

    private static long longestDelayNanos(List<Write> writes) {
        return writes.stream().mapToLong(Write::delayNanos).reduce(0, Math::max);
    }

    /// Whether the service was seen to do better than it does later.
    ///
    /// @param throughput the writes that it completes later, per nanosecond
    /// @param hasTrigger without one, only a loss of throughput shows a change
    boolean wasHealthy(double throughput, boolean hasTrigger) {
        return throughput * period.length() < LOW_THROUGHPUT_FRACTION * (seen.size() - 1)
                || hasTrigger && !wasGrowing() && keptUp();
    }

    /// Whether the backlog was no larger at the end of the period than near its start.
    private boolean keptUp() {
        if (isKnown && usualNanos == 0) {
            return true;
        }
        var backlogs =
                visibility.listTimes().stream()
                        .filter(period::contains)
                        .map(visibility::backlogAt)
                        .toList();
        int half = backlogs.size() / 2;
        return half > 0
                && Collections.min(backlogs.subList(half, backlogs.size()))
                        <= Collections.max(backlogs.subList(0, half));
    }
}

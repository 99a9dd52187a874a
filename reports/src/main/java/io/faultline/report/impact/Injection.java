package io.faultline.report.impact;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.PartitionId;

import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.TreeMap;

/// One injection of a fault, with the outages, failed requests and data loss attributed to it so
/// far while the trace is replayed. Times are in nanoseconds.
final class Injection {

    /// Marks a time that has not been reached.
    static final long NOT_YET = -1;

    /// The number of the injection that stands for no fault.
    static final int NO_FAULT = Integer.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;

    final int fault;
    final String kind;
    final long began;
    final List<PartitionId> targets;
    final BitSet takenDown = new BitSet();
    long ended = NOT_YET;
    long lastActive;
    boolean tookEffect;
    boolean takesShardsDown;
    int shardsDown;
    boolean repairAwaited;
    long failedRequests;
    long leaderless;
    DataLoss lost = DataLoss.NONE;

    private final BitSet targeted = new BitSet();
    private final BitSet unavailable = new BitSet();
    private final LongSummaryStatistics detections = new LongSummaryStatistics();
    private final TreeMap<Long, Period> periods = new TreeMap<>();
    private long longest;
    private double shardNanos;

    /// A period in which at least one shard was unavailable.
    ///
    /// @param lifted when the fault let a shard return within it, or [#NOT_YET]
    record Period(long from, long to, ServiceBack end, long lifted) {

        private static final Comparator<Period> WORST =
                Comparator.comparing((Period it) -> it.end == ServiceBack.NEVER)
                        .thenComparingLong(it -> it.to - it.from)
                        .thenComparing(Period::end);

        private Period join(Period other) {
            return new Period(
                    Math.min(from, other.from),
                    Math.max(to, other.to),
                    end.compareTo(other.end) < 0 ? other.end : end,
                    Math.max(lifted, other.lifted));
        }

        private Optional<Duration> backAfter() {
            return switch (end) {
                case RECOVERED -> Optional.of(Duration.ofNanos(to - from));
                case FAULT_ENDED -> Optional.of(Duration.ofNanos(Math.max(0, to - lifted)));
                case UNINTERRUPTED, OVERLAPPED, NEVER -> Optional.empty();
            };
        }
    }

    Injection(int fault, String kind, long began, List<PartitionId> targets) {
        this.fault = fault;
        this.kind = kind;
        this.began = began;
        this.targets = targets;
        lastActive = began;
        targets.forEach(target -> targeted.set(target.rank()));
    }

    boolean isInForce() {
        return ended == NOT_YET;
    }

    boolean targets(PartitionId shard) {
        return targeted.get(shard.rank());
    }

    void detectedAfter(long nanos) {
        detections.accept(nanos);
    }

    /// Charges it with an outage of a shard, or with its part of one.
    void charge(PartitionId shard, Period outage) {
        unavailable.set(shard.rank());
        longest = Math.max(longest, outage.to - outage.from);
        shardNanos += outage.to - outage.from;
        var joined = outage;
        for (var other = periods.floorEntry(joined.to);
                other != null && other.getValue().to >= joined.from;
                other = periods.floorEntry(joined.to)) {
            joined = joined.join(periods.remove(other.getKey()));
        }
        periods.put(joined.from, joined);
    }

    boolean didHarm() {
        return !periods.isEmpty() || failedRequests > 0 || leaderless > 0 || !lost.isNone();
    }

    private static Optional<Duration> lasted(List<Injection> all) {
        return all.stream().anyMatch(Injection::isInForce)
                ? Optional.empty()
                : all.stream()
                        .map(it -> Duration.ofNanos(it.ended - it.began))
                        .max(Duration::compareTo);
    }

    /// Summarises all injections of one fault.
    static FaultImpact row(List<Injection> all, String target) {
        var first = all.getFirst();
        var detections = new LongSummaryStatistics();
        all.forEach(it -> detections.combine(it.detections));
        var detected = Optional.of(detections).filter(it -> it.getCount() > 0);
        Collection<Period> periods =
                all.stream().flatMap(it -> it.periods.values().stream()).toList();
        var worst =
                periods.isEmpty()
                        ? new Period(0, 0, ServiceBack.UNINTERRUPTED, NOT_YET)
                        : Collections.max(periods, Period.WORST);
        long leaderless = all.stream().mapToLong(it -> it.leaderless).max().orElseThrow();
        return new FaultImpact(
                Optional.of(first.fault).filter(number -> number != NO_FAULT),
                first.kind,
                target,
                new SimTime(first.began),
                lasted(all),
                all.size(),
                (int) all.stream().filter(it -> it.tookEffect).count(),
                (int) all.stream().filter(it -> it.detections.getCount() > 0).count(),
                detected.map(it -> Duration.ofNanos(it.getMin())),
                detected.map(it -> Duration.ofNanos(it.getMax())),
                worst.end,
                worst.backAfter(),
                worst.backAfter().map(_ -> new SimTime(worst.to)),
                all.stream().mapToInt(it -> it.takenDown.cardinality()).max().orElseThrow(),
                all.stream().mapToInt(it -> it.unavailable.cardinality()).max().orElseThrow(),
                periods.size(),
                Duration.ofNanos(all.stream().mapToLong(it -> it.longest).max().orElseThrow()),
                all.stream().mapToDouble(it -> it.shardNanos).sum() / NANOS_PER_SECOND,
                all.stream().mapToLong(it -> it.failedRequests).sum(),
                Optional.of(Duration.ofNanos(leaderless)).filter(Duration::isPositive),
                all.stream().map(it -> it.lost).reduce(DataLoss.NONE, DataLoss::and),
                all.stream().anyMatch(it -> it.repairAwaited));
    }
}

package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.StatusChanged;

import java.util.HashMap;
import java.util.HashSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Computes failure detector metrics from a run's trace: how quickly shards are suspected and
/// declared failed, and how often wrongly.
///
/// Latency counts from when the shard went down or was last restored. For a shard that is up but
/// has a scripted fault, it counts from the first of the consecutive failure reports. Any other
/// suspicion or declared failure is a false positive.
final class DetectionMetrics {

    private DetectionMetrics() {}

    static Supplier<Samples> suspicionLatency(TagFilter filter) {
        return measureDetectionLatency(PartitionStatus.SUSPECTED, Tag.SUSPICION, filter);
    }

    static Supplier<Samples> failureLatency(TagFilter filter) {
        return measureDetectionLatency(PartitionStatus.FAILED, Tag.FAILURE, filter);
    }

    private static Supplier<Samples> measureDetectionLatency(
            PartitionStatus to, Tag reason, TagFilter filter) {
        var samples = new Samples();
        var truth = filter.course().truth();
        onTransitionTo(
                to,
                filter,
                (entry, change) -> {
                    if (matches(filter, entry, change, reason)) {
                        truth.onset(change)
                                .ifPresent(onset -> samples.add(entry.time().nanos() - onset));
                    }
                });
        return () -> samples;
    }

    static Supplier<Tally> countFalseSuspicions(TagFilter filter) {
        return falseTransitions(PartitionStatus.SUSPECTED, Tag.SUSPICION, filter);
    }

    static Supplier<Tally> countFalseFailures(TagFilter filter) {
        return falseTransitions(PartitionStatus.FAILED, Tag.FAILURE, filter);
    }

    private static Supplier<Tally> falseTransitions(
            PartitionStatus to, Tag reason, TagFilter filter) {
        var count = new long[1];
        var truth = filter.course().truth();
        onTransitionTo(
                to,
                filter,
                (entry, change) -> {
                    if (truth.onset(change).isEmpty() && matches(filter, entry, change, reason)) {
                        count[0]++;
                    }
                });
        return () -> new Tally(count[0]);
    }

    private static void onTransitionTo(
            PartitionStatus to, TagFilter filter, BiConsumer<Trace.Entry, StatusChanged> reader) {
        var course = filter.course();
        course.on(StatusChanged.class, (_, change) -> change.to() == to)
                .then((entry, change) -> reader.accept(entry, change));
    }

    private static boolean matches(
            TagFilter filter, Trace.Entry entry, StatusChanged change, Tag reason) {
        return filter.takes(entry, change.partition()) && filter.is(reason, change.reason());
    }

    /// Measures the time from SUSPECTED to FAILED. Withdrawn and still open suspicions are omitted.
    static Supplier<Samples> confirmationLatency(TagFilter filter) {
        var course = filter.course();
        var samples = new Samples();
        var suspected = new HashMap<PartitionId, Long>();
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    var since = suspected.remove(change.partition());
                    if (change.to() == PartitionStatus.SUSPECTED) {
                        suspected.put(change.partition(), entry.time().nanos());
                    } else if (change.to() == PartitionStatus.FAILED
                            && since != null
                            && matches(filter, entry, change, Tag.FAILURE)) {
                        samples.add(entry.time().nanos() - since);
                    }
                });
        return () -> samples;
    }

    /// A false suspicion: the shard is up.
    private record Mistake(long since, StatusReason reason) {}

    /// Measures the duration of false suspicions (T_M of Chen, Toueg and Aguilera, *On the quality
    /// of service of failure detectors*, 2002). Those still open when the run ends are omitted.
    static Supplier<Samples> mistakeDurations(TagFilter filter) {
        var course = filter.course();
        var samples = new Samples();
        var truth = course.truth();
        var mistakes = new HashMap<PartitionId, Mistake>();
        BiConsumer<Trace.Entry, PartitionId> over =
                (entry, partition) -> {
                    var mistake = mistakes.remove(partition);
                    if (mistake != null
                            && filter.takes(entry, partition)
                            && filter.is(Tag.SUSPICION, mistake.reason())) {
                        samples.add(entry.time().nanos() - mistake.since());
                    }
                };
        onTransitionTo(
                PartitionStatus.SUSPECTED,
                filter,
                (entry, change) -> {
                    if (truth.onset(change).isEmpty()) {
                        mistakes.put(
                                change.partition(),
                                new Mistake(entry.time().nanos(), change.reason()));
                    }
                });
        onTransitionTo(
                PartitionStatus.HEALTHY,
                filter,
                (entry, change) -> over.accept(entry, change.partition()));
        course.on(PartitionDown.class).then((entry, down) -> over.accept(entry, down.partition()));
        return () -> samples;
    }

    /// Measures the time between false suspicions (T_MR of Chen, Toueg and Aguilera, 2002). The
    /// intervals before the first and after the last are censored and omitted, so short runs make
    /// detectors look worse than they are.
    static Supplier<Samples> mistakeRecurrence(TagFilter filter) {
        var samples = new Samples();
        var truth = filter.course().truth();
        var last = new HashMap<PartitionId, Long>();
        onTransitionTo(
                PartitionStatus.SUSPECTED,
                filter,
                (entry, change) -> {
                    if (truth.onset(change).isEmpty()) {
                        long now = entry.time().nanos();
                        var before = last.put(change.partition(), now);
                        if (before != null && matches(filter, entry, change, Tag.SUSPICION)) {
                            samples.add(now - before);
                        }
                    }
                });
        return () -> samples;
    }

    /// Counts shards that were declared failed during a stall that then ended by itself, as defined
    /// by `UnnecessaryFailureTracker`.
    static Supplier<Tally> unnecessaryFailures(TagFilter filter) {
        var count = new long[1];
        var taken = new HashSet<Integer>();
        onTransitionTo(
                PartitionStatus.FAILED,
                filter,
                (entry, change) -> {
                    if (matches(filter, entry, change, Tag.FAILURE)) {
                        taken.add(entry.index());
                    }
                });
        filter.course()
                .unnecessaryFailures()
                .onUnnecessaryFailure(
                        (_, declared) -> count[0] += taken.contains(declared.index()) ? 1 : 0);
        return () -> new Tally(count[0]);
    }

    /// Measures false suspicions per day of shard uptime (λ_M of Chen, Toueg and Aguilera, 2002).
    /// Even a count of zero gives an upper bound, which tightens with the uptime.
    static Supplier<Frequency> measureMistakeRate(TagFilter filter) {
        var mistakes = countFalseSuspicions(filter);
        var accuracy = AvailabilityMetrics.measureQueryAccuracy(filter);
        return () -> new Frequency(mistakes.get().count(), accuracy.get().of());
    }
}

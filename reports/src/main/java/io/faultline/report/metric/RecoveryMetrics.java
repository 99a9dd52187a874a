package io.faultline.report.metric;

import static io.faultline.report.metric.EventMetricBuilder.selectAll;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.AttemptFinished;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoveryPhase;

import java.util.HashMap;
import java.util.HashSet;
import java.util.function.Supplier;

/// Computes shard recovery metrics from a run's trace: time to recover, time per recovery phase,
/// number of attempts and success rate.
final class RecoveryMetrics {

    private RecoveryMetrics() {}

    /// Measures how long shards stay failed, including lock waits, pauses and failed attempts.
    /// Shards that are still failed when the run ends are omitted.
    static Supplier<Samples> measureTimeToRecover(TagFilter filter) {
        if (filter.phase().isPresent()) {
            return phaseLatency(filter.phase().get(), filter);
        }
        var samples = new Samples();
        var failedAt = new HashMap<PartitionId, Long>();
        var course = filter.course();
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    if (change.to() == PartitionStatus.FAILED) {
                        failedAt.put(change.partition(), entry.time().nanos());
                    } else if (change.from() == PartitionStatus.FAILED) {
                        var since = failedAt.remove(change.partition());
                        if (since != null
                                && change.to() == PartitionStatus.HEALTHY
                                && filter.takes(entry, change.partition())
                                && filter.is(Tag.HEALING, change.reason())) {
                            samples.add(entry.time().nanos() - since);
                        }
                    }
                });
        return () -> samples;
    }

    /// Measures how long attempts spent in a phase, whether they completed it or failed in it.
    static Supplier<Samples> phaseLatency(RecoveryPhase phase, TagFilter filter) {
        var samples = new Samples();
        var since = new HashMap<PartitionId, Long>();
        var course = filter.course();
        course.on(PhaseEntered.class)
                .then((entry, next) -> {
                    var partition = next.partition();
                    var began = since.remove(partition);
                    boolean failed = next.phase() == RecoveryPhase.FAILED;
                    if (began != null
                            && filter.takes(entry, partition)
                            && filter.is(Tag.OUTCOME, failed ? "failed" : "succeeded")) {
                        samples.add(entry.time().nanos() - began);
                    }
                    if (next.phase() == phase) {
                        since.put(partition, entry.time().nanos());
                    }
                });
        return () -> samples;
    }

    /// Counts attempts when they enter their first phase. An attempt that fails earlier, because
    /// in-flight operations did not drain, is counted when it ends.
    static Supplier<Tally> countAttempts(TagFilter filter) {
        var count = new long[1];
        var open = new HashSet<PartitionId>();
        var course = filter.course();
        course.on(PhaseEntered.class, (_, entered) -> entered.phase() == RecoveryPhase.DETECTING)
                .then((entry, entered) -> {
                    count[0] += filter.takes(entry, entered.partition()) ? 1 : 0;
                    open.add(entered.partition());
                });
        course.on(AttemptFinished.class)
                .then((entry, finished) -> {
                    boolean begun = open.remove(finished.partition());
                    count[0] += begun || !filter.takes(entry, finished.partition()) ? 0 : 1;
                });
        return () -> new Tally(count[0]);
    }

    static Supplier<Ratio> successRate(TagFilter filter) {
        var finished = selectAll(AttemptFinished.class, AttemptFinished::partition).in(filter);
        var succeeded =
                selectAll(AttemptFinished.class, AttemptFinished::partition)
                        .where(AttemptFinished::succeeded)
                        .in(filter);
        return () -> new Ratio(succeeded.get().count(), finished.get().count());
    }
}

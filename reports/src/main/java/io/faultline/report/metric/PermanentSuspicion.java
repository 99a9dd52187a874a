package io.faultline.report.metric;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Truth;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Measures a failure detector's detection time: from the actual start of a fault to the suspicion
/// that is never withdrawn. This is T_D of Chen, Toueg and Aguilera (*On the quality of service of
/// failure detectors*, 2002), who assume permanent crashes. Here a suspicion is permanent if it is
/// still open when the shard is up again or restored, or when the run ends.
///
/// An outage yields at most one sample, whereas `suspicion.latency` has one per suspicion. The
/// sample is 0 if the shard was already falsely suspected when it went down.
final class PermanentSuspicion {

    private final TagFilter filter;
    private final Truth truth;
    private final Samples finalLatencies = new Samples();
    private final Map<PartitionId, Long> faultStarts = new HashMap<>();
    private final Map<PartitionId, StatusReason> suspicionReasons = new HashMap<>();
    // Latencies of suspicions that may yet be withdrawn.
    private final Map<PartitionId, Long> provisionalLatencies = new HashMap<>();

    private PermanentSuspicion(TagFilter filter) {
        var course = filter.course();
        this.filter = filter;
        truth = course.truth();
        course.on(PartitionDown.class).then(this::onShardDown);
        course.on(PartitionUp.class).then((_, up) -> onShardUp(up.partition()));
        course.on(StatusChanged.class).then(this::onStatusChanged);
    }

    static Supplier<Samples> subscribe(TagFilter filter) {
        return new PermanentSuspicion(filter)::snapshot;
    }

    private Samples snapshot() {
        var all = Samples.merge(List.of(finalLatencies));
        provisionalLatencies.values().forEach(all::add);
        return all;
    }

    private void onShardDown(Trace.Entry entry, PartitionDown down) {
        var partition = down.partition();
        commitLatency(partition);
        faultStarts.put(partition, entry.time().nanos());
        if (suspicionReasons.containsKey(partition)) {
            recordProvisional(entry, partition, 0);
        }
    }

    private void onShardUp(PartitionId partition) {
        commitLatency(partition);
        faultStarts.remove(partition);
    }

    private void onStatusChanged(Trace.Entry entry, StatusChanged change) {
        var partition = change.partition();
        long now = entry.time().nanos();
        switch (change.to()) {
            case SUSPECTED -> {
                suspicionReasons.put(partition, change.reason());
                // A shard that is up may have a scripted fault.
                if (faultStarts.containsKey(partition)) {
                    recordProvisional(entry, partition, now - faultStarts.get(partition));
                } else {
                    truth.onset(change)
                            .ifPresent(onset -> recordProvisional(entry, partition, now - onset));
                }
            }
            case HEALTHY -> onTrusted(change, now);
            case FAILED -> {}
        }
    }

    private void recordProvisional(Trace.Entry entry, PartitionId partition, long latency) {
        if (filter.takes(entry, partition)
                && filter.is(Tag.SUSPICION, suspicionReasons.get(partition))) {
            provisionalLatencies.put(partition, latency);
        }
    }

    private void onTrusted(StatusChanged change, long now) {
        var partition = change.partition();
        suspicionReasons.remove(partition);
        if (!faultStarts.containsKey(partition)) {
            // The scripted fault is over.
            commitLatency(partition);
            return;
        }
        switch (change.reason()) {
            case RECOVERED, OPERATOR -> {
                // Detection starts over.
                commitLatency(partition);
                faultStarts.put(partition, now);
            }
            default -> provisionalLatencies.remove(partition);
        }
    }

    private void commitLatency(PartitionId partition) {
        var latency = provisionalLatencies.remove(partition);
        if (latency != null) {
            finalLatencies.add(latency);
        }
    }
}

package io.faultline.report.course;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.timeline.InjectionId;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/// Tracks, while a trace is replayed, which injected fault is responsible for each shard's outage
/// when faults overlap.
///
/// The fault that takes a shard down is responsible until another fault crashes its node, or until
/// it ends while a later fault keeps the shard down. A declared failure stays with the fault that
/// was responsible at the declaration, whatever hits the shard during its recovery.
final class FaultBlameTracker {

    private final Course course;
    private final SequencedMap<InjectionId, Trace.Entry> activeInjections = new LinkedHashMap<>();
    private final Map<PartitionId, Trace.Entry> downSince = new HashMap<>();
    private final Map<PartitionId, Trace.Entry> blameTransfers = new HashMap<>();
    private final Map<PartitionId, FaultInjected> responsibleFaults = new HashMap<>();
    private final Map<PartitionId, Optional<String>> faultKindAtFailure = new HashMap<>();
    private final Set<PartitionId> failedShards = new HashSet<>();

    FaultBlameTracker(Course course, Function<NodeId, List<PartitionId>> hosted) {
        this.course = course;
        course.on(FaultInjected.class)
                .then((entry, it) -> activeInjections.put(InjectionId.of(it), entry));
        course.on(FaultHealed.class).then((_, it) -> onFaultHealed(InjectionId.of(it)));
        course.on(PartitionDown.class).then((entry, it) -> onShardDown(entry, it.partition()));
        course.on(PartitionUp.class)
                .then((_, it) -> {
                    downSince.remove(it.partition());
                    blameTransfers.remove(it.partition());
                });
        course.on(NodeCrashed.class)
                .then((entry, it) -> onNodeCrashed(entry, hosted.apply(it.node())));
        course.on(NodeStopped.class)
                .then((entry, it) -> onNodeCrashed(entry, hosted.apply(it.node())));
        course.on(NodeResumed.class).then((_, it) -> onShardsReleased(hosted.apply(it.node())));
        course.on(NodeRestarted.class).then((_, it) -> onShardsReleased(hosted.apply(it.node())));
        course.on(StatusChanged.class).then((_, it) -> onStatusChanged(it.partition(), it.to()));
    }

    Optional<String> faultKind(PartitionId partition) {
        return faultKindAtFailure.getOrDefault(partition, currentFaultKind(partition));
    }

    Optional<Trace.Entry> blameTransferEntry(PartitionId partition) {
        return Optional.ofNullable(blameTransfers.get(partition));
    }

    private Optional<String> currentFaultKind(PartitionId partition) {
        return Optional.ofNullable(responsibleFaults.get(partition)).map(FaultInjected::kind);
    }

    private void onStatusChanged(PartitionId partition, PartitionStatus to) {
        if (to == PartitionStatus.FAILED) {
            failedShards.add(partition);
            faultKindAtFailure.put(partition, currentFaultKind(partition));
        } else if (!failedShards.remove(partition) || to == PartitionStatus.SUSPECTED) {
            faultKindAtFailure.remove(partition);
        }
    }

    private void onShardDown(Trace.Entry entry, PartitionId partition) {
        downSince.put(partition, entry);
        if (!failedShards.contains(partition)) {
            faultKindAtFailure.remove(partition);
        }
        causingFault(entry).ifPresent(fault -> responsibleFaults.put(partition, fault));
    }

    /// A node that stops itself, or is killed by its health checks, does so because of the fault
    /// that is already responsible.
    private void onNodeCrashed(Trace.Entry entry, List<PartitionId> partitions) {
        if (entry.cause() != Trace.NO_CAUSE
                && course.trace().get(entry.cause()).what() instanceof SelfStopped) {
            return;
        }
        for (var partition : partitions) {
            if (downSince.containsKey(partition)) {
                causingFault(entry).ifPresent(fault -> transferBlame(partition, fault, entry));
            }
        }
    }

    private void onFaultHealed(InjectionId strike) {
        activeInjections.remove(strike);
        onShardsReleased(
                downSince.keySet().stream()
                        .filter(responsibleFaults::containsKey)
                        .filter(it -> InjectionId.of(responsibleFaults.get(it)).equals(strike))
                        .toList());
    }

    /// If the shards are still down after this instant, a later fault is the reason.
    private void onShardsReleased(Collection<PartitionId> partitions) {
        course.afterwards(() ->
                partitions.stream().filter(downSince::containsKey).forEach(this::reassignBlame));
    }

    private void reassignBlame(PartitionId partition) {
        var since = downSince.get(partition).time();
        for (var entry : activeInjections.sequencedValues().reversed()) {
            if (entry.time().isBefore(since)) {
                return;
            }
            var fault = (FaultInjected) entry.what();
            if (!fault.equals(responsibleFaults.get(partition))
                    && fault.targets().contains(partition)) {
                transferBlame(partition, fault, entry);
                return;
            }
        }
    }

    private void transferBlame(PartitionId partition, FaultInjected fault, Trace.Entry entry) {
        if (!fault.equals(responsibleFaults.put(partition, fault))) {
            blameTransfers.put(partition, entry);
        }
    }

    private Optional<FaultInjected> causingFault(Trace.Entry entry) {
        for (var at = entry; at.cause() != Trace.NO_CAUSE; ) {
            at = course.trace().get(at.cause());
            if (at.what() instanceof FaultInjected fault) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }
}

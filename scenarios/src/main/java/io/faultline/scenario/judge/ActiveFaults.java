package io.faultline.scenario.judge;

import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Topology;
import io.faultline.model.fault.ImpactCategory;
import io.faultline.model.fault.MessageLoss;
import io.faultline.model.fault.RackOutage;
import io.faultline.model.fault.RegionOutage;
import io.faultline.model.fault.SlowNode;
import io.faultline.model.fault.ZoneOutage;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.HealedCore;

import java.util.HashSet;
import java.util.Set;

/// The faults of a model that are still active when its run ends, and the shards that they account
/// for.
final class ActiveFaults {

    /// A node that is slowed down by less is expected to cope.
    private static final double CRIPPLING_SLOWDOWN = 2;

    /// These faults keep their nodes from starting again.
    private static final Set<String> POWER_FAILURES =
            Set.of(
                    Kind.name(RackOutage.class),
                    Kind.name(ZoneOutage.class),
                    Kind.name(RegionOutage.class));

    private final HealedCore core;
    private final Set<String> hosts = new HashSet<>(); // looked up, never iterated
    private final Set<PartitionId> targets = new HashSet<>(); // looked up, never iterated
    private final Set<PartitionId> shards = new HashSet<>(); // looked up, never iterated

    /// A crash whose nodes were replaced no longer acts.
    private boolean hasAny;

    private boolean degradesRequests;

    ActiveFaults(FinishedRun run) {
        core = run.history().circumstances().core();
        for (var fault : run.system().harmfulFaults(run)) {

            if (fault.to() == RunTimeline.NEVER) {
                hasAny |= fault.effects().isEmpty() || !core.isWhole();
                hosts.addAll(fault.hosts());
                targets.addAll(fault.injection().targets());
                degradesRequests |= fault.effects().isEmpty();
                if (disablesItsTargets(fault, run)) {
                    shards.addAll(fault.injection().targets());
                }
            }
        }
    }

    private static boolean disablesItsTargets(FaultPeriod fault, FinishedRun run) {
        var scenario = run.scenario();
        var injection = fault.injection();
        if (POWER_FAILURES.contains(fault.kind())) {
            return true;
        }
        if (ImpactCategory.SLOWNESS.isCausedBy(injection)) {
            return !(scenario.faults().get(injection.fault()).fault() instanceof SlowNode slow)
                    || slow.factor() >= CRIPPLING_SLOWDOWN && isOnlyDisturbance(fault, run);
        }
        if (ImpactCategory.LOSS.isCausedBy(injection)) {
            return scenario.faults().get(injection.fault()).fault() instanceof MessageLoss loss
                    && loss.isTotal()
                    && !fault.target().hosts().isEmpty();
        }
        // A system with a failure detector is expected to replace a crashed node.
        return !fault.effects().isEmpty() && scenario.protocol().detector().isEmpty();
    }

    /// Whether an active fault explains why a shard is down, failed or not answering.
    boolean accountFor(PartitionId shard) {
        return !core.contains(shard) || shards.contains(shard);
    }

    /// A fault that cuts off only the controller leaves all shards out of its reach, but not out of
    /// their clients'.
    boolean accountForRequestsTo(PartitionId shard) {
        return accountFor(shard) && (core.size() > 0 || targets.contains(shard));
    }

    boolean hit(NodeId node) {
        return hosts.contains(node.name());
    }

    boolean areNone() {
        return !hasAny;
    }

    /// A slow node may have coped but for a later fault, inherited load or a load peak.
    private static boolean isOnlyDisturbance(FaultPeriod fault, FinishedRun run) {
        return run.scenario().workload().map(it -> it.schedule().isEmpty()).orElse(true)
                && run.system().harmfulFaults(run).stream()
                        .noneMatch(it ->
                                it.to() > fault.from()
                                        && (it.to() != RunTimeline.NEVER
                                                || !it.effects().isEmpty()));
    }

    /// Whether one of them keeps the controller from the shards, or may do so.
    boolean mayPreventTakeovers() {
        return degradesRequests || hosts.contains(Topology.COORDINATOR.name());
    }
}

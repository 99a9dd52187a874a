package io.faultline.report.invariant;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.detector.Healing;
import io.faultline.model.observation.Observed.Escalated;
import io.faultline.model.observation.Observed.EscalationCause;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeRestarted;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.course.Course;
import io.faultline.report.text.Quantity;

import java.util.HashMap;
import java.util.HashSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Watches what partitions are taken for.
final class StatusWatch {

    private StatusWatch() {}

    /// The status of a partition starts as HEALTHY and goes only from HEALTHY to SUSPECTED, from
    /// SUSPECTED to FAILED or back, and from FAILED to HEALTHY; each change starts where the last
    /// one ended.
    static void legalStatusTransitions(Course course, Breaches breaches) {
        var status = new HashMap<PartitionId, PartitionStatus>();
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    var from = change.from();
                    var before = status.put(change.partition(), change.to());
                    var expected = before == null ? PartitionStatus.HEALTHY : before;
                    if (from != expected) {
                        breaches.add(
                                entry,
                                "%s left status %s, but its status was %s",
                                change.partition(),
                                from,
                                expected);
                    } else if (!isLegal(from, change.to())) {
                        breaches.add(
                                entry,
                                "%s made an illegal transition from %s to %s",
                                change.partition(),
                                from,
                                change.to());
                    }
                });
    }

    private static boolean isLegal(PartitionStatus from, PartitionStatus to) {
        return switch (from) {
            case HEALTHY -> to == PartitionStatus.SUSPECTED;
            case SUSPECTED -> to != PartitionStatus.SUSPECTED;
            case FAILED -> to == PartitionStatus.HEALTHY;
        };
    }

    /// A failed partition becomes healthy only at the instant at which a recovery is complete or an
    /// operator says so, and because it was heard from only where the protocol says so. Where
    /// standbys have taken its place, that may be long after the recovery. Another controller that
    /// takes over may begin anew with it. What a recovery has completed it heals once; that the
    /// partition failed is older word than that, even if it comes in at the very instant.
    static void failedLeavesByRecovery(Course course, Rules rules, Breaches breaches) {
        var completed = new HashMap<PartitionId, SimTime>();
        course.on(PhaseEntered.class)
                .then((entry, it) -> {
                    if (it.phase() == RecoveryPhase.COMPLETE) {
                        completed.put(it.partition(), entry.time());
                    }
                });
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    if (change.from() != PartitionStatus.FAILED) {
                        return;
                    }
                    var partition = change.partition();
                    var complete = completed.remove(partition);
                    boolean recovered =
                            entry.time().equals(complete)
                                    || rules.standbysSuffice() && complete != null;
                    if (change.reason() == StatusReason.RECOVERED && !recovered) {
                        breaches.add(
                                entry,
                                "%s was marked recovered although no recovery completed",
                                partition);
                    } else if (!mayLeave(change.reason(), rules.healing())) {
                        breaches.add(
                                entry,
                                "%s left FAILED for a reason that is not allowed: %s",
                                partition,
                                change.reason());
                    }
                });
    }

    private static boolean mayLeave(StatusReason reason, Healing healing) {
        return switch (reason) {
            case RECOVERED, OPERATOR, SUCCESSION -> true;
            case HEARD -> healing == Healing.BY_HEARTBEAT;
            default -> false;
        };
    }

    /// At the instant at which a recovery is complete, its partition is taken to be healthy and its
    /// node is up, unless it is enough that standbys serve in its place. That the recovery was
    /// validated before, [PhasesInOrder] sees to.
    static void completeMeansHealthy(Course course, Rules rules, Breaches breaches) {
        if (rules.standbysSuffice()) {
            return;
        }
        var belief = course.belief();
        var nodes = new HashMap<PartitionId, NodeId>();
        var crashed = new HashSet<NodeId>();
        var notHealthy = new TreeSet<PartitionId>();
        var notUp = new TreeMap<PartitionId, NodeId>();
        course.on(PartitionPlaced.class).then((_, it) -> nodes.put(it.partition(), it.node()));
        course.on(NodeCrashed.class).then((_, it) -> crashed.add(it.node()));
        course.on(NodeStopped.class).then((_, it) -> crashed.add(it.node()));
        course.on(NodeRestarted.class)
                .then((_, it) -> {
                    crashed.remove(it.node());
                    notUp.values().removeIf(it.node()::equals);
                });
        course.on(StatusChanged.class)
                .then((_, change) -> {
                    if (change.to() == PartitionStatus.HEALTHY) {
                        notHealthy.remove(change.partition());
                    }
                });
        course.on(PhaseEntered.class)
                .then((entry, it) -> {
                    var partition = it.partition();
                    if (it.phase() != RecoveryPhase.COMPLETE) {
                        return;
                    }
                    if (belief.status(partition) != PartitionStatus.HEALTHY) {
                        notHealthy.add(partition);
                    }
                    if (crashed.contains(nodes.get(partition))) {
                        notUp.put(partition, nodes.get(partition));
                    }
                    course.afterwards(() -> {
                        course.next()
                                .ifPresent(next -> {
                                    notHealthy.forEach(who ->
                                            breaches.add(
                                                    next,
                                                    "the recovery of %s completed at %s, but the"
                                                            + " shard stayed %s",
                                                    who,
                                                    entry.time(),
                                                    belief.status(who)));
                                    notUp.forEach((who, node) ->
                                            breaches.add(
                                                    next,
                                                    "the recovery of %s completed, but its node %s"
                                                            + " stayed down",
                                                    who,
                                                    node));
                                });
                        notHealthy.clear();
                        notUp.clear();
                    });
                });
    }

    /// A partition is declared failed only if it is out of reach in truth, or if the script of the
    /// scenario plays that it is. Broken by detectors that are less patient than the network is
    /// slow.
    static void noFalseFailure(Course course, Breaches breaches) {
        var truth = course.truth();
        course.on(StatusChanged.class)
                .then((entry, change) -> {
                    if (change.to() == PartitionStatus.FAILED && truth.onset(change).isEmpty()) {
                        breaches.add(
                                entry,
                                "%s was declared failed although it was up",
                                change.partition());
                    }
                });
    }

    /// A partition that is declared failed does not come back by itself before its recovery has
    /// helped, as [Comebacks] defines it. Broken by detectors that are less patient than stalls are
    /// long.
    ///
    /// How long a stall should be waited for is for the scenario to say, so only one that names
    /// this promise is judged by it.
    static void noUnnecessaryFailure(Course course, Breaches breaches) {
        course.comebacks()
                .onUnnecessary((back, declared) ->
                        breaches.add(
                                declared,
                                "%s was declared failed, but came back on its own %s later, before"
                                        + " its recovery had helped",
                                ((StatusChanged) declared.what()).partition(),
                                Quantity.time(back.time().since(declared.time()).toNanos())));
    }

    /// A partition is left to an operator for want of a quorum only if there is none in truth.
    /// Broken where partitions are counted as lost that are not: those that are merely suspected,
    /// or that were never restored by the protocol although they are up.
    static void noPrematureEscalation(Course course, Rules rules, Breaches breaches) {
        var truth = course.truth();
        course.on(Escalated.class)
                .then((entry, escalated) -> {
                    if (escalated.cause() == EscalationCause.QUORUM_LOST
                            && truth.total() > 0
                            && rules.isQuorum(truth.up(), truth.total())) {
                        breaches.add(
                                entry,
                                "%s was escalated to an operator with %s of %s up",
                                escalated.partition(),
                                truth.up(),
                                Quantity.count(truth.total(), "shard"));
                    }
                });
    }
}

package io.faultline.report.impact;

import static io.faultline.report.impact.Injection.NOT_YET;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.report.course.Course;
import io.faultline.report.course.Leaders;

import java.time.Duration;
import java.util.Optional;

/// Measures, for the impact report, the time to detect each injected fault and the time for which
/// the cluster has no leader.
final class Detections {

    private final ShardStates states;
    private final Attribution attribution;
    private final Leaders leaders;
    private final boolean hasElections;
    private NodeId leader;
    private long leaderlessSince = NOT_YET;
    private Injection leaderTakenBy;
    private long longestLeaderless;

    Detections(Course course, ShardStates states, Attribution attribution) {
        this.states = states;
        this.attribution = attribution;
        leaders = course.leaders();
        hasElections = course.has(VoteAsked.class) || course.has(LeaderElected.class);
        course.on(StatusChanged.class)
                .then((at, it) -> states.of(it.partition()).ifPresent(one -> judged(one, at, it)));
        course.on(IncidentFound.class).then((at, it) -> it.nodes().forEach(one -> missed(one, at)));
        course.on(SelfStopped.class)
                .then((at, it) -> {
                    if (it.cause() == SelfStopCause.CHECKS_FAILED) {
                        states.on(it.node()).forEach(shard -> declared(shard, at));
                    }
                });
        course.on(VoteAsked.class).then((at, _) -> missed(leader, at));
        course.on(LeaderElected.class).then((at, _) -> missed(leader, at));
        leaders.onChange(at -> course.afterwards(() -> leadChanged(at)));
    }

    private void judged(Shard shard, Trace.Entry at, StatusChanged change) {
        if (change.to() == PartitionStatus.FAILED) {
            declared(shard, at);
        }
        shard.isDeclaredFailed = change.to() == PartitionStatus.FAILED;
    }

    /// A shard that is up is declared failed because of a fault that degrades it, or by mistake.
    private void declared(Shard shard, Trace.Entry at) {
        long now = at.time().nanos();
        if (shard.down != null) {
            detect(shard, now);
            return;
        }
        var fault = states.charged(shard, now);
        boolean isFirst = !fault.equals(shard.fault) || !shard.isDetected;
        if (isFirst && fault.targets(shard.id)) {
            boolean wasDown = fault.equals(shard.fault) && shard.downSince >= fault.began;
            fault.detectedAfter(now - (wasDown ? shard.downSince : fault.began));
        }
        shard.fault = fault;
        shard.isDetected = true;
    }

    /// Peers or voters act on the absence of a node.
    private void missed(NodeId node, Trace.Entry at) {
        states.on(node).stream()
                .filter(shard -> shard.down != null)
                .forEach(shard -> detect(shard, at.time().nanos()));
    }

    private static void detect(Shard shard, long now) {
        if (!shard.isDetected) {
            shard.isDetected = true;
            shard.fault.detectedAfter(now - Math.max(shard.downSince, shard.fault.began));
        }
    }

    private void leadChanged(Trace.Entry at) {
        long now = at.time().nanos();
        var current = leaders.leader();
        if (current.isPresent()) {
            closeGap(now);
            leader = current.get().node();
        } else if (leader != null && leaderlessSince == NOT_YET) {
            leaderlessSince = now;
            leaderTakenBy = states.charged(leader, now);
        }
    }

    private void closeGap(long now) {
        if (leaderlessSince != NOT_YET) {
            leaderTakenBy.leaderless = Math.max(leaderTakenBy.leaderless, now - leaderlessSince);
            longestLeaderless = Math.max(longestLeaderless, now - leaderlessSince);
            leaderlessSince = NOT_YET;
        }
    }

    /// Ends the run. The first election is no loss of a leader, unless it never succeeds.
    ///
    /// @return the longest time without a leader; empty if members elect none
    Optional<Duration> finish(long end) {
        if (hasElections && leader == null) {
            leaderlessSince = 0;
            leaderTakenBy = attribution.latest(end);
        }
        closeGap(end);
        return Optional.of(Duration.ofNanos(longestLeaderless)).filter(_ -> hasElections);
    }
}

package io.faultline.report.course;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.ElectionObserved;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderFollowed;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.ElectionObserved.VoteGiven;
import io.faultline.model.observation.Observed.LeadInReach;
import io.faultline.model.observation.Observed.LeadOutOfReach;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Tracks leadership while a trace is replayed: which members consider themselves leader, and which
/// members follow them.
///
/// A member follows a leader from hearing of it until the member requests or casts a vote in a
/// later term, or hears of another leader. The actual leader is the one that a majority follows,
/// itself included; any other leader is stale or not yet established.
public final class Leaders {

    private final List<Consumer<Trace.Entry>> listeners = new ArrayList<>();
    private final Set<NodeId> members = new HashSet<>(); // counted, never iterated
    private final Set<NodeId> pausedNodes = new HashSet<>(); // asked for members, never iterated
    private final Set<NodeId> downNodes = new HashSet<>(); // asked for members, never iterated
    private final Set<NodeId> unreachableNodes =
            new HashSet<>(); // asked for members, never iterated
    private final Map<PartitionId, NodeId> nodeByShard =
            new HashMap<>(); // looked up, never iterated
    private final Map<NodeId, Lead> claimedLeaderships = new LinkedHashMap<>();
    private final Map<NodeId, Lead> leaderByFollower = new HashMap<>(); // looked up, never iterated
    private final Map<Lead, Integer> followerCounts = new HashMap<>(); // looked up, never iterated

    /// A member's leadership of one term.
    public record Lead(NodeId node, long term) {
        @Override
        public String toString() {
            return node + " in term " + term;
        }
    }

    Leaders(Course course) {
        if (!course.has(ElectionObserved.class)) {
            return;
        }
        course.on(PartitionPlaced.class)
                .then((_, placed) -> {
                    members.add(placed.node());
                    nodeByShard.put(placed.partition(), placed.node());
                });
        subscribe(
                course,
                PartitionDown.class,
                lost -> downNodes.add(nodeByShard.get(lost.partition())));
        subscribe(
                course,
                PartitionUp.class,
                back -> downNodes.remove(nodeByShard.get(back.partition())));
        subscribe(course, LeadOutOfReach.class, far -> unreachableNodes.add(far.node()));
        subscribe(course, LeadInReach.class, near -> unreachableNodes.remove(near.node()));
        subscribe(course, NodeCrashed.class, crashed -> onNodeStopped(crashed.node()));
        subscribe(course, NodeStopped.class, stopped -> onNodeStopped(stopped.node()));
        subscribe(course, NodePaused.class, stalled -> pausedNodes.add(stalled.node()));
        subscribe(course, NodeResumed.class, resumed -> pausedNodes.remove(resumed.node()));
        subscribe(course, VoteAsked.class, this::onElectionEvent);
        subscribe(course, VoteGiven.class, this::onElectionEvent);
        subscribe(course, LeaderElected.class, this::onElectionEvent);
        subscribe(course, LeaderFollowed.class, this::onElectionEvent);
        subscribe(course, LeaderSteppedDown.class, this::onElectionEvent);
    }

    private <O> void subscribe(Course course, Class<O> kind, Consumer<O> learn) {
        course.on(kind)
                .then((entry, what) -> {
                    learn.accept(what);
                    listeners.forEach(it -> it.accept(entry));
                });
    }

    /// Registers a listener for every observation that may have changed who leads or follows.
    public void onChange(Consumer<Trace.Entry> reader) {
        listeners.add(reader);
    }

    private void onElectionEvent(ElectionObserved election) {
        switch (election) {
            case VoteAsked(var node, var term, var trial) when !trial ->
                    unfollowOlderTerm(node, term);
            case VoteGiven(var voter, _, var term) -> unfollowOlderTerm(voter, term);
            case LeaderElected(var node, var term) -> {
                var lead = new Lead(node, term);
                claimedLeaderships.put(node, lead);
                setFollowedLeader(node, lead);
            }
            case LeaderFollowed(var node, var leader, var term) ->
                    setFollowedLeader(node, new Lead(leader, term));
            case LeaderSteppedDown(var node, _, _) ->
                    setFollowedLeader(node, claimedLeaderships.remove(node), null);
            default -> {}
        }
    }

    /// A member forgets its leader when its node stops.
    private void onNodeStopped(NodeId node) {
        claimedLeaderships.remove(node);
        pausedNodes.remove(node);
        setFollowedLeader(node, null);
    }

    private void unfollowOlderTerm(NodeId node, long term) {
        var lead = leaderByFollower.get(node);
        if (lead != null && lead.term < term) {
            setFollowedLeader(node, lead, null);
        }
    }

    /// Switches a member to another leader, or to none, if it still follows `from`.
    private void setFollowedLeader(NodeId node, Lead from, Lead to) {
        if (from != null && from.equals(leaderByFollower.get(node))) {
            setFollowedLeader(node, to);
        }
    }

    private void setFollowedLeader(NodeId node, Lead lead) {
        adjustFollowerCount(node, -1);
        leaderByFollower.put(node, lead);
        adjustFollowerCount(node, 1);
    }

    private void adjustFollowerCount(NodeId node, int change) {
        var lead = leaderByFollower.get(node);
        if (lead != null) {
            followerCounts.merge(lead, change, Integer::sum);
        }
    }

    /// The running members that consider themselves leader, in order of their first election.
    public Collection<Lead> claimedLeaderships() {
        return Collections.unmodifiableCollection(claimedLeaderships.values());
    }

    /// The leader that a majority of the members follows, if there is one. A leader whose node is
    /// paused does not lead, nor does one that cannot reach a majority.
    public Optional<Lead> majorityLeader() {
        return claimedLeaderships.values().stream()
                .filter(lead -> 2 * followerCounts.getOrDefault(lead, 0) > members.size())
                .filter(lead -> !pausedNodes.contains(lead.node) && !downNodes.contains(lead.node))
                .filter(lead -> !unreachableNodes.contains(lead.node))
                .findFirst();
    }

    /// Whether a leader has followers other than itself.
    public boolean hasOtherFollowers(Lead lead) {
        return followerCounts.getOrDefault(lead, 0) > 1;
    }

    /// Whether a member's node is paused.
    public boolean isPaused(NodeId node) {
        return pausedNodes.contains(node);
    }
}

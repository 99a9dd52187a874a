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

    private final List<Consumer<Trace.Entry>> changed = new ArrayList<>();
    private final Set<NodeId> members = new HashSet<>(); // counted, never iterated
    private final Set<NodeId> paused = new HashSet<>(); // asked for members, never iterated
    private final Set<NodeId> out = new HashSet<>(); // asked for members, never iterated
    private final Set<NodeId> outOfReach = new HashSet<>(); // asked for members, never iterated
    private final Map<PartitionId, NodeId> homes = new HashMap<>(); // looked up, never iterated
    private final Map<NodeId, Lead> leads = new LinkedHashMap<>();
    private final Map<NodeId, Lead> follows = new HashMap<>(); // looked up, never iterated
    private final Map<Lead, Integer> followers = new HashMap<>(); // looked up, never iterated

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
                    homes.put(placed.partition(), placed.node());
                });
        on(course, PartitionDown.class, lost -> out.add(homes.get(lost.partition())));
        on(course, PartitionUp.class, back -> out.remove(homes.get(back.partition())));
        on(course, LeadOutOfReach.class, far -> outOfReach.add(far.node()));
        on(course, LeadInReach.class, near -> outOfReach.remove(near.node()));
        on(course, NodeCrashed.class, crashed -> stop(crashed.node()));
        on(course, NodeStopped.class, stopped -> stop(stopped.node()));
        on(course, NodePaused.class, stalled -> paused.add(stalled.node()));
        on(course, NodeResumed.class, resumed -> paused.remove(resumed.node()));
        on(course, VoteAsked.class, this::see);
        on(course, VoteGiven.class, this::see);
        on(course, LeaderElected.class, this::see);
        on(course, LeaderFollowed.class, this::see);
        on(course, LeaderSteppedDown.class, this::see);
    }

    private <O> void on(Course course, Class<O> kind, Consumer<O> learn) {
        course.on(kind)
                .then((entry, what) -> {
                    learn.accept(what);
                    changed.forEach(it -> it.accept(entry));
                });
    }

    /// Registers a listener for every observation that may have changed who leads or follows.
    public void onChange(Consumer<Trace.Entry> reader) {
        changed.add(reader);
    }

    private void see(ElectionObserved election) {
        switch (election) {
            case VoteAsked(var node, var term, var trial) when !trial -> leave(node, term);
            case VoteGiven(var voter, _, var term) -> leave(voter, term);
            case LeaderElected(var node, var term) -> {
                var lead = new Lead(node, term);
                leads.put(node, lead);
                follow(node, lead);
            }
            case LeaderFollowed(var node, var leader, var term) ->
                    follow(node, new Lead(leader, term));
            case LeaderSteppedDown(var node, _, _) -> follow(node, leads.remove(node), null);
            default -> {}
        }
    }

    /// A member forgets its leader when its node stops.
    private void stop(NodeId node) {
        leads.remove(node);
        paused.remove(node);
        follow(node, null);
    }

    private void leave(NodeId node, long term) {
        var lead = follows.get(node);
        if (lead != null && lead.term < term) {
            follow(node, lead, null);
        }
    }

    /// Switches a member to another leader, or to none, if it still follows `from`.
    private void follow(NodeId node, Lead from, Lead to) {
        if (from != null && from.equals(follows.get(node))) {
            follow(node, to);
        }
    }

    private void follow(NodeId node, Lead lead) {
        count(node, -1);
        follows.put(node, lead);
        count(node, 1);
    }

    private void count(NodeId node, int change) {
        var lead = follows.get(node);
        if (lead != null) {
            followers.merge(lead, change, Integer::sum);
        }
    }

    /// The running members that consider themselves leader, in order of their first election.
    public Collection<Lead> leads() {
        return Collections.unmodifiableCollection(leads.values());
    }

    /// The leader that a majority of the members follows, if there is one. A leader whose node is
    /// paused does not lead, nor does one that cannot reach a majority.
    public Optional<Lead> leader() {
        return leads.values().stream()
                .filter(lead -> 2 * followers.getOrDefault(lead, 0) > members.size())
                .filter(lead -> !paused.contains(lead.node) && !out.contains(lead.node))
                .filter(lead -> !outOfReach.contains(lead.node))
                .findFirst();
    }

    /// Whether a leader has followers other than itself.
    public boolean isFollowed(Lead lead) {
        return followers.getOrDefault(lead, 0) > 1;
    }

    /// Whether a member's node is paused.
    public boolean isPaused(NodeId node) {
        return paused.contains(node);
    }
}

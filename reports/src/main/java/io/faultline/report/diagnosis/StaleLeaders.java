package io.faultline.report.diagnosis;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ElectionObserved.LeaseExpired;
import io.faultline.model.observation.ElectionObserved.LeaseGranted;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.recovery.Recovery;
import io.faultline.report.course.Aside;
import io.faultline.report.course.Course;
import io.faultline.report.course.Leaders;
import io.faultline.report.course.Leaders.Lead;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds stale leaders in a trace: members that still lead after a successor was elected or their
/// lease expired. Also finds conflicts, in which two leaders share a term or both act. A
/// controller's actions are attributed to the leader of the term in which it took charge.
final class StaleLeaders {

    private final Leaders leaders;
    private final Map<Long, Trace.Entry> electionEntryByTerm =
            new HashMap<>(); // looked up, never iterated
    private final Map<String, Long> termByController = new HashMap<>(); // looked up, never iterated
    private final Map<Lead, Reign> reigns = new LinkedHashMap<>();
    private final List<Pretence> stalePeriods = new ArrayList<>();
    private final List<Clash> conflicts = new ArrayList<>();

    /// A period in which a member was a stale leader.
    ///
    /// @param since the entry at which the period began
    /// @param until the entry at which it ended, or the size of the trace
    /// @param to the time at which it ended
    /// @param hasSuccessor whether a successor was elected; otherwise the lease had expired
    record Pretence(Lead leadership, int since, int until, SimTime to, boolean hasSuccessor) {}

    /// A conflict: two leaders of one term, or two leaders that both have followers and act.
    ///
    /// @param one the entry at which the first leader is elected or acts
    /// @param secondEntry the later entry at which the second does
    /// @param to when the conflict ended
    record Clash(Lead first, int one, Lead second, int secondEntry, SimTime to) {}

    /// A leader's activity since its election.
    private static final class Reign {
        private final int electionEntry;
        private int actionEntry = -1;
        private int staleSinceEntry = -1;
        private boolean hasSuccessor;
        private final List<Clash> conflicts = new ArrayList<>();

        Reign(int electionEntry) {
            this.electionEntry = electionEntry;
        }
    }

    private StaleLeaders(Course course) {
        leaders = course.leaders();
        course.onAll(Observation.class).then((entry, _) -> onEntry(entry));
    }

    /// Analyses a whole run.
    static StaleLeaders of(Trace trace, SimTime end) {
        var course = new Course(trace);
        var pretenders = new StaleLeaders(course);
        course.read();
        List.copyOf(pretenders.reigns.keySet())
                .forEach(lead -> pretenders.endReign(lead, trace.size(), end));
        return pretenders;
    }

    /// The periods of stale leadership, in the order in which they ended.
    List<Pretence> stalePeriods() {
        return stalePeriods;
    }

    /// The conflicts between leaders, in the order in which they ended.
    List<Clash> conflicts() {
        return conflicts;
    }

    /// The first entry at which a stale leader conflicts with another leader; if there is none, the
    /// entry that ended the stale period.
    int firstConflictOrEnd(Pretence pretence) {
        return conflicts.stream()
                .filter(clash -> List.of(clash.first, clash.second).contains(pretence.leadership))
                .mapToInt(Clash::secondEntry)
                .filter(clash -> clash >= pretence.since && clash < pretence.until)
                .min()
                .orElse(pretence.until);
    }

    private void onEntry(Trace.Entry entry) {
        switch (Aside.unwrap(entry.what())) {
            case LeaderElected(var node, var term) -> onElected(new Lead(node, term), entry);
            case LeaderSteppedDown(var node, _, _) -> endReign(node, entry);
            case NodeCrashed(var node) -> endReign(node, entry);
            case NodeStopped(var node) -> endReign(node, entry);
            case NodePaused(var node) -> of(node).ifPresent(lead -> endStalePeriod(lead, entry));
            case NodeResumed(var node) -> of(node).ifPresent(lead -> onResumed(lead, entry));
            case LeaseExpired(var node, var term) ->
                    beginStalePeriod(new Lead(node, term), entry, false);
            case LeaseGranted(var node, var term, _) -> onLeaseRenewed(new Lead(node, term), entry);
            case MandateTaken(var controller, var term) -> termByController.put(controller, term);
            default -> {
                if (isControllerAction(entry)) {
                    actingLeader(entry).ifPresent(lead -> recordAction(lead, entry));
                }
            }
        }
    }

    private Optional<Lead> of(NodeId node) {
        return reigns.keySet().stream().filter(lead -> lead.node().equals(node)).findFirst();
    }

    private void onElected(Lead lead, Trace.Entry entry) {
        endReign(lead.node(), entry);
        reigns.put(lead, new Reign(entry.index()));
        var before = electionEntryByTerm.putIfAbsent(lead.term(), entry);
        if (before != null && !((LeaderElected) before.what()).node().equals(lead.node())) {
            var rival = new Lead(((LeaderElected) before.what()).node(), lead.term());
            recordConflict(rival, before.index(), lead, entry.index(), entry.time());
        }
        for (var other : List.copyOf(reigns.keySet())) {
            if (other.term() < lead.term()) {
                beginStalePeriod(other, entry, true);
            }
        }
    }

    private void beginStalePeriod(Lead lead, Trace.Entry entry, boolean isSucceeded) {
        var reign = reigns.get(lead);
        if (reign != null) {
            reign.hasSuccessor |= isSucceeded;
            if (reign.staleSinceEntry < 0 && !leaders.isPaused(lead.node())) {
                reign.staleSinceEntry = entry.index();
            }
        }
    }

    /// An expired lease may be renewed as long as no successor has been elected.
    private void onLeaseRenewed(Lead lead, Trace.Entry entry) {
        var reign = reigns.get(lead);
        if (reign != null && !reign.hasSuccessor) {
            endStalePeriod(lead, entry);
        }
    }

    /// Ends a stale period, because the leader's node is paused or its lease was renewed.
    private void endStalePeriod(Lead lead, Trace.Entry entry) {
        var reign = reigns.get(lead);
        if (reign.staleSinceEntry >= 0) {
            stalePeriods.add(stalePeriod(lead, reign, entry.index(), entry.time()));
            reign.staleSinceEntry = -1;
        }
    }

    private void onResumed(Lead lead, Trace.Entry entry) {
        boolean isOld = reigns.keySet().stream().anyMatch(other -> other.term() > lead.term());
        if (isOld) {
            beginStalePeriod(lead, entry, true);
        }
    }

    private void endReign(NodeId node, Trace.Entry entry) {
        of(node).ifPresent(lead -> endReign(lead, entry.index(), entry.time()));
    }

    private void endReign(Lead lead, int until, SimTime to) {
        var reign = reigns.remove(lead);
        if (reign.staleSinceEntry >= 0) {
            stalePeriods.add(stalePeriod(lead, reign, until, to));
        }
        for (var clash : reign.conflicts) {
            conflicts.add(new Clash(clash.first, clash.one, clash.second, clash.secondEntry, to));
            reigns.values().forEach(other -> other.conflicts.remove(clash));
        }
    }

    private static Pretence stalePeriod(Lead lead, Reign reign, int until, SimTime to) {
        return new Pretence(lead, reign.staleSinceEntry, until, to, reign.hasSuccessor);
    }

    private void recordAction(Lead lead, Trace.Entry entry) {
        var reign = reigns.get(lead);
        reign.actionEntry = entry.index();
        for (var other : List.copyOf(reigns.keySet())) {
            var rival = reigns.get(other);
            boolean isAgainst =
                    rival.actionEntry >= reign.electionEntry
                            && reign.actionEntry >= rival.electionEntry;
            boolean isKnown =
                    reign.conflicts.stream()
                            .anyMatch(it -> List.of(it.first, it.second).contains(other));
            if (!other.equals(lead) && isAgainst && !isKnown) {
                recordConflict(other, rival.actionEntry, lead, entry.index(), entry.time());
            }
        }
    }

    private void recordConflict(Lead first, int one, Lead second, int other, SimTime now) {
        var clash = new Clash(first, one, second, other, now);
        if (reigns.containsKey(first)) {
            reigns.get(first).conflicts.add(clash);
            reigns.get(second).conflicts.add(clash);
        } else {
            conflicts.add(clash);
        }
    }

    /// Whether the entry is a controller's action on failed shards.
    private static boolean isControllerAction(Trace.Entry entry) {
        return Authorities.acts(entry)
                || Aside.unwrap(entry.what()) instanceof LockGranted
                || Aside.unwrap(entry.what()) instanceof PhaseEntered;
    }

    /// The leader behind an action, if that leader has followers.
    private Optional<Lead> actingLeader(Trace.Entry entry) {
        var term = termByController.get(Recovery.controllerOf(entry.actor()));
        return reigns.keySet().stream()
                .filter(lead -> term != null && lead.term() == term)
                .filter(leaders::hasOtherFollowers)
                .findFirst();
    }
}

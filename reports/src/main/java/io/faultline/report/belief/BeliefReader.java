package io.faultline.report.belief;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.EntityObserved.BeliefChanged;
import io.faultline.model.observation.EntityObserved.QuorumChanged;
import io.faultline.model.observation.EntityObserved.RoleChanged;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Merges the beliefs of all entities. A host has the worst status that any gives it, and there is
/// a quorum if any has one. A belief lapses when its holder ends, or leaves a role that few of its
/// replicas have, such as that of a leader.
final class BeliefReader {
    final List<StatusChange> changes = new ArrayList<>();
    final List<QuorumGap> quorumGaps = new ArrayList<>();

    private final RunTimeline timeline;
    private final Reachability reachability;
    private final Map<String, String> groupByHost; // looked up, never iterated
    private final Map<String, Believer> believers = new HashMap<>(); // sorted for any reader

    // These are looked up, never iterated.
    private final Map<String, Subject> subjects = new HashMap<>();
    private final Map<String, Integer> runningByGroup = new HashMap<>();
    private final Map<List<String>, Integer> holdersByRole = new HashMap<>();

    private int withQuorum;
    private int withoutQuorum;
    private boolean hasHadQuorum;
    private Trace.Entry quorumLoss;

    /// @param counts false if it was stated on the minority side of a network partition
    private record Statement(Trace.Entry entry, boolean counts, boolean lapsesWithRole) {
        PartitionStatus status() {
            return ((BeliefChanged) entry.what()).status();
        }

        boolean hasQuorum() {
            return ((QuorumChanged) entry.what()).hasQuorum();
        }
    }

    private static final class Believer {
        final Map<String, Statement> doubts = new HashMap<>(); // sorted for any reader
        Statement quorum;
        String role = "";
        boolean isRunning;
    }

    private static final class Subject {
        PartitionStatus status = PartitionStatus.HEALTHY;
        String phase = "";
        int suspicions;
        int declarations;
    }

    BeliefReader(
            Trace trace,
            RunTimeline timeline,
            Reachability reachability,
            Map<String, String> groupByHost) {
        this.timeline = timeline;
        this.reachability = reachability;
        this.groupByHost = groupByHost;
        for (var entry :
                trace.only(
                        BeliefChanged.class,
                        QuorumChanged.class,
                        RoleChanged.class,
                        ProgramStarted.class,
                        ProgramExited.class,
                        NodeCrashed.class,
                        NodeStopped.class,
                        NodeResumed.class)) {
            switch (entry.what()) {
                case BeliefChanged it -> onBelief(entry, it);
                case QuorumChanged _ -> setQuorum(entry, believer(entry.actor()), statement(entry));
                case RoleChanged(var role) -> onRole(entry, role);
                case ProgramStarted _ -> onStart(entry);
                case NodeResumed(var node) -> onReturn(entry, node.name());
                case NodeCrashed(var node) -> onEnd(entry, node.name());
                case NodeStopped(var node) -> onEnd(entry, node.name());
                default -> onEnd(entry, entry.actor());
            }
        }
        closeQuorumGap(RunTimeline.NEVER);
    }

    /// The declarations of failure that running entities still hold, including those that do not
    /// count.
    List<Trace.Entry> heldDeclarations() {
        return believers.entrySet().stream()
                .filter(it -> !it.getValue().doubts.isEmpty())
                .sorted(Map.Entry.comparingByKey())
                .flatMap(it -> new TreeMap<>(it.getValue().doubts).values().stream())
                .filter(it -> it.status() == PartitionStatus.FAILED)
                .map(Statement::entry)
                .toList();
    }

    boolean lacksQuorum() {
        return withQuorum == 0 && withoutQuorum > 0;
    }

    private Believer believer(String host) {
        return believers.computeIfAbsent(host, _ -> new Believer());
    }

    private Statement statement(Trace.Entry entry) {
        var host = entry.actor();
        var role = believer(host).role;
        int running = runningByGroup.get(groupByHost.get(host));
        boolean isSpecial =
                !role.isEmpty()
                        && 2 * holdersByRole.get(List.of(groupByHost.get(host), role)) <= running;
        return new Statement(
                entry, !reachability.isInMinority(host, entry.time().nanos()), isSpecial);
    }

    private void onBelief(Trace.Entry entry, BeliefChanged belief) {
        var subject = subjects.computeIfAbsent(belief.peer(), _ -> new Subject());
        var doubts = believer(entry.actor()).doubts;
        var statement = statement(entry);
        count(subject, doubts.remove(belief.peer()), -1);
        if (belief.status() != PartitionStatus.HEALTHY) {
            doubts.put(belief.peer(), statement);
            count(subject, statement, 1);
        }
        if (statement.counts && belief.status() == PartitionStatus.FAILED) {
            // Another believer's plain declaration does not end a phase.
            boolean keepsPhase = belief.phase().isEmpty() && subject.declarations > 1;
            change(
                    entry,
                    belief.peer(),
                    PartitionStatus.FAILED,
                    keepsPhase ? subject.phase : belief.phase(),
                    false);
        } else if (statement.counts
                && belief.status() == PartitionStatus.SUSPECTED
                && subject.status == PartitionStatus.HEALTHY) {
            change(entry, belief.peer(), PartitionStatus.SUSPECTED, "", false);
        } else if (belief.status() == PartitionStatus.HEALTHY
                || timeline.isUp(belief.peer(), entry.time().nanos())) {
            healIfUndoubted(entry, belief.peer(), false);
        }
    }

    private static void count(Subject subject, Statement statement, int delta) {
        if (statement == null || !statement.counts) {
            return;
        }
        if (statement.status() == PartitionStatus.FAILED) {
            subject.declarations += delta;
        } else {
            subject.suspicions += delta;
        }
    }

    private void healIfUndoubted(Trace.Entry entry, String host, boolean isLapse) {
        var subject = subjects.get(host);
        if (subject.declarations == 0
                && (subject.status == PartitionStatus.FAILED || subject.suspicions == 0)) {
            change(entry, host, PartitionStatus.HEALTHY, "", isLapse);
        }
    }

    private void change(
            Trace.Entry entry, String host, PartitionStatus to, String phase, boolean isLapse) {
        var subject = subjects.get(host);
        if (subject.status != to || !subject.phase.equals(phase)) {
            changes.add(
                    new StatusChange(
                            entry.index(),
                            entry.time().nanos(),
                            host,
                            entry.actor(),
                            subject.status,
                            to,
                            phase,
                            isLapse));
            subject.status = to;
            subject.phase = phase;
        }
    }

    private void onRole(Trace.Entry entry, String role) {
        lapse(entry, believer(entry.actor()), Statement::lapsesWithRole);
        setRole(entry.actor(), role);
    }

    private void setRole(String host, String role) {
        var believer = believer(host);
        holdersByRole.merge(List.of(groupByHost.get(host), believer.role), -1, Integer::sum);
        holdersByRole.merge(List.of(groupByHost.get(host), role), 1, Integer::sum);
        believer.role = role;
    }

    private void onStart(Trace.Entry entry) {
        believer(entry.actor()).isRunning = true;
        runningByGroup.merge(groupByHost.get(entry.actor()), 1, Integer::sum);
        onReturn(entry, entry.actor());
    }

    private void onReturn(Trace.Entry entry, String host) {
        if (subjects.containsKey(host)) {
            healIfUndoubted(entry, host, true);
        }
    }

    private void onEnd(Trace.Entry entry, String host) {
        var believer = believer(host);
        if (believer.isRunning) {
            believer.isRunning = false;
            runningByGroup.merge(groupByHost.get(host), -1, Integer::sum);
            lapse(entry, believer, _ -> true);
            setRole(host, "");
        }
    }

    /// A host that is down stays failed until it returns, so that a successor does not detect it
    /// again.
    private void lapse(Trace.Entry entry, Believer believer, Predicate<Statement> isLapsing) {
        for (var host : new TreeSet<>(believer.doubts.keySet())) {
            if (isLapsing.test(believer.doubts.get(host))) {
                count(subjects.get(host), believer.doubts.remove(host), -1);
                if (timeline.isUp(host, entry.time().nanos())) {
                    healIfUndoubted(entry, host, true);
                }
            }
        }
        if (believer.quorum != null && isLapsing.test(believer.quorum)) {
            setQuorum(entry, believer, null);
        }
    }

    /// @param statement null if the earlier one has lapsed
    private void setQuorum(Trace.Entry entry, Believer believer, Statement statement) {
        countQuorum(believer.quorum, -1);
        countQuorum(statement, 1);
        believer.quorum = statement;
        hasHadQuorum |= withQuorum > 0;
        long now = entry.time().nanos();
        if (!lacksQuorum()) {
            closeQuorumGap(now);
        } else if (quorumLoss == null && (hasHadQuorum || now >= timeline.firstFaultNanos())) {
            quorumLoss = entry;
        }
    }

    private void countQuorum(Statement statement, int delta) {
        if (statement == null || !statement.counts) {
            return;
        }
        if (statement.hasQuorum()) {
            withQuorum += delta;
        } else {
            withoutQuorum += delta;
        }
    }

    private void closeQuorumGap(long time) {
        if (quorumLoss != null) {
            quorumGaps.add(new QuorumGap(quorumLoss.index(), quorumLoss.time().nanos(), time));
            quorumLoss = null;
        }
    }
}

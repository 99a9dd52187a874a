package io.faultline.report.invariant;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.DiskObserved.AnswersForgotten;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.VoteGiven;
import io.faultline.model.observation.Observed.NodeWiped;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.PeerObserved.OperationsDiscarded;
import io.faultline.model.observation.PeerObserved.PeersExcluded;
import io.faultline.model.observation.ViewObserved.ViewInstalled;
import io.faultline.report.course.Course;
import io.faultline.report.course.Handlers.Pair;
import io.faultline.report.text.Quantity;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/// The built-in invariant checks on elections, membership views and split brain, such as Raft's
/// Election Safety and Leader Completeness. Each method subscribes to a trace replay and reports
/// violations to [Breaches].
final class LeadershipInvariants {

    private LeadershipInvariants() {}

    private record Ballot(NodeId voter, long term) {}

    /// A member votes for at most one candidate per term, unless it loses its disk or loses a vote
    /// that it was not required to persist.
    static void oneVotePerTerm(Course course, Breaches breaches) {
        var votes = new HashMap<Ballot, NodeId>();
        course.on(VoteGiven.class)
                .then((entry, it) -> {
                    var ballot = new Ballot(it.voter(), it.term());
                    var before = votes.putIfAbsent(ballot, it.candidate());
                    if (before != null && !before.equals(it.candidate())) {
                        breaches.add(
                                entry,
                                "%s voted for %s in term %s after already voting for %s",
                                it.voter(),
                                it.candidate(),
                                it.term(),
                                before);
                    }
                });
        Consumer<NodeId> forgets =
                node -> votes.keySet().removeIf(ballot -> ballot.voter().equals(node));
        course.on(NodeWiped.class).then((_, it) -> forgets.accept(it.node()));
        course.on(AnswersForgotten.class).then((_, it) -> forgets.accept(it.node()));
    }

    /// At most one member is elected per term: Raft's *Election Safety* (Ongaro and Ousterhout, *In
    /// search of an understandable consensus algorithm*, USENIX ATC 2014). It relies on durable
    /// votes, so a member that loses its disk may violate it.
    static void oneLeaderPerTerm(Course course, Breaches breaches) {
        var leaders = new HashMap<Long, NodeId>();
        course.on(LeaderElected.class)
                .then((entry, elected) -> {
                    var before = leaders.putIfAbsent(elected.term(), elected.node());
                    if (before != null && !before.equals(elected.node())) {
                        breaches.add(
                                entry,
                                "%s was elected in term %s, in which %s had already been elected",
                                elected.node(),
                                elected.term(),
                                before);
                    }
                });
    }

    /// Data that a majority has stored remains on a majority, so that every later leader has it:
    /// Raft's *Leader Completeness*. It relies on acknowledged data being durable. A restarted
    /// member counts as caught up once a leader commits another entry.
    static void watchNoCommitForgotten(Course course, Breaches breaches) {
        var members = new HashSet<NodeId>();
        var forgetful = new HashMap<NodeId, Integer>(); // since the last entry was committed
        var hasCommitted = new boolean[1];
        course.on(PartitionPlaced.class).then((_, it) -> members.add(it.node()));
        course.on(EntryCommitted.class)
                .then((_, _) -> {
                    hasCommitted[0] = true;
                    forgetful.clear();
                });
        course.on(AnswersForgotten.class)
                .then((entry, it) -> {
                    if (!it.isElectionState() || !hasCommitted[0]) {
                        return;
                    }
                    boolean isFirst = forgetful.put(it.node(), it.answers()) == null;
                    if (isFirst && forgetful.size() == members.size() / 2 + 1) {
                        breaches.add(
                                entry,
                                "%s of %s members lost data that they had acknowledged as stored,"
                                        + " up to %s each",
                                forgetful.size(),
                                members.size(),
                                Quantity.count(
                                        Collections.max(forgetful.values()), "acknowledgement"));
                    }
                });
    }

    private record Content(int memberCount, List<?> left, List<?> joined) {}

    /// Views with the same number have the same members, so all members derive the same leader. It
    /// relies on a majority whose votes are the same for every recipient.
    static void oneViewPerNumber(Course course, Breaches breaches) {
        var views = new HashMap<Long, Content>(); // looked up, never iterated
        course.on(ViewInstalled.class)
                .then((entry, it) -> {
                    var content = new Content(it.members(), it.left(), it.joined());
                    var before = views.putIfAbsent(it.view(), content);
                    if (before != null && !before.equals(content)) {
                        breaches.add(
                                entry,
                                "%s installed a view %s that differs from the first view with that"
                                        + " number",
                                it.node(),
                                it.view());
                    }
                });
    }

    /// No two handlers that cannot reach each other both act as the quorum, each having given up a
    /// shard that the other has not. Checked at the end of each instant. Violated by quorums that
    /// count only the shards in view, and by quorums smaller than a majority.
    static void watchNoSplitBrain(Course course, Breaches breaches) {
        var handlers = course.handlers();
        var split = new HashSet<Pair>();
        handlers.onChange(entry -> {
            for (var pair : handlers.pairs()) {
                if (!handlers.areBothPrimary(pair)) {
                    split.remove(pair);
                } else if (split.add(pair)) {
                    breaches.add(
                            course.trace().lastAtTimeOf(entry),
                            "%s and %s both act as the quorum while they cannot reach each other",
                            pair.one(),
                            pair.other());
                }
            }
        });
    }

    /// No two peers exclude each other, each as part of the majority. Violated if exactly half
    /// counts as a majority, and by peers that discover missing peers one at a time.
    static void watchNoPeersExcludeEachOther(Course course, Breaches breaches) {
        var separations = course.peerExclusions();
        course.on(PeersExcluded.class)
                .then((entry, it) ->
                        it.nodes().stream()
                                .filter(node -> separations.haveExcludedEachOther(it.peer(), node))
                                .findFirst()
                                .ifPresent(node ->
                                        breaches.add(
                                                entry,
                                                "%s excludes %s, which also excludes %s",
                                                it.peer(),
                                                node,
                                                it.peer())));
    }

    /// No peer discards a logged operation. Violated by network partitions after which two logs
    /// differ, because a peer does not wait for others to replicate the operations that it adds.
    static void watchNoOperationDiscarded(Course course, Breaches breaches) {
        course.on(OperationsDiscarded.class)
                .then((entry, it) ->
                        breaches.add(
                                entry,
                                "%s discards %s added by %s",
                                it.peer(),
                                Quantity.count(it.last() - it.first() + 1, "operation"),
                                it.by()));
    }
}

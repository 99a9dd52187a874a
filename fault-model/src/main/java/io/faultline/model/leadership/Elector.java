package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Journal;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.membership.LastHeard;
import io.faultline.model.network.LeadershipMessage;
import io.faultline.model.network.LeadershipMessage.LeaderAck;
import io.faultline.model.network.LeadershipMessage.LeaderHeartbeat;
import io.faultline.model.network.LeadershipMessage.LogAck;
import io.faultline.model.network.LeadershipMessage.LogEntry;
import io.faultline.model.network.LeadershipMessage.Vote;
import io.faultline.model.network.LeadershipMessage.VoteRequest;
import io.faultline.model.observation.ElectionObserved.ElectionFailed;
import io.faultline.model.observation.ElectionObserved.EntryCommitted;
import io.faultline.model.observation.ElectionObserved.StepDownCause;
import io.faultline.model.observation.ElectionObserved.VoteAsked;
import io.faultline.model.observation.ElectionObserved.VoteGiven;

import java.util.BitSet;
import java.util.Optional;

/// A member that runs Raft's leader election, as configured by [Election]. It becomes a candidate
/// when its election timeout expires, votes at most once per term, and sends heartbeats as leader.
/// Pre-vote, leader stickiness and stepping down without a quorum are optional.
@Entity
final class Elector extends Candidate {

    private static final long NEVER = -1;
    private static final double NANOS_PER_SECOND = 1e9;

    private final Election settings;
    private VoterState ballot = new VoterState();
    private VoterState saved = ballot; // on the disk, if it takes its time
    private int disk = 1;
    private final Optional<Journal> journal;
    private final UncommittedEntries entries;
    private final BitSet votes = new BitSet();
    private final LastHeard answered;

    private Role role = Role.FOLLOWER;
    private long heardOfLeader = NEVER;
    private boolean hasVote = true;
    private long onProbationSince = NEVER;
    private Optional<Timer> election = Optional.empty();
    private Optional<Timer> heartbeat = Optional.empty();
    private Optional<Timer> check = Optional.empty();
    private Optional<Timer> entry = Optional.empty();

    private enum Role {
        FOLLOWER,
        /// In the pre-vote phase.
        ASKING,
        CANDIDATE,
        LEADER
    }

    Elector(Node host, Election settings, ElectionGroup council) {
        super(host, council);
        this.settings = settings;
        this.journal = settings.flush().map(flush -> new Journal(this + ".election", host, flush));
        this.entries = new UncommittedEntries(council.majority());
        this.answered = new LastHeard(council.size());
    }

    /// If there is an initial leader, every member starts as if it had just heard from it.
    @Override
    public void start() {
        if (!host().isUp()) {
            return;
        }
        if (council().first().isEmpty()) {
            await(settings.timeout());
        } else if (council().isFirst(this)) {
            ballot.stand(id());
            win();
        } else {
            hearOfLeader(council().first().get(), 1);
        }
        saved = ballot.copy();
    }

    // Follower and candidate.

    private void await(Distribution span) {
        cancel(election);
        long drawn = span.sampleNanos(Kronos.random("election.timeout/" + host()));
        long nanos = ticks().until(drawn, host().clock().counted());
        election = Optional.of(whileUp(nanos, in(Turn.TIMER), () -> this.waitedEnough()));
    }

    private TickClock ticks() {
        return TickClock.of(host(), settings.tick());
    }

    /// Handles the election timeout of a follower or a candidate.
    public void waitedEnough() {
        onProbationSince = NEVER;
        if (role == Role.CANDIDATE) {
            Kronos.observe(
                    new ElectionFailed(
                            id(), ballot.term(), votes.cardinality(), council().majority()));
        }
        if (!host().mayLead() || !takesPart()) {
            role = Role.FOLLOWER;
            await(settings.timeout());
            return;
        }
        await(settings.patience());
        if (settings.preVote()) {
            role = Role.ASKING;
            askForVotes(ballot.term() + 1, true);
            count(index());
        } else {
            stand();
        }
    }

    private void stand() {
        ballot.stand(id());
        role = Role.CANDIDATE;
        long term = ballot.term();
        if (settings.overlap()) {
            askForVotes(term, false);
        }
        write(() -> ownVoteWritten(term));
    }

    /// Continues a candidacy after the member's own vote is persisted.
    private void ownVoteWritten(long term) {
        if (role != Role.CANDIDATE || ballot.term() != term) {
            return;
        }
        if (!settings.overlap()) {
            askForVotes(term, false);
        }
        Kronos.observe(new VoteGiven(id(), id(), term));
        count(index());
    }

    private void askForVotes(long term, boolean trial) {
        votes.clear();
        Kronos.observe(new VoteAsked(id(), term, trial));
        tellOthers(new VoteRequest(id(), term, trial));
    }

    private void count(int voter) {
        votes.set(voter);
        if (votes.cardinality() < council().majority()) {
            return;
        }
        if (role == Role.ASKING) {
            await(settings.patience());
            stand();
        } else {
            win();
        }
    }

    /// Persists the term and the vote; also stands for the write of a log entry.
    ///
    /// @param action runs after the write
    private void write(Runnable action) {
        var done = whileUp(action);
        if (journal.isPresent()) {
            var copy = ballot.copy();
            journal.get()
                    .write(in(Turn.DELIVERY), () -> saved = copy, done, whileUp(this::notStored));
            return;
        }
        long nanos = settings.write().sampleNanos(Kronos.random("election.write/" + host()));
        host().work(nanos, in(Turn.DELIVERY), done);
    }

    /// Whether this member may vote, and its persisted vote is readable.
    private boolean takesPart() {
        return hasVote && journal.filter(written -> !written.isReadable()).isEmpty();
    }

    /// Ends the probation of a restarted member once it has heard from a leader for long enough.
    private void earnVote() {
        if (hasVote) {
            return;
        }
        long now = host().clock().counted();
        onProbationSince = onProbationSince == NEVER ? now : onProbationSince;
        hasVote = now - onProbationSince >= settings.probation().toNanos();
    }

    /// Resigns after a failed write, since a member must not act on state that a crash would lose.
    private void notStored() {
        resign(StepDownCause.DISK_ERROR);
    }

    // Leading.

    private void win() {
        role = Role.LEADER;
        cancel(election);
        lead(ballot.term());
        if (ballot.term() > 1 || council().first().isEmpty()) {
            tellOthers(new LeaderHeartbeat(id(), ballot.term()));
        }
        heartbeat = Optional.of(nextHeartbeat());
        answered.all(host().clock().counted());
        checkAfter(settings.resign().map(span -> span.toNanos()).orElse(NEVER));
        entries.clear();
        awaitEntry();
    }

    private Timer nextHeartbeat() {
        return whileUp(settings.heartbeat().toNanos(), in(Turn.TIMER), () -> this.beat());
    }

    /// Sends the leader's periodic heartbeat.
    public void beat() {
        tellOthers(new LeaderHeartbeat(id(), ballot.term()));
        heartbeat = Optional.of(nextHeartbeat());
    }

    private void awaitEntry() {
        entry =
                settings.entries()
                        .map(rate ->
                                whileUp(
                                        Math.round(NANOS_PER_SECOND / rate.perSecond()),
                                        in(Turn.TIMER),
                                        () -> this.append()));
    }

    /// Appends the next log entry and replicates it.
    public void append() {
        long number = entries.add();
        long term = ballot.term();
        if (settings.overlap()) {
            tellOthers(new LogEntry(id(), term, number));
        }
        write(() -> ownEntryStored(term, number));
        awaitEntry();
    }

    /// Continues after the leader has persisted its own copy of an entry.
    private void ownEntryStored(long term, long number) {
        if (role != Role.LEADER || ballot.term() != term) {
            return;
        }
        if (!settings.overlap()) {
            tellOthers(new LogEntry(id(), term, number));
        }
        stored(number, index());
    }

    private void stored(long number, int member) {
        entries.stored(number, member)
                .ifPresent(took ->
                        Kronos.observe(new EntryCommitted(id(), ballot.term(), number, took)));
    }

    private void checkAfter(long nanos) {
        if (nanos != NEVER && council().majority() > 1) {
            check = Optional.of(whileUp(nanos, in(Turn.TIMER), () -> this.checkMajority()));
        }
    }

    /// Steps down if no majority has responded for too long.
    public void checkMajority() {
        long now = host().clock().counted();
        answered.from(index(), now);
        long silence = answered.since(council().majority(), now);
        long left = settings.resign().orElseThrow().toNanos() - silence;
        if (left > 0) {
            checkAfter(left);
        } else {
            retire(StepDownCause.NO_MAJORITY);
        }
    }

    private void retire(StepDownCause cause) {
        stopLeading();
        stepDown(cause);
        role = Role.FOLLOWER;
        heardOfLeader = NEVER;
        await(settings.timeout());
    }

    @Override
    void resign(StepDownCause cause) {
        if (role == Role.LEADER) {
            retire(cause);
        }
        role = Role.FOLLOWER;
    }

    private void stopLeading() {
        cancel(heartbeat);
        cancel(check);
        cancel(entry);
    }

    // Incoming messages.

    @Override
    void hear(LeadershipMessage message) {
        switch (message) {
            case VoteRequest request -> answer(request);
            case Vote vote -> hearVote(vote);
            case LeaderHeartbeat(var leader, var term) -> {
                if (term >= ballot.term()) {
                    hearOfLeader(leader, term);
                }
                if (hasVote) {
                    tell(council().member(leader), new LeaderAck(id(), ballot.term()));
                }
            }
            case LeaderAck(var member, var term) -> {
                hearOfTerm(term);
                answered.from(council().member(member).host().index(), host().clock().counted());
            }
            case LogEntry added -> {
                if (added.term() >= ballot.term()) {
                    hearOfLeader(added.member(), added.term());
                    if (takesPart()) {
                        var stored = new LogAck(id(), added.term(), added.number());
                        write(() -> tell(council().member(added.member()), stored));
                    }
                }
            }
            case LogAck(var member, var term, var number) -> {
                if (role == Role.LEADER && term == ballot.term()) {
                    stored(number, council().member(member).host().index());
                }
            }
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    /// Becomes a follower if the term is newer.
    private void hearOfTerm(long term) {
        if (ballot.hear(term)) {
            if (role == Role.LEADER) {
                retire(StepDownCause.LATER_TERM);
            }
            role = Role.FOLLOWER;
        }
    }

    private void hearOfLeader(NodeId leader, long term) {
        hearOfTerm(term);
        role = Role.FOLLOWER;
        heardOfLeader = host().clock().counted();
        earnVote();
        follow(leader, term);
        await(settings.timeout());
    }

    private void answer(VoteRequest request) {
        long asked = request.term();
        if (isLoyal() || !takesPart()) {
            refuse(request);
        } else if (request.trial()) {
            tellVote(request, asked > ballot.term() && isFit(request.member()));
        } else {
            hearOfTerm(asked);
            if (asked < ballot.term()
                    || !isFit(request.member())
                    || !ballot.voteFor(request.member())) {
                refuse(request);
                return;
            }
            await(settings.timeout());
            write(() -> voteWritten(request));
        }
    }

    private void refuse(VoteRequest request) {
        tellVote(request, false);
    }

    private void tellVote(VoteRequest request, boolean granted) {
        tell(
                council().member(request.member()),
                new Vote(id(), ballot.term(), request.term(), request.trial(), granted));
    }

    /// Sends a vote for another member after it is persisted.
    private void voteWritten(VoteRequest request) {
        Kronos.observe(new VoteGiven(id(), request.member(), request.term()));
        tellVote(request, true);
    }

    /// Leader stickiness: whether this member leads, or has recently heard from a leader.
    private boolean isLoyal() {
        return settings.loyalty()
                .filter(_ -> role == Role.LEADER || heardOfLeader != NEVER)
                .filter(span ->
                        role == Role.LEADER
                                || !ticks().isOver(
                                                span.toNanos(),
                                                heardOfLeader,
                                                host().clock().counted()))
                .isPresent();
    }

    /// Whether a candidate's log is at least as up to date as this member's.
    private boolean isFit(NodeId candidate) {
        return !settings.ineligible().contains(candidate) || settings.ineligible().contains(id());
    }

    private void hearVote(Vote vote) {
        hearOfTerm(vote.term());
        boolean counts =
                vote.trial()
                        ? role == Role.ASKING && vote.asked() == ballot.term() + 1
                        : role == Role.CANDIDATE && vote.asked() == ballot.term();
        if (vote.granted() && counts) {
            count(council().member(vote.member()).host().index());
        }
    }

    // Node lifecycle.

    @Override
    @NonEvent
    public void nodeCrashed() {
        super.nodeCrashed();
        role = Role.FOLLOWER;
        heardOfLeader = NEVER;
        if (journal.isPresent()) {
            ballot = saved.copy();
        }
    }

    /// A node with a replaced disk has lost its term and its vote.
    @Override
    @NonEvent
    public void nodeRestarted() {
        if (disk != host().disk()) {
            disk = host().disk();
            ballot = new VoterState();
            saved = ballot.copy();
        }
        hasVote = settings.probation().isZero();
        onProbationSince = NEVER;
        await(settings.timeout());
    }

    /// A member on probation is not ready: the cluster cannot spare another voter yet.
    @Override
    @NonEvent
    public boolean isReady() {
        return hasVote;
    }

    private static void cancel(Optional<Timer> timer) {
        timer.ifPresent(Timer::cancel);
    }
}

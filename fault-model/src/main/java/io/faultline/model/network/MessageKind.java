package io.faultline.model.network;

import static io.faultline.model.network.MessageKind.Sending.ONCE;
import static io.faultline.model.network.MessageKind.Sending.RELIABLY;

import io.faultline.model.Definition;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// The kinds of messages that nodes exchange.
public enum MessageKind implements MessageType {
    @Definition("shard → its watchers; member → members, controller: the sender is alive")
    HEARTBEAT(
            ONCE,
            Message.Heartbeat.class,
            Message.NumberedHeartbeat.class,
            Message.SignOfLife.class,
            Message.Renewal.class,
            Message.Refused.class,
            Message.SecondOpinion.class),
    @Definition("shard → barrier: the shard has reached the barrier")
    BARRIER_ARRIVE(Message.BarrierArrive.class),
    @Definition("barrier → shard: the round has ended, complete or broken")
    BARRIER_RELEASE(Message.BarrierRelease.class),
    @Definition(
            "shard → coordinator: the shard has restarted and asks for its entities and whether"
                    + " operations are paused; or, during a recovery, its node is up")
    JOIN(Message.Join.class, Message.Pong.class),
    @Definition(
            "shard → coordinator: the node has finished its work and is shutting down; the shard is"
                + " declared failed immediately. The operating system retransmits the message even"
                + " after the node is down")
    GOODBYE(Message.Goodbye.class, Message.Closed.class),
    @Definition("coordinator → shard: refuse operations, and respond when none is in flight")
    PAUSE(Message.Pause.class),
    @Definition("shard → coordinator: no operation is in flight")
    QUIESCED(Message.Quiesced.class),
    @Definition("coordinator → shard: accept operations again")
    RESUME(Message.Resume.class),
    @Definition(
            "coordinator → shard: the shard's new entity count or buckets; or, during a recovery, a"
                    + " check that the node is up")
    ASSIGN(
            Message.Ping.class,
            Message.Assign.class,
            Message.AssignBuckets.class,
            Message.StepDown.class,
            Message.AskForBuckets.class),
    @Definition("coordinator → shard: send entities to another shard")
    TRANSFER_ORDER(CheckpointMessage.Restore.class, Message.TransferOrder.class),
    @Definition("shard → shard: a batch of entities, the writes to a bucket, or a bucket handover")
    TRANSFER(Message.Transfer.class, Message.HandOver.class, Message.Writes.class),
    @Definition("shard → coordinator: a batch has been processed; or a list of stored buckets")
    TRANSFERRED(
            CheckpointMessage.Restored.class,
            Message.Transferred.class,
            Message.StoredBuckets.class),
    @Definition(
            "watcher → coordinator's node: the watcher's report on a shard: alive, suspect or"
                    + " confirm")
    TESTIMONY(
            Message.Testimony.class,
            Message.Vote.class,
            Message.Accused.class,
            Message.Agreed.class),
    @Definition(
            "watcher → coordinator's node: the watcher has restarted, so its earlier reports are"
                    + " void")
    WATCHING(Message.Watching.class),
    @Definition(
            "coordinator's node → watcher: a shard was reported, or others heard from it; report on"
                    + " it at the next check")
    DOUBT(Message.Doubt.class),
    @Definition(
            "coordinator's node → watcher: measure a shard's silence from now on; earlier reports"
                    + " are void")
    MEASURE_AFRESH(Message.MeasureAfresh.class),
    @Definition("shard → shard: a request to synchronise ghosts")
    GHOST_SYNC(Message.GhostSync.class),
    @Definition("shard → shard: ghosts are synchronised")
    GHOST_ACK(Message.GhostAck.class),
    @Definition("shard → coordinator: a neighbour did not respond in time")
    SYNC_FAILED(Message.SyncFailed.class),
    @Definition("shard → coordinator: the neighbour is responding again")
    SYNC_SUCCEEDED(Message.SyncSucceeded.class),
    @Definition("balancer → shard: a request for the number of entities")
    LOAD_REQUEST(Message.LoadRequest.class),
    @Definition("shard → balancer: the number of entities, and whether operations are paused")
    LOAD_REPLY(Message.LoadReply.class),
    @Definition("balancer → coordinator: move entities from one shard to another")
    MOVE(Message.Move.class),
    @Definition("coordinator → balancer: the number of entities that were moved")
    MOVED(Message.Moved.class),
    @Definition(
            "dependencies → shard: a shard that the receiver depends on has returned; rejoin and"
                    + " confirm")
    REJOIN(Message.Rejoin.class),
    @Definition("shard → dependencies: the shard has rejoined")
    REJOINED(Message.Rejoined.class),
    @Definition(
            "controller ↔ member: a failure is declared or cleared, a lease is renewed, a member"
                    + " objects, or a member returns as new")
    MEMBERSHIP(
            Part.MEMBERS,
            RELIABLY,
            Message.Renewed.class,
            Message.Standing.class,
            Message.Refutation.class,
            Message.Anew.class,
            SwimMessage.Sync.class),
    @Definition("custom actor → custom actor: any content; a message can declare itself unreliable")
    OWN,
    @Definition("member → member: a vote or pre-vote request")
    VOTE_REQUEST(
            Part.LEADERSHIP,
            ONCE,
            LeadershipMessage.VoteRequest.class,
            LeadershipMessage.Candidacy.class),
    @Definition("member → member: yes or no, and the latest known term")
    VOTE(Part.LEADERSHIP, ONCE, LeadershipMessage.Vote.class),
    @Definition(
            "leader → member: the sender is the leader in this term; or a log entry, which is"
                    + " retransmitted until it arrives")
    LEADER_HEARTBEAT(
            Part.LEADERSHIP,
            ONCE,
            LeadershipMessage.LeaderHeartbeat.class,
            LeadershipMessage.LogEntry.class,
            LeadershipMessage.LeaderAnnounced.class),
    @Definition(
            "member → leader: acknowledges a heartbeat, with the latest known term, or a stored"
                    + " entry")
    LEADER_ACK(
            Part.LEADERSHIP,
            ONCE,
            LeadershipMessage.LeaderAck.class,
            LeadershipMessage.LogAck.class),
    @Definition("member → member: the sender is alive, and whether it is the leader")
    MEMBER_HEARTBEAT(Part.LEADERSHIP, ONCE, LeadershipMessage.MemberHeartbeat.class),
    @Definition("member → lease store: a request to acquire or renew the lease")
    LEASE_REQUEST(Part.LEADERSHIP, ONCE, LeadershipMessage.LeaseRequest.class),
    @Definition("lease store → member: the holder of the lease")
    LEASE_ANSWER(Part.LEADERSHIP, ONCE, LeadershipMessage.LeaseAnswer.class),
    @Definition("leader → member: a request for the state of the shards")
    STATE_REQUEST(Part.LEADERSHIP, RELIABLY, LeadershipMessage.StateRequest.class),
    @Definition("member → leader: the state of the shards")
    STATE_REPLY(Part.LEADERSHIP, RELIABLY, LeadershipMessage.StateReply.class),
    @Definition("client → shard: an operation; not retransmitted once the client has given up")
    REQUEST(Part.CLIENTS, RELIABLY, ClientMessage.Request.class),
    @Definition(
            "shard → client: completed or refused; not retransmitted once the client has given up")
    ANSWER(Part.CLIENTS, RELIABLY, ClientMessage.Answer.class),
    @Definition("owner → shard: a copy of a bucket, and a request to vote on its migration")
    MIGRATION_PREPARE(Part.MIGRATION, ONCE, MigrationMessage.Prepare.class),
    @Definition("shard → owner: a yes vote, which binds the shard to the owner's decision")
    MIGRATION_VOTE(Part.MIGRATION, ONCE, MigrationMessage.Promise.class),
    @Definition(
            "owner → shard: the migration is committed; repeated until all participants have"
                    + " acknowledged it")
    MIGRATION_COMMIT(Part.MIGRATION, ONCE, MigrationMessage.Commit.class),
    @Definition("owner → shard: the migration is aborted")
    MIGRATION_ABORT(Part.MIGRATION, ONCE, MigrationMessage.Abort.class),
    @Definition("shard → owner: the shard has applied the decision")
    MIGRATION_ACK(Part.MIGRATION, ONCE, MigrationMessage.Done.class),
    @Definition("shard → owner: a request for the outcome; repeated until a response arrives")
    MIGRATION_INQUIRY(Part.MIGRATION, ONCE, MigrationMessage.Inquiry.class),
    @Definition("coordinator → shard: another shard is about to be recovered")
    RECOVERY_NOTE(Part.AGREEMENT, RELIABLY, Message.NoteRecovery.class),
    @Definition("shard → coordinator: acknowledges the notice of a recovery")
    RECOVERY_NOTED(Part.AGREEMENT, RELIABLY, Message.RecoveryNoted.class),
    @Definition("scheduler → shard: start a job")
    JOB_START(Part.JOBS, RELIABLY, JobMessage.Start.class),
    @Definition("scheduler → shard: stop a job that another shard runs")
    JOB_STOP(Part.JOBS, RELIABLY, JobMessage.Stop.class),
    @Definition("shard → scheduler: the shard has restarted and asks for its jobs")
    JOB_QUESTION(Part.JOBS, RELIABLY, JobMessage.Ask.class),
    @Definition("shard → its neighbours: the shard has finished this slice and all earlier slices")
    SLICE_DONE(Part.LOCKSTEP, ONCE, Message.SliceDone.class),
    @Definition("peer → peer: the sender is alive")
    PEER_HEARTBEAT(Part.PEERS, ONCE, PeerMessage.PeerHeartbeat.class),
    @Definition("peer → peer: a check that the receiver is alive")
    PEER_PROBE(Part.PEERS, ONCE, PeerMessage.PeerProbe.class),
    @Definition("peer → the next peer: the sender's view of the membership")
    PEER_GOSSIP(Part.PEERS, ONCE, PeerMessage.PeerGossip.class),
    @Definition("peer → peer: a third peer has cheated")
    PEER_STRIKE(Part.PEERS, ONCE, PeerMessage.PeerStrike.class),
    @Definition("peer → peer: the sender has added an operation to the log")
    PEER_OPERATION(Part.LOGS, ONCE, PeerMessage.PeerOperation.class),
    @Definition("peer → peer: a summary of the sender's log, and its view of the membership")
    PEER_SUMMARY(Part.LOGS, ONCE, PeerMessage.PeerSummary.class),
    @Definition("peer → peer: a request for the entries missing from the sender's log")
    PEER_LOG_REQUEST(Part.LOGS, ONCE, PeerMessage.PeerLogRequest.class),
    @Definition("peer → peer: the missing log entries")
    PEER_LOG(Part.LOGS, ONCE, PeerMessage.PeerLog.class),
    @Definition("member → member: the units that run on the sender's node")
    REGISTRATION(Part.VIEWS, ONCE, LeadershipMessage.Registration.class),
    @Definition("leader → member: the units that run on each node")
    TOPOLOGY_UPDATE(Part.VIEWS, ONCE, LeadershipMessage.TopologyUpdate.class),
    @Definition("member → committee: a proposal to vote on")
    PROPOSAL(Part.VIEWS, ONCE, LeadershipMessage.Proposal.class),
    @Definition("committee → member: yes or no")
    BALLOT(Part.VIEWS, ONCE, LeadershipMessage.Ballot.class),
    @Definition(
            "client → shard: a new version of a key; not retransmitted once the client has given"
                    + " up")
    KEY_WRITE(Part.REPLICAS, RELIABLY),
    @Definition(
            "client → shard: a request to read a key; not retransmitted once the client has given"
                    + " up")
    KEY_READ(Part.REPLICAS, RELIABLY),
    @Definition("shard → client: the shard's current version of the key")
    KEY_ANSWER(Part.REPLICAS, RELIABLY, ReplicaMessage.Answer.class),
    @Definition("shard → shard: the versions of the keys that both shards replicate")
    KEY_COMPARISON(Part.REPLICAS, RELIABLY, ReplicaMessage.Comparison.class),
    @Definition("program → program: a TCP segment; the connection handles retransmission")
    TCP(Part.PROGRAMS, RELIABLY, SocketMessage.Segment.class),
    @Definition("program → program: a UDP datagram")
    UDP(Part.PROGRAMS, ONCE, SocketMessage.Datagram.class, SocketMessage.PortUnreachable.class),
    @Definition("watcher → shard: a check that the shard is alive; also counts as a `heartbeat`")
    PROBE(ONCE),
    @Definition("shard → watcher: the response to a probe; also counts as a `heartbeat`")
    PROBE_ANSWER(ONCE);

    /// Every kind; probes and their answers are heartbeats as well.
    public static final Set<MessageKind> ALL =
            Collections.unmodifiableSet(EnumSet.range(HEARTBEAT, UDP));

    /// What sends messages that not every system exchanges.
    public enum Part {
        ANY,
        CLIENTS,
        VIEWS,
        LEADERSHIP,
        AGREEMENT,
        JOBS,
        LOCKSTEP,
        MEMBERS,
        PEERS,
        LOGS,
        REPLICAS,
        PROGRAMS,
        MIGRATION
    }

    /// Whether a lost message is sent again.
    enum Sending {
        /// It is not: who sends it does so again and again anyway.
        ONCE,
        /// It is, until it arrives, as over a TCP connection.
        RELIABLY
    }

    private static final ClassValue<MessageKind> KINDS =
            new ClassValue<>() {
                @Override
                protected MessageKind computeValue(Class<?> message) {
                    return Arrays.stream(values())
                            .filter(kind -> kind.messages.contains(message))
                            .findFirst()
                            .orElseThrow(
                                    () -> new IllegalArgumentException(message + " has no kind"));
                }
            };

    private final Part part;
    private final Sending sending;
    private final Set<Class<?>> messages;

    MessageKind(Class<?>... messages) {
        this(Part.ANY, Sending.RELIABLY, messages);
    }

    MessageKind(Sending sending, Class<?>... messages) {
        this(Part.ANY, sending, messages);
    }

    MessageKind(Part part, Sending sending, Class<?>... messages) {
        this.part = part;
        this.sending = sending;
        this.messages = Set.of(messages);
    }

    /// The kind of the messages of a class.
    static MessageKind of(Class<? extends Message> message) {
        return KINDS.get(message);
    }

    @Override
    public boolean includes(Message message) {
        return switch (this) {
            case PROBE ->
                    message instanceof DetectorMessage.Question
                            || message instanceof DetectorMessage.Favour;
            case PROBE_ANSWER ->
                    message instanceof Message.NumberedHeartbeat
                            || message instanceof DetectorMessage.Relayed;
            default -> message.kind() == this;
        };
    }

    /// Whether a lost message of this kind is sent again until it arrives, as over a TCP
    /// connection. A heartbeat is a datagram: the next one is as good.
    public boolean isReliable() {
        return sending == Sending.RELIABLY;
    }

    /// Who exchanges it.
    public Part part() {
        return part;
    }
}

package io.faultline.model.network;

import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.Finding;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// What actors tell each other. Immutable. A part of the protocol declares its messages in a file
/// of its own.
public interface Message {

    /// The partition that the message is about.
    PartitionId partition();

    /// The kind that names its class, unless it says so itself.
    default MessageKind kind() {
        return MessageKind.of(getClass());
    }

    /// Whether it is sent again when it is lost, until it arrives.
    default boolean isReliable() {
        return kind().isReliable();
    }

    /// `partition` is alive.
    record Heartbeat(PartitionId partition) implements Message {}

    /// `partition` is alive, and says when it was to say so.
    ///
    /// @param number of the period at whose beginning that was
    /// @param due when that was, in nanoseconds by the clock of its node
    record NumberedHeartbeat(PartitionId partition, long number, long due) implements Message {}

    /// `partition` has reached the barrier.
    ///
    /// @param incarnation of its node, so that an arrival from before a crash is told apart
    /// @param number counts its arrivals since then, so that one that comes twice is told apart
    record BarrierArrive(PartitionId partition, int incarnation, int number) implements Message {}

    /// `partition` may go on: the round is over, complete or broken.
    ///
    /// @param number counts the releases of the barrier, so that one that was overtaken by a later
    ///   one, or comes twice, is told apart
    record BarrierRelease(PartitionId partition, long number) implements Message {}

    /// `partition` has started again, has forgotten everything, and asks how things stand.
    ///
    /// @param incarnation of its node, so that a question that comes twice is told apart
    record Join(PartitionId partition, int incarnation) implements Message {}

    /// `partition` is to note that another one is recovered from now on.
    ///
    /// @param number counts what was decided in a term, as in [Assign]
    record NoteRecovery(PartitionId partition, long number) implements Message {}

    /// `partition` has noted it.
    record RecoveryNoted(PartitionId partition, long number) implements Message {}

    /// `partition` is recovered: can it own anything?
    ///
    /// @param number counts how often it was asked
    record Ping(PartitionId partition, int number) implements Message {}

    /// The node of `partition` is up, or can be started.
    ///
    /// @param number of the question
    record Pong(PartitionId partition, int number) implements Message {}

    /// `partition` has done what it had to do, and its node stops.
    ///
    /// @param incarnation of its node, so that a farewell that comes late is told apart
    record Goodbye(PartitionId partition, int incarnation) implements Message {}

    /// The process of `partition` is gone, and its machine has closed the connections.
    ///
    /// @param incarnation of its node, so that this is told apart if it comes late
    record Closed(PartitionId partition, int incarnation) implements Message {}

    /// `partition` gives no answer to a question: its machine says that nothing runs there, or the
    /// watcher that has asked for another one has waited for long enough.
    ///
    /// @param number of the question
    record Refused(PartitionId partition, long number) implements Message {}

    /// Another watcher is to ask whether `partition` is alive, and to say what came of it.
    ///
    /// @param number of the question
    /// @param asked when, in nanoseconds by the clock of the one who wants to know
    record SecondOpinion(PartitionId partition, Endpoint asker, long number, long asked)
            implements Message {}

    /// Whom `partition` accuses at present, said in passing with a question or an answer.
    record Accused(PartitionId partition, List<PartitionId> accused) implements Message {}

    /// Most have accused `partition`, as one of them has found who tells all others.
    record Agreed(PartitionId partition) implements Message {}

    /// `partition` is to refuse operations and to answer when none is in flight.
    ///
    /// @param pause counts the pauses of a term; those of a later term have higher numbers
    record Pause(PartitionId partition, long pause) implements Message {}

    /// `partition` is paused and has no operation in flight.
    record Quiesced(PartitionId partition, long pause) implements Message {}

    /// `partition` may accept operations again.
    record Resume(PartitionId partition, long pause) implements Message {}

    /// `partition` is to join again, since something on which it depends came back, and to answer.
    ///
    /// @param request counts how often it was asked
    record Rejoin(PartitionId partition, int request) implements Message {}

    /// `partition` has joined again.
    record Rejoined(PartitionId partition, int request) implements Message {}

    /// `partition` owns this many entities from now on.
    ///
    /// @param missing how many of them are out of service
    /// @param version counts what was decided in a term, so that a message that was overtaken by a
    ///   later one is told apart; what is decided in a later term has a higher number
    record Assign(PartitionId partition, int entities, int missing, long version)
            implements Message {

        /// All of them are in service.
        public Assign(PartitionId partition, int entities, long version) {
            this(partition, entities, 0, version);
        }
    }

    /// `partition` is to send entities to another.
    ///
    /// @param order counts the orders of the coordinator
    /// @param bucket the number of the bucket that they are, where there are buckets
    record TransferOrder(
            PartitionId partition, PartitionId to, int entities, long order, OptionalInt bucket)
            implements Message {}

    /// A batch of entities for `partition`.
    ///
    /// @param batch counts the batches of the order
    /// @param copy what they are a part of, where there are buckets
    record Transfer(PartitionId partition, int entities, long order, int batch, Optional<Copy> copy)
            implements Message {}

    /// `partition` has taken a batch of entities in.
    ///
    /// @param batch the batch of the order, so that one that comes twice is told apart
    record Transferred(PartitionId partition, int entities, long order, int batch)
            implements Message {}

    /// A copy of a bucket that is on its way.
    ///
    /// @param at when it was made, in nanoseconds of virtual time
    record Copy(Bucket bucket, long at) {}

    /// These are the buckets that concern `partition`, and no others.
    ///
    /// @param version counts what was decided in a term, as in [Assign]
    record AssignBuckets(PartitionId partition, List<Bucket> buckets, long version)
            implements Message {}

    /// `partition` is to serve no buckets, not even its own, until it is told which those are.
    ///
    /// @param version counts what was decided in a term, as in [Assign]
    record StepDown(PartitionId partition, long version) implements Message {}

    /// `partition` is to say which buckets it stores.
    record AskForBuckets(PartitionId partition) implements Message {}

    /// `partition` stores these buckets.
    ///
    /// @param buckets each as it was last decided about, as far as the partition was told
    /// @param version of the last [AssignBuckets] that has reached it
    record StoredBuckets(PartitionId partition, List<Bucket> buckets, long version)
            implements Message {}

    /// `partition` owns a bucket from now on, and has all that its former owner had.
    record HandOver(PartitionId partition, Bucket bucket) implements Message {}

    /// What was written to the buckets of an owner, for the replicas that `partition` has of them.
    ///
    /// @param until when it was written at the latest, in nanoseconds of virtual time
    record Writes(PartitionId partition, PartitionId owner, long until) implements Message {}

    /// What `watcher` finds of `partition`, to whose heartbeats it listens.
    ///
    /// @param strike the last time that the watcher was told to measure silence afresh, as
    ///   [MeasureAfresh] numbered it
    /// @param number counts what the watcher has said
    record Testimony(
            PartitionId partition, PartitionId watcher, Finding finding, int strike, int number)
            implements Message {}

    /// A testimony that counts for a while only.
    ///
    /// @param cast when the watcher said so, in nanoseconds by the clock of its node
    record Vote(Testimony testimony, long cast) implements Message {
        @Override
        public PartitionId partition() {
            return testimony.partition();
        }
    }

    /// `partition` has started again, and has forgotten what it found of those that it watches.
    ///
    /// @param incarnation of its node, so that this is told apart if it comes twice
    record Watching(PartitionId partition, int incarnation) implements Message {}

    /// `watcher` is to say at its next check what it finds of `partition`.
    record Doubt(PartitionId partition, PartitionId watcher) implements Message {}

    /// `watcher` is to measure the silence of `partition` from now on; what it has said of it is
    /// void.
    ///
    /// @param strike counts how often this was said of the two, so that a message that was
    ///   overtaken by a later one is told apart
    record MeasureAfresh(PartitionId partition, PartitionId watcher, int strike)
            implements Message {}

    /// `partition` asks a neighbour to synchronise ghosts.
    record GhostSync(PartitionId partition, long round) implements Message {}

    /// `partition` answers.
    record GhostAck(PartitionId partition, long round) implements Message {}

    /// `partition` has not answered a neighbour in time.
    ///
    /// @param by the neighbour
    /// @param incarnation of the neighbour's node
    /// @param number counts what the neighbour has said since then, so that what comes twice is
    ///   told apart
    record SyncFailed(PartitionId partition, PartitionId by, int incarnation, int number)
            implements Message {}

    /// `partition` has answered a neighbour again.
    ///
    /// @param by the neighbour
    /// @param incarnation of the neighbour's node
    /// @param number as in [SyncFailed]
    record SyncSucceeded(PartitionId partition, PartitionId by, int incarnation, int number)
            implements Message {}

    /// `partition` is asked how many entities it owns.
    ///
    /// @param round counts the rounds of the balancer
    record LoadRequest(PartitionId partition, long round) implements Message {}

    /// `partition` owns so many entities.
    ///
    /// @param paused whether its operations are paused
    record LoadReply(PartitionId partition, int entities, boolean paused, long round)
            implements Message {}

    /// `partition` should give entities to another.
    record Move(PartitionId partition, PartitionId to, int entities, long round)
            implements Message {}

    /// `partition` has given so many entities away; none if that was refused.
    record Moved(PartitionId partition, int entities, long round) implements Message {}

    /// The member on the node of `partition` is alive, as it tells the other members.
    record SignOfLife(PartitionId partition) implements Message {}

    /// The member on the node of `partition` is alive, and wants its lease renewed.
    ///
    /// @param number counts its renewals, so that their answers are told apart
    record Renewal(PartitionId partition, long number) implements Message {}

    /// The lease of the member on the node of `partition` is renewed.
    ///
    /// @param number that of the renewal
    record Renewed(PartitionId partition, long number) implements Message {}

    /// What a controller takes `partition` to be.
    ///
    /// @param number counts what it has thought of the partition, so that what was overtaken by
    ///   something newer, or is said again by others, is told apart
    record Standing(PartitionId partition, PartitionStatus status, long number)
            implements Message {}

    /// `partition` contradicts: it has not failed. It is as good as a heartbeat, and does not get
    /// lost.
    record Refutation(PartitionId partition) implements Message {}

    /// `partition` comes as a new one, and whatever it owned is for others to take over.
    ///
    /// @param incarnation of its node
    /// @param number counts how often it has said so since then, so that this is told apart if it
    ///   comes twice
    record Anew(PartitionId partition, int incarnation, int number) implements Message {}

    /// `partition` has done a slice of its work, and all before it.
    record SliceDone(PartitionId partition, long slice) implements Message {}

    /// A message of your own, from one actor of yours to another: the door for kinds that are not
    /// part of this program. A kind is a record.
    interface OwnMessage extends Message {

        /// The partition that the message is about; of messages that arrive at one instant, those
        /// about none come when those about the first one do.
        @Override
        default PartitionId partition() {
            return new PartitionId(0);
        }

        @Override
        default MessageKind kind() {
            return MessageKind.OWN;
        }

        /// What faults tell it by from other messages of your own: `messages: [own.Vote]`.
        default String messageName() {
            return getClass().getSimpleName();
        }
    }
}

package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Supervisor;
import io.faultline.model.network.Message;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tracks for the coordinator whether the nodes of recovering shards are reachable. It pings a node
/// when the shard's recovery begins, and again when the last ping is old.
///
/// A response is overdue once a lost ping would have been retransmitted and answered.
final class ReachabilityTracker {

    private final RecoverySettings settings;
    private final CoordinatorContext context;
    private final int[] asked;
    private final int[] answered;
    private final long[] since;
    private final long[] roundTrips;
    private final BitSet reached = new BitSet();
    private final Map<PartitionId, Runnable> waiting = new HashMap<>(); // never iterated

    private List<Supervisor> supervisors = List.of();

    ReachabilityTracker(RecoverySettings settings, int partitions, CoordinatorContext context) {
        this.settings = settings;
        this.context = context;
        this.asked = new int[partitions];
        this.answered = new int[partitions];
        this.since = new long[partitions];
        this.roundTrips = new long[partitions];
    }

    /// Sets the supervisors that respond for the shards' nodes, in rank order.
    void meet(List<Supervisor> supervisors) {
        this.supervisors = supervisors;
    }

    /// Pings a shard's node at the start of its recovery.
    void begin(PartitionId partition) {
        reached.clear(partition.rank());
        roundTrips[partition.rank()] = 0;
        put(partition);
    }

    /// Pings a node again, unless the last ping is recent or still outstanding.
    void renew(PartitionId partition) {
        if (!isOpen(partition) && age(partition) >= patience(partition)) {
            put(partition);
        }
    }

    private void put(PartitionId partition) {
        since[partition.rank()] = Kronos.currentTime();
        context.send(
                supervisors.get(partition.rank()).place(),
                new Message.Ping(partition, ++asked[partition.rank()]));
    }

    /// The nanoseconds after which a response is overdue.
    long patience(PartitionId partition) {
        return context.host().network().retransmit() + roundTrips[partition.rank()];
    }

    /// The nanoseconds left until the response timeout expires.
    long timeLeft(PartitionId partition) {
        return Math.max(0, settings.answerTimeout().toNanos() - age(partition));
    }

    private long age(PartitionId partition) {
        return Kronos.currentTime() - since[partition.rank()];
    }

    private boolean isOpen(PartitionId partition) {
        return answered[partition.rank()] < asked[partition.rank()];
    }

    /// Whether a node's response is overdue.
    boolean isOverdue(PartitionId partition) {
        return isOpen(partition) && age(partition) >= patience(partition);
    }

    /// Whether the node has responded in this attempt, and no response is overdue.
    boolean isInTouch(PartitionId partition) {
        return reached.get(partition.rank()) && !isOverdue(partition);
    }

    /// Sets the call to make when a node responds, replacing any earlier one.
    ///
    /// @param call code that calls exactly one event method
    void onceHeard(PartitionId partition, Runnable call) {
        waiting.put(partition, call);
    }

    /// Removes the call that waits for a node's response.
    void stopWaiting(PartitionId partition) {
        waiting.remove(partition);
    }

    /// Marks a shard's node as unreachable, and pings it again.
    void lost(PartitionId partition) {
        reached.clear(partition.rank());
        if (!isOpen(partition)) {
            put(partition);
        }
    }

    /// Stops expecting responses from a node that is permanently gone.
    void expectNothing(PartitionId partition) {
        answered[partition.rank()] = asked[partition.rank()];
    }

    /// Handles the response to a ping, ignoring duplicates.
    void answered(PartitionId partition, int number) {
        if (number > answered[partition.rank()]) {
            heardFrom(partition);
        }
    }

    /// Marks a shard's node as reachable. Any message from it counts as a response.
    void heardFrom(PartitionId partition) {
        int rank = partition.rank();
        if (isOpen(partition)) {
            roundTrips[rank] = age(partition);
        }
        answered[rank] = asked[rank];
        reached.set(rank);
        var call = waiting.remove(partition);
        if (call != null) {
            Kronos.after(0, Turn.DELIVERY.of(partition), call);
        }
    }

    /// Resends outstanding pings after a restart of the coordinator, which may have lost responses.
    void restarted() {
        for (int rank = 0; rank < asked.length; rank++) {
            var partition = new PartitionId(rank);
            if (isOpen(partition)) {
                put(partition);
            }
        }
    }
}

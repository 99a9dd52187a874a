package io.faultline.model.recovery;

import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.Message;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The coordinator's tracker of bucket transfers in progress. It orders owners to send copies,
/// counts the batches that arrive, and cancels or reorders transfers after failures.
final class BucketCopies {

    private final CoordinatorContext context;
    private final IntFunction<Bucket> currentAssignment;
    private final SequencedMap<Long, Copy> pendingCopies = new LinkedHashMap<>();
    private final Map<Integer, SequencedSet<Copy>> transfersByBucket =
            new HashMap<>(); // never iterated
    private final Map<PartitionId, SequencedSet<Copy>> transfersByReceiver =
            new HashMap<>(); // nor is this
    private final LongSupplier orderNumbers;
    private List<Mover> movers = List.of();

    /// A transfer in progress.
    static final class Copy {
        final int bucket;
        final PartitionId to;
        final Optional<BucketPlan> plan;
        private final Set<Integer> receivedBatches = new HashSet<>(); // never iterated
        private int missingEntities;

        /// @param plan the change of ownership that needs the copy; empty for a new replica
        Copy(int bucket, PartitionId to, Optional<BucketPlan> plan) {
            this.bucket = bucket;
            this.to = to;
            this.plan = plan;
        }
    }

    /// @param currentAssignment the current assignment of a bucket
    /// @param orderNumbers the source of sequence numbers for the coordinator's bucket messages
    BucketCopies(
            CoordinatorContext context,
            IntFunction<Bucket> currentAssignment,
            LongSupplier orderNumbers) {
        this.context = context;
        this.currentAssignment = currentAssignment;
        this.orderNumbers = orderNumbers;
    }

    /// Sets the actors that transfer data, in rank order.
    void setMovers(List<Mover> movers) {
        this.movers = movers;
    }

    /// Orders the owner of a bucket to send a copy.
    void requestCopy(Copy copy) {
        var bucket = currentAssignment.apply(copy.bucket);
        copy.receivedBatches.clear();
        copy.missingEntities = bucket.entities();
        long order = orderNumbers.getAsLong();
        pendingCopies.put(order, copy);
        transfersByBucket.computeIfAbsent(copy.bucket, _ -> new LinkedHashSet<>()).add(copy);
        transfersByReceiver.computeIfAbsent(copy.to, _ -> new LinkedHashSet<>()).add(copy);
        context.send(
                movers.get(bucket.owner().rank()),
                new Message.TransferOrder(
                        bucket.owner(),
                        copy.to,
                        bucket.entities(),
                        order,
                        OptionalInt.of(copy.bucket)));
    }

    /// Records the arrival of a batch, ignoring duplicates.
    ///
    /// @return the copy, if this batch completes it
    Optional<Copy> recordBatch(Message.Transferred batch) {
        var copy = pendingCopies.get(batch.order());
        if (copy == null || !copy.receivedBatches.add(batch.batch())) {
            return Optional.empty();
        }
        copy.missingEntities -= batch.entities();
        if (copy.missingEntities > 0) {
            return Optional.empty();
        }
        pendingCopies.remove(batch.order());
        removeTransfer(copy);
        return Optional.of(copy);
    }

    /// Matches the transfers that a shard sends or receives.
    Predicate<Copy> involving(PartitionId partition) {
        return copy ->
                copy.to.equals(partition)
                        || currentAssignment.apply(copy.bucket).owner().equals(partition);
    }

    /// Restarts the matching transfers, whose data was lost.
    void restart(Predicate<Copy> which) {
        cancel(which).forEach(this::requestCopy);
    }

    /// Cancels the matching transfers, and returns them.
    List<Copy> cancel(Predicate<Copy> which) {
        var cancelled = pendingCopies.values().stream().filter(which).toList();
        pendingCopies.values().removeIf(which);
        cancelled.forEach(this::removeTransfer);
        return cancelled;
    }

    private void removeTransfer(Copy copy) {
        transfersByBucket.get(copy.bucket).remove(copy);
        transfersByReceiver.get(copy.to).remove(copy);
    }

    /// The transfers that create replicas.
    Stream<Copy> replicaTransfers() {
        return pendingCopies.values().stream().filter(copy -> copy.plan.isEmpty());
    }

    /// Whether a bucket has a transfer in progress.
    boolean isInTransfer(int bucket) {
        return !receiversOf(bucket).isEmpty();
    }

    /// The shards to which a bucket is being transferred.
    List<PartitionId> receiversOf(int bucket) {
        return transfersByBucket.getOrDefault(bucket, new LinkedHashSet<>()).stream()
                .map(copy -> copy.to)
                .toList();
    }

    /// The buckets that are being transferred to a shard.
    Stream<Bucket> bucketsInTransferTo(PartitionId partition) {
        return transfersByReceiver.getOrDefault(partition, new LinkedHashSet<>()).stream()
                .map(copy -> currentAssignment.apply(copy.bucket));
    }
}

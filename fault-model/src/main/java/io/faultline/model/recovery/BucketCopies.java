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
    private final IntFunction<Bucket> known;
    private final SequencedMap<Long, Copy> open = new LinkedHashMap<>();
    private final Map<Integer, SequencedSet<Copy>> byBucket = new HashMap<>(); // never iterated
    private final Map<PartitionId, SequencedSet<Copy>> byReceiver = new HashMap<>(); // nor is this
    private final LongSupplier numbers;
    private List<Mover> movers = List.of();

    /// A transfer in progress.
    static final class Copy {
        final int bucket;
        final PartitionId to;
        final Optional<BucketPlan> plan;
        private final Set<Integer> batches = new HashSet<>(); // never iterated
        private int missing;

        /// @param plan the change of ownership that needs the copy; empty for a new replica
        Copy(int bucket, PartitionId to, Optional<BucketPlan> plan) {
            this.bucket = bucket;
            this.to = to;
            this.plan = plan;
        }
    }

    /// @param known the current assignment of a bucket
    /// @param numbers the source of sequence numbers for the coordinator's bucket messages
    BucketCopies(CoordinatorContext context, IntFunction<Bucket> known, LongSupplier numbers) {
        this.context = context;
        this.known = known;
        this.numbers = numbers;
    }

    /// Sets the actors that transfer data, in rank order.
    void meet(List<Mover> movers) {
        this.movers = movers;
    }

    /// Orders the owner of a bucket to send a copy.
    void order(Copy copy) {
        var bucket = known.apply(copy.bucket);
        copy.batches.clear();
        copy.missing = bucket.entities();
        long order = numbers.getAsLong();
        open.put(order, copy);
        byBucket.computeIfAbsent(copy.bucket, _ -> new LinkedHashSet<>()).add(copy);
        byReceiver.computeIfAbsent(copy.to, _ -> new LinkedHashSet<>()).add(copy);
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
    Optional<Copy> arrived(Message.Transferred batch) {
        var copy = open.get(batch.order());
        if (copy == null || !copy.batches.add(batch.batch())) {
            return Optional.empty();
        }
        copy.missing -= batch.entities();
        if (copy.missing > 0) {
            return Optional.empty();
        }
        open.remove(batch.order());
        forget(copy);
        return Optional.of(copy);
    }

    /// Matches the transfers that a shard sends or receives.
    Predicate<Copy> of(PartitionId partition) {
        return copy ->
                copy.to.equals(partition) || known.apply(copy.bucket).owner().equals(partition);
    }

    /// Restarts the matching transfers, whose data was lost.
    void renew(Predicate<Copy> which) {
        cancel(which).forEach(this::order);
    }

    /// Cancels the matching transfers, and returns them.
    List<Copy> cancel(Predicate<Copy> which) {
        var cancelled = open.values().stream().filter(which).toList();
        open.values().removeIf(which);
        cancelled.forEach(this::forget);
        return cancelled;
    }

    private void forget(Copy copy) {
        byBucket.get(copy.bucket).remove(copy);
        byReceiver.get(copy.to).remove(copy);
    }

    /// The transfers that create replicas.
    Stream<Copy> replicas() {
        return open.values().stream().filter(copy -> copy.plan.isEmpty());
    }

    /// Whether a bucket has a transfer in progress.
    boolean areUnderWay(int bucket) {
        return !receivers(bucket).isEmpty();
    }

    /// The shards to which a bucket is being transferred.
    List<PartitionId> receivers(int bucket) {
        return byBucket.getOrDefault(bucket, new LinkedHashSet<>()).stream()
                .map(copy -> copy.to)
                .toList();
    }

    /// The buckets that are being transferred to a shard.
    Stream<Bucket> to(PartitionId partition) {
        return byReceiver.getOrDefault(partition, new LinkedHashSet<>()).stream()
                .map(copy -> known.apply(copy.bucket));
    }
}

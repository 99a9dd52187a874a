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

/// The copies of buckets that owners send on behalf of a controller.
final class BucketCopies {

    private final ActorContext context;
    private final IntFunction<Bucket> known;
    private final SequencedMap<Long, Copy> open = new LinkedHashMap<>();
    private final Map<Integer, SequencedSet<Copy>> byBucket = new HashMap<>(); // never iterated
    private final Map<PartitionId, SequencedSet<Copy>> byReceiver = new HashMap<>(); // nor is this
    private final LongSupplier numbers;
    private List<Mover> movers = List.of();

    /// A copy on its way.
    static final class Copy {
        final int bucket;
        final PartitionId to;
        final Optional<BucketPlan> plan;
        private final Set<Integer> batches = new HashSet<>(); // never iterated
        private int missing;

        /// @param plan what it is sent for; nothing if it is to be a replica
        Copy(int bucket, PartitionId to, Optional<BucketPlan> plan) {
            this.bucket = bucket;
            this.to = to;
            this.plan = plan;
        }
    }

    /// @param known what was last decided about a bucket
    /// @param numbers numbers whatever the controller says about buckets
    BucketCopies(ActorContext context, IntFunction<Bucket> known, LongSupplier numbers) {
        this.context = context;
        this.known = known;
        this.numbers = numbers;
    }

    /// Introduces those who move entities, in order of rank.
    void meet(List<Mover> movers) {
        this.movers = movers;
    }

    /// Has the owner of a bucket send a copy.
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

    /// A batch has arrived. If it comes again it counts no more.
    ///
    /// @return the copy, if that was the last batch of it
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

    /// The copies that a partition sends or gets.
    Predicate<Copy> of(PartitionId partition) {
        return copy ->
                copy.to.equals(partition) || known.apply(copy.bucket).owner().equals(partition);
    }

    /// Has copies sent anew, since what was sent is lost.
    void renew(Predicate<Copy> which) {
        cancel(which).forEach(this::order);
    }

    /// Waits for some copies no longer.
    ///
    /// @return those that were on their way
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

    /// The copies on their way that are to be replicas.
    Stream<Copy> replicas() {
        return open.values().stream().filter(copy -> copy.plan.isEmpty());
    }

    /// Whether a copy of a bucket is on its way.
    boolean areUnderWay(int bucket) {
        return !receivers(bucket).isEmpty();
    }

    /// The partitions to which copies of a bucket are on their way.
    List<PartitionId> receivers(int bucket) {
        return byBucket.getOrDefault(bucket, new LinkedHashSet<>()).stream()
                .map(copy -> copy.to)
                .toList();
    }

    /// The buckets of which copies are on their way to a partition.
    Stream<Bucket> to(PartitionId partition) {
        return byReceiver.getOrDefault(partition, new LinkedHashSet<>()).stream()
                .map(copy -> known.apply(copy.bucket));
    }
}

package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.bucket.BucketMap;
import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.Keeper;
import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Topology;
import io.faultline.model.network.Message;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.TransferCompleted;
import io.faultline.model.recovery.BucketCopies.Copy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The coordinator's strategy for reassigning data that is organised in buckets with owners and
/// replicas ([BucketMap]).
///
/// When a shard fails, replicas of its buckets are promoted, which transfers no data. A bucket
/// without a healthy replica is unavailable until a replica or its owner returns. A recovered shard
/// receives copies of its fair portion of buckets, and owns them once the former owners hand them
/// over.
final class BucketRedistribution implements Redistribution {

    private final TransferSettings costs;
    private final boolean hasSpread;
    private final Predicate<PartitionId> healthy;
    private final Survivors survivors;
    private final CoordinatorContext context;
    private final BucketMap map;
    private final BucketCopies copies;
    private final ReplicaRebuilder replicas;
    private final boolean isFirstTerm;
    private final FailoverTracker failovers;

    private final SequencedMap<PartitionId, BucketPlan> recoveries = new LinkedHashMap<>();
    private final List<BucketPlan> balancingPlans = new ArrayList<>();
    private final SortedSet<Integer> orphans = new TreeSet<>();
    private final SortedSet<PartitionId> shardsToNotify = new TreeSet<>();
    private final Map<PartitionId, Long> sentVersions = new HashMap<>(); // never iterated
    // What a new leader has yet to learn: the shards that have not reported, and the buckets that
    // no shard has mentioned. It sends the former no assignments, and does not reassign the latter.
    private final Set<PartitionId> unreportedShards = new HashSet<>(); // never iterated
    private final BitSet unknownBuckets = new BitSet();
    private final Set<PartitionId> takenOver = new HashSet<>(); // never iterated
    private List<Keeper> keepers = List.of();
    private long version;

    /// @param healthy whether the coordinator considers a shard healthy
    /// @param earlier an upper bound on the decision numbers of earlier terms
    BucketRedistribution(
            RecoverySettings settings,
            Topology topology,
            Predicate<PartitionId> healthy,
            CoordinatorContext context,
            long earlier) {
        int total = topology.partitions();
        this.costs = settings.transfer().orElse(TransferSettings.NOTHING);
        this.hasSpread = settings.spread().isPresent();
        this.failovers = new FailoverTracker(settings);
        this.healthy =
                failovers.isTakeoverPermanent()
                        ? healthy.and(partition -> !failovers.isReplacedWithoutFencing(partition))
                        : healthy;
        this.survivors = new Survivors(total, this.healthy);
        this.context = context;
        this.map = new BucketMap(topology, settings.spread(), earlier);
        this.copies = new BucketCopies(context, map::get, () -> ++version);
        this.replicas =
                new ReplicaRebuilder(
                        map,
                        copies,
                        this.healthy,
                        topology.buckets().orElseThrow().rebuildAfter(),
                        total,
                        context);
        this.isFirstTerm = earlier == 0;
        this.version = earlier;
        if (!isFirstTerm) {
            unreportedShards.addAll(topology.partitionIds());
            unknownBuckets.set(0, topology.buckets().orElseThrow().count());
        }
    }

    @Override
    public Optional<TransferSettings> costs() {
        return Optional.of(costs);
    }

    /// Decisions are replicated, so a successor knows all of them. The shards' reports are not
    /// enough: a shard that was paused or cut off reports a decision that has since been replaced.
    @Override
    public void inherit(Redistribution before) {
        if (before instanceof BucketRedistribution buckets) {
            map.adoptAll(buckets.map);
            replicas.inherit(buckets.replicas);
        }
    }

    /// In a later term, also asks the shards which buckets they store.
    @Override
    public void meet(List<Partition> partitions, List<Mover> movers) {
        keepers = partitions.stream().flatMap(each -> each.keeper().stream()).toList();
        copies.setMovers(movers);
        if (!isFirstTerm) {
            partitions.forEach(partition -> requestBuckets(partition.id()));
        }
    }

    private void requestBuckets(PartitionId partition) {
        context.send(keepers.get(partition.rank()), new Message.AskForBuckets(partition));
    }

    // The phases of a recovery.

    @Override
    public void phaseBegun(PartitionId recovered, RecoveryPhase phase, boolean isUp) {
        if (phase == RecoveryPhase.REBALANCING) {
            var plan = new BucketPlan(recovered, Optional.empty());
            recoveries.put(recovered, plan);
            if (isUp || failovers.completesWithoutFailedShard()) {
                begin(plan);
            }
        }
    }

    @Override
    public boolean isComplete(PartitionId recovered, Runnable whenComplete) {
        var plan = recoveries.get(recovered);
        if (plan == null || plan.isComplete) {
            return true;
        }
        plan.whenComplete = Optional.of(whenComplete);
        return false;
    }

    @Override
    public void phaseDone(PartitionId recovered, RecoveryPhase phase) {
        if (phase == RecoveryPhase.REDISTRIBUTING) {
            takenOver.add(recovered);
            takeOver(map.ownedBy(recovered));
        } else if (phase == RecoveryPhase.REBALANCING) {
            handOver(recoveries.remove(recovered));
        }
        sendAssignments();
    }

    @Override
    public void attemptOver(PartitionId recovered) {
        var plan = recoveries.remove(recovered);
        if (plan != null) {
            copies.cancel(copy -> copy.plan.filter(plan::equals).isPresent());
        }
    }

    private void begin(BucketPlan plan) {
        if (failovers.isTakeoverPermanent()) {
            begin(plan, List.of());
            return;
        }
        var group =
                hasSpread
                        ? map.successorsOf(plan.to).stream().filter(healthy).toList()
                        : survivors.without(plan.to, OptionalInt.empty());
        begin(plan, map.chooseBucketsToRebalance(plan.to, group, this::isMovable));
    }

    private void begin(BucketPlan plan, List<Bucket> buckets) {
        plan.hasBegun = true;
        for (var bucket : buckets) {
            plan.buckets.add(bucket.id());
            if (!bucket.replicas().contains(plan.to)) {
                plan.missingBuckets.add(bucket.id());
                copies.requestCopy(new Copy(bucket.id(), plan.to, Optional.of(plan)));
            }
        }
        completeIfNothingIsMissing(plan);
    }

    /// Whether a bucket can be moved: it is known, intact and not part of another move.
    private boolean isMovable(Bucket bucket) {
        return bucket.from().isEmpty()
                && !unknownBuckets.get(bucket.id())
                && !map.hasOwnerLostData(bucket.id())
                && allPlans().noneMatch(plan -> plan.buckets.contains(bucket.id()));
    }

    private Stream<BucketPlan> allPlans() {
        return Stream.concat(recoveries.values().stream(), balancingPlans.stream());
    }

    private void completeIfNothingIsMissing(BucketPlan plan) {
        if (plan.isComplete || !plan.hasBegun || !plan.missingBuckets.isEmpty()) {
            return;
        }
        plan.isComplete = true;
        int entities = plan.buckets.stream().mapToInt(id -> map.get(id).entities()).sum();
        if (plan.balancingCallback.isPresent()) {
            balancingPlans.remove(plan);
            handOver(plan);
            plan.balancingCallback.get().accept(entities);
        } else {
            Kronos.observe(
                    new TransferCompleted(
                            plan.to,
                            RecoveryPhase.REBALANCING,
                            entities,
                            Duration.ofNanos(Kronos.currentTime() - plan.startedAt)));
            plan.whenComplete.ifPresent(call -> Kronos.after(0, Turn.DELIVERY.of(plan.to), call));
        }
    }

    @Override
    public void balance(PartitionId from, PartitionId to, int entities, IntConsumer whenDone) {
        var buckets =
                entities > 0
                        ? map.chooseBucketsToMove(from, to, entities, this::isMovable)
                        : List.<Bucket>of();
        var gift = new BucketPlan(to, Optional.of(whenDone));
        balancingPlans.add(gift);
        begin(gift, buckets);
        sendAssignments();
    }

    // Decisions. A superseded coordinator makes none: a shard that still obeys it would delete a
    // copy on which the successor relies.

    /// Promotes a healthy copy of each bucket that its owner cannot serve, where there is one.
    private void takeOver(List<Bucket> buckets) {
        if (context.isSuperseded()) {
            return;
        }
        var moved = new Moves();
        for (var bucket : buckets) {
            var heir =
                    unknownBuckets.get(bucket.id())
                            ? Optional.<PartitionId>empty()
                            : map.chooseSuccessor(bucket.id(), healthy)
                                    .or(() -> bucket.from().filter(healthy));
            if (heir.isPresent()) {
                orphans.remove(bucket.id());
                failovers.promoted(heir.get(), bucket.owner());
                recordAssignment(bucket, map.promote(bucket.id(), heir.get()));
                replicas.lost(bucket.owner(), List.of(bucket));
                moved.add(bucket, heir.get());
                sendFromNewOwner(bucket.id());
            } else {
                orphans.add(bucket.id());
            }
        }
        moved.observe();
        replicas.rebuild();
    }

    /// Restarts a bucket's transfers from its new owner, and drops any transfer to that owner.
    private void sendFromNewOwner(int bucket) {
        var owner = map.get(bucket).owner();
        if (copies.isInTransfer(bucket)) {
            copies.cancel(copy -> copy.bucket == bucket).stream()
                    .filter(copy -> !copy.to.equals(owner))
                    .forEach(copies::requestCopy);
        }
        for (var plan : allPlans().filter(each -> each.to.equals(owner)).toList()) {
            plan.withdraw(bucket);
            completeIfNothingIsMissing(plan);
        }
    }

    private void handOver(BucketPlan plan) {
        if (context.isSuperseded()) {
            return;
        }
        var moved = new Moves();
        for (int id : plan.buckets) {
            var bucket = map.get(id);
            recordAssignment(bucket, map.handOver(id, plan.to));
            moved.add(bucket, plan.to);
        }
        moved.observe();
    }

    /// The number of entities that have changed owner, by pair of shards.
    private static final class Moves {
        private final TreeMap<PartitionId, TreeMap<PartitionId, Integer>> moves = new TreeMap<>();

        void add(Bucket bucket, PartitionId to) {
            moves.computeIfAbsent(bucket.owner(), _ -> new TreeMap<>())
                    .merge(to, bucket.entities(), Integer::sum);
        }

        void observe() {
            moves.forEach((from, gifts) ->
                    gifts.forEach((to, sum) -> Kronos.observe(new EntitiesMoved(from, to, sum))));
        }
    }

    private void recordAssignment(Bucket before, Bucket after) {
        Kronos.observe(
                new BucketAssigned(after.id(), after.epoch(), after.owner(), after.replicas()));
        before.involvedShards().forEach(shardsToNotify::add);
        after.involvedShards().forEach(shardsToNotify::add);
    }

    /// Sends new assignments to the shards affected by the latest decisions.
    private void sendAssignments() {
        var those = List.copyOf(shardsToNotify);
        shardsToNotify.clear();
        those.forEach(this::assign);
    }

    @Override
    public void assign(PartitionId partition) {
        if (failovers.isReplacedWithoutFencing(partition)) {
            return;
        }
        if (failovers.isFenced(partition)) {
            sentVersions.put(partition, ++version);
            context.send(keepers.get(partition.rank()), new Message.StepDown(partition, version));
            return;
        }
        if (unreportedShards.contains(partition)) {
            shardsToNotify.add(partition);
            return;
        }
        var buckets =
                Stream.of(
                                map.bucketsInvolving(partition).stream(),
                                copies.bucketsInTransferTo(partition),
                                plannedFor(partition))
                        .flatMap(some -> some)
                        .distinct()
                        .toList();
        sentVersions.put(partition, ++version);
        context.send(
                keepers.get(partition.rank()),
                new Message.AssignBuckets(partition, buckets, version));
    }

    private Stream<Bucket> plannedFor(PartitionId partition) {
        return allPlans()
                .filter(plan -> plan.to.equals(partition))
                .flatMap(plan -> plan.buckets.stream())
                .map(map::get);
    }

    // Shard events.

    @Override
    public void transferred(Message.Transferred batch) {
        copies.recordBatch(batch)
                .ifPresent(copy -> {
                    if (copy.plan.isPresent()) {
                        copy.plan.get().missingBuckets.remove(copy.bucket);
                        completeIfNothingIsMissing(copy.plan.get());
                    } else if (map.missingReplicaCount(copy.bucket) > 0
                            && !context.isSuperseded()) {
                        recordAssignment(
                                map.get(copy.bucket), map.addReplica(copy.bucket, copy.to));
                    } else {
                        shardsToNotify.add(copy.to);
                    }
                });
        sendAssignments();
    }

    @Override
    public void stored(Message.StoredBuckets stored) {
        var partition = stored.partition();
        boolean isFirst = unreportedShards.remove(partition);
        var ids = new TreeSet<Integer>();
        for (var bucket : stored.buckets()) {
            ids.add(bucket.id());
            map.adoptIfNewer(bucket);
            unknownBuckets.clear(bucket.id());
            if (isFirst && takenOver.contains(map.get(bucket.id()).owner())) {
                orphans.add(bucket.id());
            }
            if (bucket.owner().equals(partition) && bucket.from().isEmpty()) {
                onHandoverCompleted(bucket);
            }
        }
        if (isFirst) {
            if (healthy.test(partition)) {
                replicas.onShardReturned(partition);
            }
            resume();
        } else if (sentVersions.getOrDefault(partition, 0L) == stored.version()) {
            onBucketsLost(
                    partition,
                    map.bucketsInvolving(partition).stream()
                            .filter(it -> !ids.contains(it.id()))
                            .toList());
        }
        sendAssignments();
    }

    private void onHandoverCompleted(Bucket bucket) {
        var known = map.get(bucket.id());
        if (known.epoch() == bucket.epoch()
                && known.from().isPresent()
                && !context.isSuperseded()) {
            map.completeHandover(bucket.id());
            shardsToNotify.add(known.from().get());
        }
    }

    /// Handles a shard that has lost buckets that it should store.
    private void onBucketsLost(PartitionId partition, List<Bucket> buckets) {
        var own = buckets.stream().filter(it -> it.owner().equals(partition)).toList();
        own.forEach(bucket -> map.recordOwnerDataLoss(bucket.id()));
        takeOver(own);
        removeReplicas(partition, buckets);
        settleAbandonedHandovers(partition, buckets);
        if (healthy.test(partition)) {
            replicas.onShardReturned(partition);
        }
    }

    private void removeReplicas(PartitionId partition, List<Bucket> buckets) {
        if (context.isSuperseded()) {
            return;
        }
        var lost = buckets.stream().filter(it -> it.replicas().contains(partition)).toList();
        lost.forEach(bucket -> recordAssignment(bucket, map.removeReplica(bucket.id(), partition)));
        replicas.lost(partition, lost);
    }

    /// Settles the handovers that a shard can no longer complete.
    private void settleAbandonedHandovers(PartitionId partition, List<Bucket> buckets) {
        for (var bucket : buckets) {
            if (bucket.from().filter(partition::equals).isPresent() && !context.isSuperseded()) {
                shardsToNotify.addAll(map.completeHandover(bucket.id()).involvedShards().toList());
            }
        }
    }

    /// A restarted shard has been sent its assignment, and serves the buckets that it still has.
    @Override
    public void joined(PartitionId partition) {
        if (unreportedShards.contains(partition)) {
            requestBuckets(partition);
        }
        if (failovers.readmit(partition)) {
            replicas.onShardReturned(partition);
            assign(partition);
        }
        orphans.removeIf(bucket -> map.get(bucket).owner().equals(partition));
        copies.restart(copies.involving(partition));
        var plan = recoveries.get(partition);
        if (plan != null && !plan.hasBegun) {
            begin(plan);
        }
        map.ownedBy(partition).forEach(bucket -> bucket.from().ifPresent(shardsToNotify::add));
        sendAssignments();
    }

    @Override
    public void restarted() {
        copies.restart(_ -> true);
        recoveries.values().stream().filter(plan -> !plan.hasBegun).toList().forEach(this::begin);
        sendAssignments();
    }

    /// A bucket receives no writes while its owner does not serve it, so its replicas stay valid
    /// even if they are unreachable.
    @Override
    public void failed(PartitionId partition) {
        var own = recoveries.get(partition);
        Predicate<Copy> isOwn = copy -> own != null && copy.plan.filter(own::equals).isPresent();
        for (var copy : copies.cancel(copies.involving(partition).and(isOwn.negate()))) {
            if (copy.plan.isEmpty()) {
                replicas.lost(copy.to, List.of(map.get(copy.bucket)));
            }
        }
        for (var plan : allPlans().toList()) {
            if (plan.balancingCallback.isPresent() && plan.to.equals(partition)) {
                plan.buckets.clear();
                plan.missingBuckets.clear();
            }
            map.ownedBy(partition).forEach(bucket -> plan.withdraw(bucket.id()));
            completeIfNothingIsMissing(plan);
        }
        var concerned = map.bucketsInvolving(partition);
        removeReplicas(partition, concerned.stream().filter(this::isServed).toList());
        settleAbandonedHandovers(partition, concerned);
        failovers.onShardFailed(partition);
        if (failovers.isFenced(partition)) {
            shardsToNotify.add(partition);
        }
        sendAssignments();
    }

    @Override
    public boolean hasEstate(PartitionId partition) {
        return !map.ownedBy(partition).isEmpty();
    }

    @Override
    public long cooldown(PartitionId partition) {
        return failovers.cooldown(partition);
    }

    private boolean isServed(Bucket bucket) {
        return healthy.test(bucket.owner())
                && !unknownBuckets.get(bucket.id())
                && !map.hasOwnerLostData(bucket.id());
    }

    @Override
    public void returned(PartitionId partition) {
        takenOver.remove(partition);
        if (failovers.liftFence(partition)) {
            shardsToNotify.add(partition);
        }
        if (!failovers.isReplacedWithoutFencing(partition)) {
            replicas.onShardReturned(partition);
        }
        resume();
    }

    /// Retries the orphaned buckets: a shard that is healthy again may hold their only replicas.
    @Override
    public void resume() {
        orphans.removeIf(bucket -> isServed(map.get(bucket)));
        takeOver(orphans.stream().map(map::get).toList());
        sendAssignments();
    }
}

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
    private final List<BucketPlan> gifts = new ArrayList<>();
    private final SortedSet<Integer> orphans = new TreeSet<>();
    private final SortedSet<PartitionId> untold = new TreeSet<>();
    private final Map<PartitionId, Long> told = new HashMap<>(); // never iterated
    // What a new leader has yet to learn: the shards that have not reported, and the buckets that
    // no shard has mentioned. It sends the former no assignments, and does not reassign the latter.
    private final Set<PartitionId> silent = new HashSet<>(); // never iterated
    private final BitSet unknown = new BitSet();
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
                failovers.areFinal()
                        ? healthy.and(partition -> !failovers.isForgotten(partition))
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
            silent.addAll(topology.partitionIds());
            unknown.set(0, topology.buckets().orElseThrow().count());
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
            map.inherit(buckets.map);
            replicas.inherit(buckets.replicas);
        }
    }

    /// In a later term, also asks the shards which buckets they store.
    @Override
    public void meet(List<Partition> partitions, List<Mover> movers) {
        keepers = partitions.stream().flatMap(each -> each.keeper().stream()).toList();
        copies.meet(movers);
        if (!isFirstTerm) {
            partitions.forEach(partition -> ask(partition.id()));
        }
    }

    private void ask(PartitionId partition) {
        context.send(keepers.get(partition.rank()), new Message.AskForBuckets(partition));
    }

    // The phases of a recovery.

    @Override
    public void phaseBegun(PartitionId recovered, RecoveryPhase phase, boolean isUp) {
        if (phase == RecoveryPhase.REBALANCING) {
            var plan = new BucketPlan(recovered, Optional.empty());
            recoveries.put(recovered, plan);
            if (isUp || failovers.areCompleteWithout()) {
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
        tell();
    }

    @Override
    public void attemptOver(PartitionId recovered) {
        var plan = recoveries.remove(recovered);
        if (plan != null) {
            copies.cancel(copy -> copy.plan.filter(plan::equals).isPresent());
        }
    }

    private void begin(BucketPlan plan) {
        if (failovers.areFinal()) {
            begin(plan, List.of());
            return;
        }
        var group =
                hasSpread
                        ? map.heirsOf(plan.to).stream().filter(healthy).toList()
                        : survivors.without(plan.to, OptionalInt.empty());
        begin(plan, map.fill(plan.to, group, this::isFree));
    }

    private void begin(BucketPlan plan, List<Bucket> buckets) {
        plan.hasBegun = true;
        for (var bucket : buckets) {
            plan.buckets.add(bucket.id());
            if (!bucket.replicas().contains(plan.to)) {
                plan.missing.add(bucket.id());
                copies.order(new Copy(bucket.id(), plan.to, Optional.of(plan)));
            }
        }
        completeIfNothingIsMissing(plan);
    }

    /// Whether a bucket can be moved: it is known, intact and not part of another move.
    private boolean isFree(Bucket bucket) {
        return bucket.from().isEmpty()
                && !unknown.get(bucket.id())
                && !map.isBare(bucket.id())
                && everyPlan().noneMatch(plan -> plan.buckets.contains(bucket.id()));
    }

    private Stream<BucketPlan> everyPlan() {
        return Stream.concat(recoveries.values().stream(), gifts.stream());
    }

    private void completeIfNothingIsMissing(BucketPlan plan) {
        if (plan.isComplete || !plan.hasBegun || !plan.missing.isEmpty()) {
            return;
        }
        plan.isComplete = true;
        int entities = plan.buckets.stream().mapToInt(id -> map.get(id).entities()).sum();
        if (plan.gift.isPresent()) {
            gifts.remove(plan);
            handOver(plan);
            plan.gift.get().accept(entities);
        } else {
            Kronos.observe(
                    new TransferCompleted(
                            plan.to,
                            RecoveryPhase.REBALANCING,
                            entities,
                            Duration.ofNanos(Kronos.currentTime() - plan.since)));
            plan.whenComplete.ifPresent(call -> Kronos.after(0, Turn.DELIVERY.of(plan.to), call));
        }
    }

    @Override
    public void balance(PartitionId from, PartitionId to, int entities, IntConsumer whenDone) {
        var buckets = entities > 0 ? map.gift(from, to, entities, this::isFree) : List.<Bucket>of();
        var gift = new BucketPlan(to, Optional.of(whenDone));
        gifts.add(gift);
        begin(gift, buckets);
        tell();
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
                    unknown.get(bucket.id())
                            ? Optional.<PartitionId>empty()
                            : map.heir(bucket.id(), healthy)
                                    .or(() -> bucket.from().filter(healthy));
            if (heir.isPresent()) {
                orphans.remove(bucket.id());
                failovers.promoted(heir.get(), bucket.owner());
                decide(bucket, map.promote(bucket.id(), heir.get()));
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
        if (copies.areUnderWay(bucket)) {
            copies.cancel(copy -> copy.bucket == bucket).stream()
                    .filter(copy -> !copy.to.equals(owner))
                    .forEach(copies::order);
        }
        for (var plan : everyPlan().filter(each -> each.to.equals(owner)).toList()) {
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
            decide(bucket, map.handOver(id, plan.to));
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

    private void decide(Bucket before, Bucket after) {
        Kronos.observe(
                new BucketAssigned(after.id(), after.epoch(), after.owner(), after.replicas()));
        before.parties().forEach(untold::add);
        after.parties().forEach(untold::add);
    }

    /// Sends new assignments to the shards affected by the latest decisions.
    private void tell() {
        var those = List.copyOf(untold);
        untold.clear();
        those.forEach(this::assign);
    }

    @Override
    public void assign(PartitionId partition) {
        if (failovers.isForgotten(partition)) {
            return;
        }
        if (failovers.isFenced(partition)) {
            told.put(partition, ++version);
            context.send(keepers.get(partition.rank()), new Message.StepDown(partition, version));
            return;
        }
        if (silent.contains(partition)) {
            untold.add(partition);
            return;
        }
        var buckets =
                Stream.of(map.of(partition).stream(), copies.to(partition), plannedFor(partition))
                        .flatMap(some -> some)
                        .distinct()
                        .toList();
        told.put(partition, ++version);
        context.send(
                keepers.get(partition.rank()),
                new Message.AssignBuckets(partition, buckets, version));
    }

    private Stream<Bucket> plannedFor(PartitionId partition) {
        return everyPlan()
                .filter(plan -> plan.to.equals(partition))
                .flatMap(plan -> plan.buckets.stream())
                .map(map::get);
    }

    // Shard events.

    @Override
    public void transferred(Message.Transferred batch) {
        copies.arrived(batch)
                .ifPresent(copy -> {
                    if (copy.plan.isPresent()) {
                        copy.plan.get().missing.remove(copy.bucket);
                        completeIfNothingIsMissing(copy.plan.get());
                    } else if (map.missing(copy.bucket) > 0 && !context.isSuperseded()) {
                        decide(map.get(copy.bucket), map.addReplica(copy.bucket, copy.to));
                    } else {
                        untold.add(copy.to);
                    }
                });
        tell();
    }

    @Override
    public void stored(Message.StoredBuckets stored) {
        var partition = stored.partition();
        boolean isFirst = silent.remove(partition);
        var ids = new TreeSet<Integer>();
        for (var bucket : stored.buckets()) {
            ids.add(bucket.id());
            map.learn(bucket);
            unknown.clear(bucket.id());
            if (isFirst && takenOver.contains(map.get(bucket.id()).owner())) {
                orphans.add(bucket.id());
            }
            if (bucket.owner().equals(partition) && bucket.from().isEmpty()) {
                handedOver(bucket);
            }
        }
        if (isFirst) {
            if (healthy.test(partition)) {
                replicas.returned(partition);
            }
            resume();
        } else if (told.getOrDefault(partition, 0L) == stored.version()) {
            lacks(
                    partition,
                    map.of(partition).stream().filter(it -> !ids.contains(it.id())).toList());
        }
        tell();
    }

    private void handedOver(Bucket bucket) {
        var known = map.get(bucket.id());
        if (known.epoch() == bucket.epoch()
                && known.from().isPresent()
                && !context.isSuperseded()) {
            map.settle(bucket.id());
            untold.add(known.from().get());
        }
    }

    /// Handles a shard that has lost buckets that it should store.
    private void lacks(PartitionId partition, List<Bucket> buckets) {
        var own = buckets.stream().filter(it -> it.owner().equals(partition)).toList();
        own.forEach(bucket -> map.lostByOwner(bucket.id()));
        takeOver(own);
        withoutReplicas(partition, buckets);
        withoutFormerOwner(partition, buckets);
        if (healthy.test(partition)) {
            replicas.returned(partition);
        }
    }

    private void withoutReplicas(PartitionId partition, List<Bucket> buckets) {
        if (context.isSuperseded()) {
            return;
        }
        var lost = buckets.stream().filter(it -> it.replicas().contains(partition)).toList();
        lost.forEach(bucket -> decide(bucket, map.removeReplica(bucket.id(), partition)));
        replicas.lost(partition, lost);
    }

    /// Settles the handovers that a shard can no longer complete.
    private void withoutFormerOwner(PartitionId partition, List<Bucket> buckets) {
        for (var bucket : buckets) {
            if (bucket.from().filter(partition::equals).isPresent() && !context.isSuperseded()) {
                untold.addAll(map.settle(bucket.id()).parties().toList());
            }
        }
    }

    /// A restarted shard has been sent its assignment, and serves the buckets that it still has.
    @Override
    public void joined(PartitionId partition) {
        if (silent.contains(partition)) {
            ask(partition);
        }
        if (failovers.joined(partition)) {
            replicas.returned(partition);
            assign(partition);
        }
        orphans.removeIf(bucket -> map.get(bucket).owner().equals(partition));
        copies.renew(copies.of(partition));
        var plan = recoveries.get(partition);
        if (plan != null && !plan.hasBegun) {
            begin(plan);
        }
        map.ownedBy(partition).forEach(bucket -> bucket.from().ifPresent(untold::add));
        tell();
    }

    @Override
    public void restarted() {
        copies.renew(_ -> true);
        recoveries.values().stream().filter(plan -> !plan.hasBegun).toList().forEach(this::begin);
        tell();
    }

    /// A bucket receives no writes while its owner does not serve it, so its replicas stay valid
    /// even if they are unreachable.
    @Override
    public void failed(PartitionId partition) {
        var own = recoveries.get(partition);
        Predicate<Copy> isOwn = copy -> own != null && copy.plan.filter(own::equals).isPresent();
        for (var copy : copies.cancel(copies.of(partition).and(isOwn.negate()))) {
            if (copy.plan.isEmpty()) {
                replicas.lost(copy.to, List.of(map.get(copy.bucket)));
            }
        }
        for (var plan : everyPlan().toList()) {
            if (plan.gift.isPresent() && plan.to.equals(partition)) {
                plan.buckets.clear();
                plan.missing.clear();
            }
            map.ownedBy(partition).forEach(bucket -> plan.withdraw(bucket.id()));
            completeIfNothingIsMissing(plan);
        }
        var concerned = map.of(partition);
        withoutReplicas(partition, concerned.stream().filter(this::isServed).toList());
        withoutFormerOwner(partition, concerned);
        failovers.failed(partition);
        if (failovers.isFenced(partition)) {
            untold.add(partition);
        }
        tell();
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
                && !unknown.get(bucket.id())
                && !map.isBare(bucket.id());
    }

    @Override
    public void returned(PartitionId partition) {
        takenOver.remove(partition);
        if (failovers.returned(partition)) {
            untold.add(partition);
        }
        if (!failovers.isForgotten(partition)) {
            replicas.returned(partition);
        }
        resume();
    }

    /// Retries the orphaned buckets: a shard that is healthy again may hold their only replicas.
    @Override
    public void resume() {
        orphans.removeIf(bucket -> isServed(map.get(bucket)));
        takeOver(orphans.stream().map(map::get).toList());
        tell();
    }
}

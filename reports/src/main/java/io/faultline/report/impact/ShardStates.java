package io.faultline.report.impact;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Refusal;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.CheckpointObserved.CheckpointBegun;
import io.faultline.model.observation.CheckpointObserved.StateRestored;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.RefusalEased;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.EntitiesRestored;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.MandateTaken;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.report.course.Buckets;
import io.faultline.report.course.Course;
import io.faultline.report.course.InjectionId;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Tracks, for the impact report, which shards are unavailable and which fault is responsible for
/// each. Availability is decided at the end of an instant, so a gap of length zero is no outage.
final class ShardStates {

    private final Course course;
    private final Attribution attribution;
    private final Outages outages;
    private final Buckets buckets;
    private final List<Shard> shards = new ArrayList<>(); // by rank
    private final Map<NodeId, List<Shard>> hosted = new HashMap<>(); // never iterated
    private final Map<Integer, Holding> holdings = new HashMap<>(); // by bucket; never iterated
    private final BitSet changedShards = new BitSet();
    private final BitSet changedBuckets = new BitSet();
    private final List<Injection> arriving = new ArrayList<>();
    private Trace.Entry firstChange;
    private boolean arePaused;
    private Shard recovering;

    /// A bucket's newest and previous owners, and the owner that fails to serve it, if any.
    private static final class Holding {
        Shard owner;
        Shard formerOwner;
        Shard shortOf;
        long epoch;
    }

    ShardStates(Course course, Attribution attribution, Outages outages) {
        this.course = course;
        this.attribution = attribution;
        this.outages = outages;
        buckets = course.buckets();
        course.on(PartitionPlaced.class).then((_, it) -> place(it));
        followNodes();
        followData();
        followRecoveries();
    }

    private void place(PartitionPlaced placed) {
        var shard = new Shard(placed.partition(), placed.node());
        shard.owned = course.has(BucketPlaced.class) ? 0 : placed.entities();
        shards.add(shard);
        hosted.computeIfAbsent(placed.node(), _ -> new ArrayList<>()).add(shard);
    }

    private void followNodes() {
        course.on(PartitionDown.class)
                .then((at, it) -> change(at, it.partition(), shard -> down(shard, at, it.cause())));
        course.on(PartitionUp.class)
                .then((at, it) -> change(at, it.partition(), shard -> up(shard, at)));
        course.on(NodeCrashed.class)
                .then((at, it) -> change(at, it.node(), shard -> crash(shard, at)));
        course.on(FaultHealed.class)
                .then((at, it) ->
                        attribution
                                .of(InjectionId.of(it))
                                .filter(fault -> fault.shardsDown > 0)
                                .ifPresent(_ -> changeAll(at)));
        course.on(SelfStopped.class)
                .then((at, it) -> {
                    if (it.reaction() == Reaction.REFUSE_ALL || it.reaction() == Reaction.PAUSE) {
                        change(at, it.node(), shard -> shard.isRefusing = true);
                    }
                });
        course.on(RefusalEased.class)
                .then((at, it) ->
                        change(
                                at,
                                it.node(),
                                shard -> shard.isRefusing = it.refusal() == Refusal.ALL));
        course.on(MemberReturned.class)
                .then((at, it) -> change(at, it.node(), shard -> shard.isRefusing = false));
    }

    private void followData() {
        if (course.has(BucketPlaced.class)) {
            course.on(BucketPlaced.class).then((at, it) -> take(at, it.bucket(), it.owner(), 1));
            course.on(BucketTaken.class)
                    .then((at, it) -> take(at, it.bucket(), it.partition(), it.epoch()));
            buckets.onChange((at, bucket) -> {
                changedBuckets.set(bucket);
                settleAfter(at);
            });
        } else {
            course.on(EntitiesMoved.class)
                    .then((at, it) -> {
                        change(at, it.from(), shard -> shard.own(-it.entities()));
                        change(at, it.to(), shard -> shard.own(it.entities()));
                    });
        }
        course.on(EntitiesRestored.class)
                .then((at, it) ->
                        change(at, it.partition(), shard -> shard.missingEntities = it.missing()));
        course.on(CheckpointBegun.class)
                .then((_, it) -> of(it.partition()).ifPresent(one -> one.hasCheckpoints = true));
        course.on(StateRestored.class)
                .then((at, it) -> change(at, it.partition(), shard -> restored(shard, at, it)));
    }

    private void followRecoveries() {
        course.on(LockGranted.class).then((_, it) -> recovering = of(it.partition()).orElse(null));
        course.on(PhaseEntered.class).then((_, it) -> recovering = of(it.partition()).orElse(null));
        course.on(Paused.class).then((at, _) -> pause(at, true));
        course.on(Resumed.class).then((at, _) -> pause(at, false));
        // A new controller does not inherit the pause of its predecessor.
        course.on(MandateTaken.class).then((at, _) -> pause(at, false));
    }

    private void pause(Trace.Entry at, boolean isPause) {
        if (arePaused != isPause) {
            arePaused = isPause;
            changeAll(at);
        }
    }

    private void down(Shard shard, Trace.Entry at, DownCause cause) {
        if (shard.down != null) {
            return;
        }
        long now = at.time().nanos();
        var direct = attribution.cause(at).filter(Injection::isInForce);
        direct.ifPresent(fault -> arrive(fault, now));
        hold(shard, direct.orElseGet(() -> charged(shard, now)), now);
        shard.down = cause;
        shard.downSince = now;
        shard.isDetected = false;
    }

    private void arrive(Injection fault, long now) {
        fault.lastActive = now;
        if (!fault.takesShardsDown && fault.began == now) {
            arriving.add(fault);
        }
        fault.takesShardsDown = true;
    }

    private void crash(Shard shard, Trace.Entry at) {
        shard.isRefusing = false;
        shard.isRestoring = shard.hasCheckpoints;
        if (shard.down == null) {
            return;
        }
        long now = at.time().nanos();
        attribution
                .cause(at)
                .filter(Injection::isInForce)
                .ifPresent(fault -> {
                    arrive(fault, now);
                    if (shard.down == DownCause.PAUSED) {
                        hold(shard, fault, now);
                    }
                });
        shard.down = DownCause.CRASHED;
    }

    /// Makes a fault responsible for a shard's being down from now on.
    private static void hold(Shard shard, Injection fault, long now) {
        if (shard.down != null) {
            shard.fault.shardsDown--;
        }
        shard.fault = fault;
        fault.shardsDown++;
        fault.takenDown.set(shard.id.rank());
        if (shard.isUnavailable) {
            shard.outage.handOver(fault, now);
        }
    }

    private void up(Shard shard, Trace.Entry at) {
        if (shard.down == null) {
            return;
        }
        long now = at.time().nanos();
        shard.down = null;
        shard.fault.shardsDown--;
        shard.fault.lastActive = now;
        if (attribution.cause(at).isPresent()) {
            shard.fault.repairAwaited |= shard.isDeclaredFailed;
            if (shard.isUnavailable) {
                shard.outage.lifted = now;
            }
        }
    }

    /// A shard that returns to a checkpoint without a crash is seen to have stalled only now.
    private void restored(Shard shard, Trace.Entry at, StateRestored state) {
        shard.isRestoring = false;
        if (!shard.isUnavailable && !shard.gaveAllAway && state.after().isPositive()) {
            long now = at.time().nanos();
            long from = now - state.after().toNanos();
            boolean continues = shard.outage != null && shard.outage.to >= from;
            outages.add(shard, from, at.index(), charged(shard, now), continues);
            outages.close(shard, now);
        }
    }

    private void take(Trace.Entry at, int bucket, PartitionId by, long epoch) {
        var holding = holdings.computeIfAbsent(bucket, _ -> new Holding());
        holding.formerOwner = holding.owner;
        if (epoch >= holding.epoch) {
            holding.epoch = epoch;
            if (holding.owner != null) {
                change(at, holding.owner.id, shard -> shard.own(-1));
            }
            holding.owner = of(by).orElse(null);
            change(at, by, shard -> shard.own(1));
        }
    }

    private void change(Trace.Entry at, NodeId node, Consumer<Shard> change) {
        on(node).forEach(shard -> change(at, shard.id, change));
    }

    private void change(Trace.Entry at, PartitionId id, Consumer<Shard> change) {
        of(id).ifPresent(shard -> {
            change.accept(shard);
            changedShards.set(id.rank());
            settleAfter(at);
        });
    }

    private void changeAll(Trace.Entry at) {
        changedShards.set(0, shards.size());
        settleAfter(at);
    }

    private void settleAfter(Trace.Entry at) {
        if (firstChange == null) {
            firstChange = at;
            course.afterwards(this::settle);
        }
    }

    private void settle() {
        long now = firstChange.time().nanos();
        arriving.forEach(fault -> supersede(fault, now));
        arriving.clear();
        changedBuckets.stream().forEach(this::settleBucket);
        changedBuckets.clear();
        changedShards.stream().forEach(rank -> settle(shards.get(rank), now));
        changedShards.clear();
        firstChange = null;
    }

    /// A fault that takes shards down and up by itself, such as `flapping`, does not show when it
    /// would have let one return. So it yields its shards to a new fault that takes them down.
    private void supersede(Injection fault, long now) {
        for (var target : fault.targets) {
            of(target)
                    .filter(shard -> shard.down != null && shard.downSince > shard.fault.began)
                    .ifPresent(shard -> hold(shard, fault, now));
        }
    }

    private void settleBucket(int bucket) {
        var holding = holdings.get(bucket);
        if (holding.shortOf != null) {
            holding.shortOf.unservedBuckets--;
            changedShards.set(holding.shortOf.id.rank());
        }
        holding.shortOf = buckets.isServed(bucket) ? null : holding.owner;
        if (holding.shortOf != null) {
            holding.shortOf.unservedBuckets++;
            changedShards.set(holding.shortOf.id.rank());
        }
    }

    private void settle(Shard shard, long now) {
        if (shard.down != null && !shard.fault.isInForce()) {
            attribution.successor(shard.id).ifPresent(fault -> hold(shard, fault, now));
        }
        boolean isUnavailable = !shard.gaveAllAway && (arePaused || shard.isImpaired());
        if (isUnavailable) {
            if (!shard.isUnavailable) {
                outages.open(shard, firstChange, origin(shard, now));
            }
            shard.outage.isCertain |= shard.isCertainlyImpaired();
            shard.outage.isStandstill &= !shard.isImpaired();
        } else if (shard.isUnavailable) {
            outages.close(shard, now);
        } else if (shard.gaveAllAway
                && shard.outage != null
                && shard.outage.confirmed == Injection.NOT_YET) {
            outages.close(shard, now);
        }
    }

    /// A healthy shard that is paused, or hands a bucket back, suffers from another's recovery.
    private Injection origin(Shard shard, long now) {
        boolean isBystander = shard.down == null && !shard.isRefusing && !shard.isDeclaredFailed;
        return isBystander && recovering != null && recovering.isDeclaredFailed
                ? charged(recovering, now)
                : charged(shard, now);
    }

    /// The fault that is charged with harm to a shard at this time.
    Injection charged(Shard shard, long now) {
        if (shard.down != null) {
            return shard.fault;
        }
        if (shard.isUnavailable) {
            return shard.outage.fault();
        }
        return shard.fault != null && (shard.isDeclaredFailed || shard.gaveAllAway)
                ? shard.fault
                : attribution.suspect(shard.id, now);
    }

    /// The fault that is charged with harm to a node at this time.
    Injection charged(NodeId node, long now) {
        return on(node).isEmpty() ? attribution.latest(now) : charged(on(node).getFirst(), now);
    }

    /// The shard that owned a bucket before it was last taken.
    Optional<Shard> formerOwner(int bucket) {
        return Optional.ofNullable(holdings.get(bucket)).map(holding -> holding.formerOwner);
    }

    /// Empty in a trace of a part of the system, which places no shards.
    Optional<Shard> of(PartitionId id) {
        return id.rank() < shards.size() ? Optional.of(shards.get(id.rank())) : Optional.empty();
    }

    List<Shard> on(NodeId node) {
        return hosted.getOrDefault(node, List.of());
    }

    List<Shard> all() {
        return shards;
    }
}

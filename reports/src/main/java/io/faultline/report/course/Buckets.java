package io.faultline.report.course;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.Refusal;
import io.faultline.model.observation.BucketObserved;
import io.faultline.model.observation.BucketObserved.BucketAssigned;
import io.faultline.model.observation.BucketObserved.BucketCopied;
import io.faultline.model.observation.BucketObserved.BucketLost;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.BucketObserved.BucketReleased;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.MemberObserved.MemberReturned;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.RefusalEased;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.NodePaused;
import io.faultline.model.observation.Observed.NodeResumed;
import io.faultline.model.observation.Observed.NodeStopped;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks, while a trace is replayed, which shards actually serve each bucket of keys, and under
/// which ownership epoch. A shard serves a bucket from taking it until it releases the bucket or
/// its node goes down. While its member rejects all operations, it is fenced and serves nothing.
public final class Buckets {

    private final SortedMap<Integer, Bucket> buckets = new TreeMap<>();
    private final Map<NodeId, SortedSet<PartitionId>> hostedShards = new HashMap<>();
    private final Map<PartitionId, SortedSet<Integer>> bucketsByShard = new HashMap<>();
    private final Set<PartitionId> unavailableShards = new HashSet<>();
    private final Map<PartitionId, SimTime> pausedSince = new HashMap<>();
    private final Map<PartitionId, Fence> fences = new HashMap<>();
    private final List<Reader> listeners = new ArrayList<>();
    private Duration lostWriteWindow = Duration.ZERO;

    private static final class Bucket {
        final SortedMap<PartitionId, Long> epochByServingShard = new TreeMap<>();
        final int replicaCount;
        int missingReplicas;
        long newestEpoch = 1;
        SimTime lastServedAt = SimTime.ZERO;

        Bucket(PartitionId owner, int replicaCount) {
            this.replicaCount = replicaCount;
            epochByServingShard.put(owner, newestEpoch);
        }
    }

    /// @param lastWriteAt when the shard accepted its last write
    private record Fence(Refusal refusal, SimTime lastWriteAt) {}

    /// A listener for changes to buckets.
    @FunctionalInterface
    public interface Reader {
        /// Called when an entry may have changed a bucket's state.
        void onBucketChanged(Trace.Entry entry, int bucket);
    }

    Buckets(Course course) {
        if (!course.has(BucketObserved.class)) {
            return;
        }
        course.on(PartitionPlaced.class)
                .then((_, placed) ->
                        hostedShards
                                .computeIfAbsent(placed.node(), _ -> new TreeSet<>())
                                .add(placed.partition()));
        course.on(BucketObserved.class).then(this::onBucketEvent);
        course.on(NodeCrashed.class).then((entry, it) -> onNodeDown(entry, it.node()));
        course.on(NodeStopped.class).then((entry, it) -> onNodeDown(entry, it.node()));
        course.on(NodePaused.class)
                .then((entry, it) -> {
                    hostedShards(it.node())
                            .forEach(partition -> pausedSince.put(partition, entry.time()));
                    notifyListeners(entry, servedByNode(it.node()));
                });
        course.on(NodeResumed.class)
                .then((entry, it) -> {
                    hostedShards(it.node()).forEach(pausedSince::remove);
                    notifyListeners(entry, servedByNode(it.node()));
                });
        course.on(SelfStopped.class)
                .then((entry, it) -> {
                    boolean isStricter =
                            hostedShards(it.node()).stream()
                                    .map(this::refusalOf)
                                    .anyMatch(now -> it.reaction().refusal().compareTo(now) > 0);
                    if (isStricter && it.reaction() != Reaction.EXIT) {
                        setFence(entry, it.node(), it.reaction().refusal());
                    }
                });
        course.on(RefusalEased.class).then((entry, it) -> setFence(entry, it.node(), it.refusal()));
        course.on(MemberReturned.class)
                .then((entry, it) -> setFence(entry, it.node(), Refusal.NOTHING));
        course.on(PartitionDown.class)
                .then((entry, it) -> {
                    unavailableShards.add(it.partition());
                    notifyListeners(entry, servedBy(it.partition()));
                });
        course.on(PartitionUp.class)
                .then((entry, it) -> {
                    unavailableShards.remove(it.partition());
                    notifyListeners(entry, servedBy(it.partition()));
                });
    }

    private void setFence(Trace.Entry entry, NodeId node, Refusal refusal) {
        for (var partition : hostedShards(node)) {
            if (refusal == Refusal.NOTHING) {
                fences.remove(partition);
            } else {
                fences.put(partition, new Fence(refusal, lastWriteTime(partition, entry.time())));
            }
        }
        notifyListeners(entry, servedByNode(node));
    }

    private Refusal refusalOf(PartitionId partition) {
        var fence = fences.get(partition);
        return fence == null ? Refusal.NOTHING : fence.refusal;
    }

    /// When a shard last accepted a write, assuming that clients write continuously.
    private SimTime lastWriteTime(PartitionId partition, SimTime now) {
        var fence = fences.get(partition);
        return fence == null ? pausedSince.getOrDefault(partition, now) : fence.lastWriteAt;
    }

    /// Registers a listener for every bucket whose state may have changed.
    public void onChange(Reader reader) {
        listeners.add(reader);
    }

    private void notifyListeners(Trace.Entry entry, Collection<Integer> which) {
        listeners.forEach(reader -> which.forEach(bucket -> reader.onBucketChanged(entry, bucket)));
    }

    private void onBucketEvent(Trace.Entry entry, BucketObserved what) {
        if (buckets.isEmpty() && !(what instanceof BucketPlaced)) {
            return; // a trace of a part of the system, such as migrations alone
        }
        switch (what) {
            case BucketPlaced(var bucket, var owner, var replicas, _) -> {
                buckets.put(bucket, new Bucket(owner, replicas.size()));
                servedBy(owner).add(bucket);
                notifyListeners(entry, List.of(bucket));
            }
            case BucketAssigned(var bucket, _, _, var replicas) -> {
                var known = buckets.get(bucket);
                known.missingReplicas = known.replicaCount - replicas.size();
                notifyListeners(entry, List.of(bucket));
            }
            case BucketTaken taken -> {
                var known = buckets.get(taken.bucket());
                lostWriteWindow = lostWriteWindow(known, taken, entry.time());
                known.epochByServingShard.put(taken.partition(), taken.epoch());
                known.newestEpoch = Math.max(known.newestEpoch, taken.epoch());
                servedBy(taken.partition()).add(taken.bucket());
                notifyListeners(entry, List.of(taken.bucket()));
            }
            case BucketReleased(var bucket, var partition, _) -> {
                stopServing(bucket, partition, entry.time());
                servedBy(partition).remove(bucket);
                notifyListeners(entry, List.of(bucket));
            }
            case BucketCopied _, BucketLost _ -> {}
        }
    }

    /// The shards on a node, in order of rank.
    public SortedSet<PartitionId> hostedShards(NodeId node) {
        return hostedShards.getOrDefault(node, new TreeSet<>());
    }

    private SortedSet<Integer> servedBy(PartitionId partition) {
        return bucketsByShard.computeIfAbsent(partition, _ -> new TreeSet<>());
    }

    private SortedSet<Integer> servedByNode(NodeId node) {
        var all = new TreeSet<Integer>();
        hostedShards(node).forEach(partition -> all.addAll(servedBy(partition)));
        return all;
    }

    private void onNodeDown(Trace.Entry entry, NodeId node) {
        var concerned = servedByNode(node);
        for (var partition : hostedShards(node)) {
            servedBy(partition).forEach(bucket -> stopServing(bucket, partition, entry.time()));
            servedBy(partition).clear();
            pausedSince.remove(partition);
        }
        notifyListeners(entry, concerned);
    }

    private void stopServing(int bucket, PartitionId partition, SimTime now) {
        var known = buckets.get(bucket);
        Long epoch = known.epochByServingShard.remove(partition);
        if (epoch != null && epoch == known.newestEpoch) {
            known.lastServedAt = lastWriteTime(partition, now);
        }
    }

    /// The buckets that a shard serves, in ascending order.
    public SortedSet<Integer> of(PartitionId partition) {
        return Collections.unmodifiableSortedSet(servedBy(partition));
    }

    /// Every bucket, in order of number.
    public Set<Integer> allBuckets() {
        return buckets.keySet();
    }

    /// Whether the owner with the newest epoch serves the bucket and is available.
    public boolean isServed(int bucket) {
        var known = buckets.get(bucket);
        return known.epochByServingShard.entrySet().stream()
                .anyMatch(server ->
                        server.getValue() == known.newestEpoch
                                && !unavailableShards.contains(server.getKey()));
    }

    /// The shards that still serve a bucket although another has taken it with a newer epoch, in
    /// order of rank.
    public List<PartitionId> staleOwners(int bucket) {
        var known = buckets.get(bucket);
        return known.epochByServingShard.entrySet().stream()
                .filter(server -> server.getValue() < known.newestEpoch)
                .map(Map.Entry::getKey)
                .filter(partition -> !pausedSince.containsKey(partition))
                .filter(partition -> refusalOf(partition) != Refusal.ALL)
                .toList();
    }

    /// The shards that accept writes to a bucket, oldest epoch first.
    public List<PartitionId> shardsAcceptingWrites(int bucket) {
        return buckets.get(bucket).epochByServingShard.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .filter(it -> !pausedSince.containsKey(it) && !fences.containsKey(it))
                .toList();
    }

    /// Whether a bucket has fewer replicas than at the start, as far as the controller knows.
    public boolean lacksReplicas(int bucket) {
        return buckets.get(bucket).missingReplicas > 0;
    }

    /// The window of writes lost in the latest takeover: the time between the new owner's copy and
    /// the previous owner's last write.
    public Duration lostWriteWindow() {
        return lostWriteWindow;
    }

    private Duration lostWriteWindow(Bucket known, BucketTaken taken, SimTime now) {
        long last =
                known.epochByServingShard.entrySet().stream()
                        .filter(server -> server.getValue() == known.newestEpoch)
                        .map(server -> lastWriteTime(server.getKey(), now))
                        .findFirst()
                        .orElse(known.lastServedAt)
                        .nanos();
        return Duration.ofNanos(Math.max(0, last - now.nanos() + taken.behind().toNanos()));
    }
}

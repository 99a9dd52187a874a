package io.faultline.model.recovery;

import io.faultline.model.cluster.Location;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.Topology;
import io.faultline.model.detector.Suspicions;
import io.faultline.model.observation.MemberObserved.Brake;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides whether a recovery must wait, under the limits of [BrakeSettings]: a minimum of live
/// shards, a per-node concurrency limit, and a rate limit with bursts.
///
/// A recovery involves the failed shard's node and the nodes of the shards that take over its
/// entities. A shard counts as alive if it is considered healthy, or has been heard since it failed
/// and is only waiting for its recovery.
final class RecoveryThrottle {

    private final BrakeSettings settings;
    private final Suspicions suspicions;
    private final Topology topology;
    private final Survivors survivors;
    private final OptionalInt heirs;
    private final BitSet heard = new BitSet();
    private final int[] recoveries;
    private final Map<PartitionId, List<Integer>> nodes = new HashMap<>(); // never iterated
    private final Map<String, List<PartitionId>> neighbours = new HashMap<>(); // never iterated
    private final List<Location> places = new ArrayList<>();
    private long next = Long.MIN_VALUE;

    /// @param heirs how many shards take over a failed shard's entities; all healthy ones if empty
    RecoveryThrottle(
            BrakeSettings settings, Suspicions suspicions, Topology topology, OptionalInt heirs) {
        this.settings = settings;
        this.suspicions = suspicions;
        this.topology = topology;
        this.survivors = new Survivors(suspicions.total(), this::isHealthy);
        this.heirs = heirs;
        this.recoveries = new int[topology.nodeIds().size()];
        settings.notWhole()
                .ifPresent(domain ->
                        topology.places()
                                .forEach((partition, place) -> {
                                    places.add(place);
                                    neighbours
                                            .computeIfAbsent(
                                                    place.in(domain), _ -> new ArrayList<>())
                                            .add(partition);
                                }));
    }

    /// Records that a shard has failed.
    void failed(PartitionId partition) {
        heard.clear(partition.rank());
    }

    /// Records that a failed shard was heard.
    ///
    /// @return whether this is the first time since its failure
    boolean heard(PartitionId partition) {
        boolean isNew = !heard.get(partition.rank());
        heard.set(partition.rank());
        return isNew;
    }

    /// Returns the limit that blocks a shard's recovery now, if any.
    Optional<Brake> on(PartitionId partition, long now) {
        if (isBelowFloor() || isWholeDomainOut(partition)) {
            return Optional.of(Brake.FLOOR);
        }
        if (settings.perNode().isPresent()
                && nodesOf(partition).stream()
                        .anyMatch(node -> recoveries[node] >= settings.perNode().get())) {
            return Optional.of(Brake.NODE);
        }
        return timeToNext(now) > 0 ? Optional.of(Brake.RATE) : Optional.empty();
    }

    private boolean isBelowFloor() {
        int total = suspicions.total();
        double least = settings.alive().value() * total;
        return least > 0 && IntStream.range(0, total).filter(this::isAlive).count() < least;
    }

    private boolean isWholeDomainOut(PartitionId partition) {
        return settings.notWhole()
                .map(domain -> neighbours.get(places.get(partition.rank()).in(domain)))
                .filter(those -> those.stream().map(PartitionId::rank).noneMatch(this::isAlive))
                .isPresent();
    }

    private boolean isAlive(int rank) {
        return isHealthy(new PartitionId(rank)) || heard.get(rank);
    }

    private boolean isHealthy(PartitionId partition) {
        return suspicions.status(partition) == PartitionStatus.HEALTHY;
    }

    private List<Integer> nodesOf(PartitionId partition) {
        return Stream.concat(Stream.of(partition), survivors.without(partition, heirs).stream())
                .map(topology::nodeIndexOf)
                .distinct()
                .toList();
    }

    /// The nanoseconds until the rate limit admits another recovery.
    long timeToNext(long now) {
        return settings.rate().isEmpty() || next == Long.MIN_VALUE
                ? 0
                : Math.max(0, next - (settings.burst() - 1) * interval() - now);
    }

    private long interval() {
        return BrakeSettings.interval(settings.rate().orElseThrow());
    }

    /// Records the start of a recovery.
    void begun(PartitionId partition, long now) {
        if (settings.rate().isPresent()) {
            next = Math.max(next, now) + interval();
        }
        if (settings.perNode().isPresent()) {
            nodes.put(partition, nodesOf(partition));
            nodes.get(partition).forEach(node -> recoveries[node]++);
        }
    }

    /// Records the end of a recovery.
    void over(PartitionId partition) {
        nodes.getOrDefault(partition, List.of()).forEach(node -> recoveries[node]--);
        nodes.remove(partition);
    }
}

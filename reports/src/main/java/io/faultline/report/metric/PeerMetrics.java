package io.faultline.report.metric;

import static io.faultline.report.metric.EventMetricBuilder.selectAll;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.PeerObserved.IncidentFound;
import io.faultline.model.observation.PeerObserved.IncidentSolved;
import io.faultline.model.observation.PeerObserved.OperationsDiscarded;
import io.faultline.model.observation.PeerObserved.RemedyFailed;
import io.faultline.report.course.PeerExclusionTracker;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.function.Supplier;

/// Computes the metrics of peer-to-peer failure handling from a run's trace: time spent in separate
/// majorities, false incidents, rolled-back operations and the success rate of remedies.
final class PeerMetrics {

    private PeerMetrics() {}

    /// Measures how long a peer continued without other peers, as part of the majority.
    static Supplier<Samples> exclusionTime(TagFilter filter) {
        var apart = new IntervalTracker<NodeId>(filter, (peer, _) -> filter.is(Tag.NODE, peer));
        var separations = filter.course().peerExclusions();
        separations.onChange(
                (entry, peer) -> apart.update(peer, separations.hasExcludedPeers(peer), entry));
        return apart;
    }

    /// Measures split brain: how long peers continued without each other, each in a majority.
    static Supplier<Samples> splitBrainTime(TagFilter filter) {
        var rivals = new IntervalTracker<Class<?>>(filter, (_, _) -> true);
        var separations = filter.course().peerExclusions();
        separations.onChange((entry, _) ->
                rivals.update(PeerExclusionTracker.class, separations.hasMutualExclusion(), entry));
        return rivals;
    }

    /// Counts incidents that a peer raised although neither it nor the accused peers were down.
    static Supplier<Tally> countFalseIncidents(TagFilter filter) {
        var places = new HashMap<PartitionId, NodeId>(); // never iterated
        var down = new HashSet<NodeId>(); // never iterated
        var count = new long[1];
        var course = filter.course();
        course.on(PartitionPlaced.class).then((_, it) -> places.put(it.partition(), it.node()));
        course.on(PartitionDown.class).then((_, it) -> down.add(places.get(it.partition())));
        course.on(PartitionUp.class).then((_, it) -> down.remove(places.get(it.partition())));
        course.on(IncidentFound.class)
                .then((entry, found) -> {
                    boolean isFalse =
                            !down.contains(found.peer())
                                    && found.nodes().stream().noneMatch(down::contains);
                    if (isFalse && filter.takes(entry) && filter.is(Tag.NODE, found.peer())) {
                        count[0]++;
                    }
                });
        return () -> new Tally(count[0]);
    }

    private record Epoch(NodeId peer, long number) {}

    /// Counts log operations that peers rolled back. An operation on several peers counts once.
    static Supplier<Tally> discardedOperations(TagFilter filter) {
        var discarded = new HashMap<Epoch, BitSet>(); // never iterated
        var count = new long[1];
        var course = filter.course();
        course.on(OperationsDiscarded.class)
                .then((entry, seen) -> {
                    var those =
                            discarded.computeIfAbsent(
                                    new Epoch(seen.by(), seen.epoch()), _ -> new BitSet());
                    int before = those.cardinality();
                    those.set(seen.first(), seen.last() + 1);
                    count[0] += filter.takes(entry) ? those.cardinality() - before : 0;
                });
        return () -> new Tally(count[0]);
    }

    static Supplier<Ratio> remedySuccessRate(TagFilter filter) {
        var failed =
                selectAll(RemedyFailed.class)
                        .taggedBy(Tag.NODE, RemedyFailed::peer)
                        .taggedBy(Tag.REMEDY, RemedyFailed::remedy)
                        .in(filter);
        var helped =
                selectAll(IncidentSolved.class)
                        .taggedBy(Tag.NODE, IncidentSolved::peer)
                        .taggedBy(Tag.REMEDY, IncidentSolved::remedy)
                        .in(filter);
        return () -> new Ratio(helped.get().count(), helped.get().count() + failed.get().count());
    }
}

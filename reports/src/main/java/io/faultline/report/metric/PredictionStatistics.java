package io.faultline.report.metric;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.PredictionObserved;
import io.faultline.model.observation.PredictionObserved.FailureAvoided;
import io.faultline.model.observation.PredictionObserved.FailureMissed;
import io.faultline.model.observation.PredictionObserved.MachineMeasured;
import io.faultline.model.observation.PredictionObserved.MoveBegun;
import io.faultline.model.observation.PredictionObserved.MoveFinished;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Counts the outcomes of failure prediction in a run, in which nodes move off machines that are
/// predicted to fail: avoided failures (true positives), missed failures (false negatives) and
/// wasted moves (false positives).
final class PredictionStatistics {

    private final TagFilter filter;

    // Per node, the moves that no failure has followed yet, and whether the filter selects each.
    private final SortedMap<String, Deque<Boolean>> movesByNode = new TreeMap<>();
    private int avoidedFailures;
    private int missedFailures;

    private PredictionStatistics(TagFilter filter) {
        this.filter = filter;
    }

    /// Subscribes to a run and derives a measurement from the counts.
    static <M extends Measurement> Supplier<M> subscribe(
            TagFilter filter, Function<PredictionStatistics, M> found) {
        var seen = new PredictionStatistics(filter);
        filter.course().on(PredictionObserved.class).then(seen::onPredictionEvent);
        return () -> found.apply(seen);
    }

    /// Measures the time from the start of a move to the failure that it avoided.
    static Supplier<Samples> leadTime(TagFilter filter) {
        var samples = new Samples();
        var begun = new HashMap<NodeId, SimTime>(); // never iterated
        var course = filter.course();
        course.on(MoveBegun.class).then((entry, it) -> begun.put(it.node(), entry.time()));
        course.on(
                        FailureAvoided.class,
                        (entry, it) -> filter.takes(entry) && filter.is(Tag.NODE, it.node()))
                .then((entry, it) ->
                        samples.add(entry.time().since(begun.get(it.node())).toNanos()));
        return () -> samples;
    }

    private void onPredictionEvent(Trace.Entry entry, PredictionObserved what) {
        switch (what) {
            case MoveBegun _, MachineMeasured _ -> {}
            case MoveFinished(var node, _) -> movesOf(node).add(isSelected(entry, node));
            case FailureAvoided(var node) -> {
                avoidedFailures += isSelected(entry, node) ? 1 : 0;
                movesOf(node).pollLast();
            }
            case FailureMissed(var node) -> missedFailures += isSelected(entry, node) ? 1 : 0;
        }
    }

    private Deque<Boolean> movesOf(NodeId node) {
        return movesByNode.computeIfAbsent(node.name(), _ -> new ArrayDeque<>());
    }

    private boolean isSelected(Trace.Entry entry, NodeId node) {
        return filter.takes(entry) && filter.is(Tag.NODE, node);
    }

    /// Failures of machines that their nodes had left in time.
    int avoidedFailures() {
        return avoidedFailures;
    }

    /// Failures of machines that still hosted their node.
    int missedFailures() {
        return missedFailures;
    }

    /// Moves that no failure has followed yet.
    int wastedMoves() {
        return (int) movesByNode.values().stream().flatMap(Deque::stream).filter(it -> it).count();
    }
}

package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Explains a linearizability violation: when a [LinearizationSearch] cannot linearize a call, this
/// class picks the few earlier calls that best show the contradiction and builds the [Anomaly].
final class AnomalyExplainer {

    private static final int MAX_CITED_CALLS = 4;

    private final Call failingCall;
    private final List<Call> earlierCalls; // latest first

    private AnomalyExplainer(Call failingCall, List<Call> calls) {
        this.failingCall = failingCall;
        earlierCalls =
                calls.reversed().stream()
                        .filter(call ->
                                call.invocationIndex() < failingCall.responseIndex()
                                        && !call.equals(failingCall))
                        .toList();
    }

    /// Names the calls that last changed or saw what a call disagrees about.
    static Anomaly explain(Call stuck, List<Call> calls) {
        var witness = new AnomalyExplainer(stuck, calls);
        return stuck.isSnapshot() ? witness.explainSnapshot() : witness.explainValue();
    }

    /// For a list that only grows, an acknowledged item that a read lacks says it all.
    private Anomaly explainValue() {
        var seen = Set.copyOf(failingCall.snapshotItems());
        return lastReturnedCall(call -> call.is(Operation.APPEND) && !seen.contains(call.item()))
                .filter(_ ->
                        failingCall.is(Operation.READ)
                                && earlierCalls.stream().noneMatch(it -> it.is(Operation.WRITE)))
                .map(append -> anomalyCiting(append::equals))
                .orElseGet(() -> anomalyCiting(_ -> true));
    }

    private Anomaly explainSnapshot() {
        var added = itemsOfEarlierCalls(call -> call.is(Operation.ADD));
        var unwritten =
                failingCall.snapshotItems().stream()
                        .filter(item -> !added.contains(item))
                        .findFirst();
        if (unwritten.isPresent()) {
            return new Anomaly(
                    failingCall.responseIndex(),
                    "%s saw '%s', which no call had added"
                            .formatted(failingCall.describe(), unwritten.get()),
                    List.of(failingCall.invocationIndex()),
                    List.of(unwritten.get()),
                    failingCall.namesInAddress().collect(Collectors.toSet()));
        }
        var listed = Set.copyOf(failingCall.snapshotItems());
        var removed = itemsOfEarlierCalls(call -> call.mayMutate() && !call.is(Operation.ADD));
        Predicate<String> isMissing = item -> !listed.contains(item) && !removed.contains(item);
        return lastReturnedCall(call -> call.is(Operation.ADD) && isMissing.test(call.item()))
                .map(add -> anomalyCiting(add::equals))
                .or(() ->
                        lastReturnedCall(call -> call.is(Operation.LIST))
                                .flatMap(list ->
                                        list.snapshotItems().stream()
                                                .filter(isMissing)
                                                .findFirst()
                                                .map(item ->
                                                        anomalyCiting(call ->
                                                                call.equals(list)
                                                                        || call.item()
                                                                                .equals(item)))))
                .orElseGet(() -> anomalyCiting(_ -> true));
    }

    private Set<String> itemsOfEarlierCalls(Predicate<Call> filter) {
        return earlierCalls.stream().filter(filter).map(Call::item).collect(Collectors.toSet());
    }

    private Optional<Call> lastReturnedCall(Predicate<Call> filter) {
        return earlierCalls.stream()
                .filter(call -> call.responseIndex() < failingCall.invocationIndex())
                .filter(filter)
                .findFirst();
    }

    private Anomaly anomalyCiting(Predicate<Call> filter) {
        return Anomaly.noValidOrder(
                failingCall,
                earlierCalls.stream()
                        .filter(filter)
                        .filter(this::isRelatedToFailingCall)
                        .limit(MAX_CITED_CALLS)
                        .toList());
    }

    private boolean isRelatedToFailingCall(Call call) {
        if (failingCall.operation().isOfLocks()) {
            return call.responseIndex() < failingCall.responseIndex();
        }
        if (failingCall.operation().isOfSets()
                && !failingCall.isSnapshot()
                && !call.item().equals(failingCall.item())) {
            return false;
        }
        return call.mayMutate() || call.responseIndex() < failingCall.invocationIndex();
    }
}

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

    private static final int NAMED = 4;

    private final Call stuck;
    private final List<Call> earlier; // latest first

    private AnomalyExplainer(Call stuck, List<Call> calls) {
        this.stuck = stuck;
        earlier =
                calls.reversed().stream()
                        .filter(call -> call.begin() < stuck.end() && !call.equals(stuck))
                        .toList();
    }

    /// Names the calls that last changed or saw what a call disagrees about.
    static Anomaly of(Call stuck, List<Call> calls) {
        var witness = new AnomalyExplainer(stuck, calls);
        return stuck.isSnapshot() ? witness.ofSnapshot() : witness.ofValue();
    }

    /// For a list that only grows, an acknowledged item that a read lacks says it all.
    private Anomaly ofValue() {
        var seen = Set.copyOf(stuck.items());
        return lastReturned(call -> call.is(Operation.APPEND) && !seen.contains(call.item()))
                .filter(_ ->
                        stuck.is(Operation.READ)
                                && earlier.stream().noneMatch(it -> it.is(Operation.WRITE)))
                .map(append -> naming(append::equals))
                .orElseGet(() -> naming(_ -> true));
    }

    private Anomaly ofSnapshot() {
        var added = items(call -> call.is(Operation.ADD));
        var unwritten = stuck.items().stream().filter(item -> !added.contains(item)).findFirst();
        if (unwritten.isPresent()) {
            return new Anomaly(
                    stuck.end(),
                    "%s saw '%s', which no call had added"
                            .formatted(stuck.describe(), unwritten.get()),
                    List.of(stuck.begin()),
                    List.of(unwritten.get()),
                    stuck.servers().collect(Collectors.toSet()));
        }
        var listed = Set.copyOf(stuck.items());
        var removed = items(call -> call.mutates() && !call.is(Operation.ADD));
        Predicate<String> isMissing = item -> !listed.contains(item) && !removed.contains(item);
        return lastReturned(call -> call.is(Operation.ADD) && isMissing.test(call.item()))
                .map(add -> naming(add::equals))
                .or(() ->
                        lastReturned(call -> call.is(Operation.LIST))
                                .flatMap(list ->
                                        list.items().stream()
                                                .filter(isMissing)
                                                .findFirst()
                                                .map(item ->
                                                        naming(call ->
                                                                call.equals(list)
                                                                        || call.item()
                                                                                .equals(item)))))
                .orElseGet(() -> naming(_ -> true));
    }

    private Set<String> items(Predicate<Call> filter) {
        return earlier.stream().filter(filter).map(Call::item).collect(Collectors.toSet());
    }

    private Optional<Call> lastReturned(Predicate<Call> filter) {
        return earlier.stream()
                .filter(call -> call.end() < stuck.begin())
                .filter(filter)
                .findFirst();
    }

    private Anomaly naming(Predicate<Call> filter) {
        return Anomaly.unordered(
                stuck,
                earlier.stream().filter(filter).filter(this::isRelated).limit(NAMED).toList());
    }

    private boolean isRelated(Call call) {
        if (stuck.operation().isOfLocks()) {
            return call.end() < stuck.end();
        }
        if (stuck.operation().isOfSets()
                && !stuck.isSnapshot()
                && !call.item().equals(stuck.item())) {
            return false;
        }
        return call.mutates() || call.end() < stuck.begin();
    }
}

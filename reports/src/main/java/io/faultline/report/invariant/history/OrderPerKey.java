package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks per-key ordering in a client history, as a message log guarantees it: if one item was
/// acknowledged before another of the same key was written, reads must list them in that order. The
/// key of an item is the part before its last dash. Only the first copy of an item counts, so
/// redelivery is allowed.
final class OrderPerKey {

    private final List<Anomaly> anomalies = new ArrayList<>();

    /// The invocations of the writes that were found after an earlier write of their key.
    private final Set<Integer> orderedWriteEntries = new HashSet<>();

    private OrderPerKey() {}

    static HistoryCheckResult check(ClientHistory log) {
        var check = new OrderPerKey();
        for (var history : log.collectionHistories()) {
            var adds =
                    history.callsOf(Operation.ADD).stream()
                            .collect(Collectors.groupingBy(Call::item));
            var reported = new HashSet<List<String>>();
            for (var read : log.listCalls(history)) {
                check.firstInversion(read, adds)
                        .filter(_ -> reported.add(read.values()))
                        .ifPresent(check.anomalies::add);
            }
        }
        return HistoryCheckResult.of(
                check.anomalies,
                log.incompletenessReason()
                        .or(() ->
                                Optional.of(
                                                "no read listed two successive writes of one key,"
                                                        + " so nothing was checked")
                                        .filter(_ -> check.orderedWriteEntries.isEmpty())),
                "the items of each key are in order (%s compared)"
                        .formatted(Quantity.count(check.orderedWriteEntries.size(), "write")));
    }

    private Optional<Anomaly> firstInversion(Call read, Map<String, List<Call>> adds) {
        var latest = new HashMap<String, Call>(); // by key: the listed write that began last
        for (var item : new LinkedHashSet<>(read.snapshotItems())) {
            var writes = adds.getOrDefault(item, List.of());
            if (writes.size() != 1) {
                continue; // An item that was written twice has no single place in the order.
            }
            var write = writes.getFirst();
            var key = item.substring(0, item.lastIndexOf('-') + 1);
            var before = latest.getOrDefault(key, write);
            if (write.responseIndex() < before.invocationIndex()) {
                return Optional.of(
                        Anomaly.of(
                                read,
                                List.of(write, before),
                                "%s has '%s' before '%s', which was acknowledged before '%s' was written"
                                        .formatted(
                                                read.values().getFirst(),
                                                before.item(),
                                                item,
                                                before.item())));
            }
            if (before.responseIndex() < write.invocationIndex()) {
                orderedWriteEntries.add(write.invocationIndex());
            }
            latest.put(key, write.invocationIndex() < before.invocationIndex() ? before : write);
        }
        return Optional.empty();
    }
}

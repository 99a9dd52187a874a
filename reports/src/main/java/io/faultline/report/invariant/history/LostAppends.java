package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.ItemCounts.Loss;
import io.faultline.report.text.Quantity;

import java.util.Comparator;
import java.util.List;

/// Finds lost writes in a history of list-append transactions: committed appends that the last read
/// of their list lacks, which violate `at-least-once`.
final class LostAppends {

    private LostAppends() {}

    /// One anomaly for each list whose last read lacks a committed append, in trace order.
    static List<Anomaly> in(List<ObjectHistory> databases) {
        return databases.stream()
                .flatMap(database -> Transaction.listHistories(database).stream())
                .flatMap(list ->
                        new ItemCounts(Delivery.withOnlyLastReads(list))
                                .findLosses().stream().limit(1))
                .map(LostAppends::anomaly)
                .sorted(Comparator.comparingInt(Anomaly::entry))
                .toList();
    }

    private static Anomaly anomaly(Loss loss) {
        var read = loss.read();
        var first = loss.first();
        return Anomaly.of(
                read,
                List.of(first, loss.lastMissingWrite()),
                "the last read of %s (%s, call %s) lacks %s%s %s (%s, call %s)"
                        .formatted(
                                read.object(),
                                read.client(),
                                read.id(),
                                Quantity.count(loss.missingCount(), "committed append"),
                                loss.missingCount() == 1 ? ":" : ", beginning with",
                                first.item(),
                                first.client(),
                                first.id()));
    }
}

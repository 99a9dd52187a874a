package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Finds lost and duplicated items in the client history of a set or queue, by counting each item's
/// writes and removals and comparing them with what each read returned.
final class ItemCounts {

    /// Acknowledged writes that a read lacks.
    ///
    /// @param first the one that was acknowledged first
    /// @param openTakes how many of them unanswered takes may have removed
    record Loss(Call read, int count, Call first, Call last, int openTakes) {}

    /// An item that a read found more often than it was written.
    record Duplicate(Call read, String item, int copies, int writes, Call write) {
        String describe() {
            return "'%s' was %s %s, but written %s"
                    .formatted(
                            item,
                            read.is(Operation.TAKE) ? "taken" : "stored",
                            Quantity.count(copies, "time"),
                            writes == 1 ? "once" : Quantity.count(writes, "time"));
        }

        /// @param receivers the hosts of the attempts of its write that may have taken effect
        String describe(List<String> receivers) {
            var stored = "'%s' was stored %s".formatted(item, Quantity.count(copies, "time"));
            if (receivers.size() == 1) {
                return "%s from a single request to %s".formatted(stored, receivers.getFirst());
            }
            var hosts =
                    receivers.stream().distinct().count() == 1
                            ? receivers.subList(0, 1)
                            : receivers;
            return "%s: its request was sent %s, to %s, and the endpoint is not idempotent"
                    .formatted(
                            stored,
                            Quantity.count(receivers.size(), "time"),
                            String.join(", then ", hosts));
        }
    }

    /// The calls on one item.
    private static final class Item {
        private final List<Call> adds = new ArrayList<>();
        private final List<Integer> addBegins = new ArrayList<>();
        private final List<Call> acknowledged = new ArrayList<>(); // in order of response
        private final List<Integer> takeEnds = new ArrayList<>();
        // By invocation: the latest response to any remove so far.
        private final TreeMap<Integer, Integer> removes = new TreeMap<>();
        private int removals;
    }

    private final boolean isQueue;
    private final Map<String, Item> items = new LinkedHashMap<>();
    private final List<Integer> openTakes = new ArrayList<>();
    private final List<Call> responses;
    private final List<String> expectedItems;
    private final int firstAcknowledgedEntry;

    ItemCounts(ObjectHistory history) {
        isQueue = history.type() == ObjectHistory.Type.QUEUE;
        firstAcknowledgedEntry = history.firstAcknowledged(Operation.ADD);
        history.calls().forEach(this::recordInvocation);
        responses =
                history.calls().stream()
                        .filter(call -> !call.isOpen())
                        .sorted(Comparator.comparingInt(Call::end))
                        .toList();
        for (var call : responses) {
            if (call.is(Operation.ADD) && (!isQueue || call.mutates())) {
                item(call).acknowledged.add(call);
            } else if (call.is(Operation.TAKE) && !call.isSnapshot()) {
                item(call).takeEnds.add(call.end());
            }
        }
        expectedItems =
                items.entrySet().stream()
                        .filter(it ->
                                it.getValue().acknowledged.size()
                                        > (isQueue ? it.getValue().removals : 0))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    private Item item(Call call) {
        return items.computeIfAbsent(call.item(), _ -> new Item());
    }

    private void recordInvocation(Call call) {
        if (call.is(Operation.ADD)) {
            item(call).adds.add(call);
            item(call).addBegins.add(call.begin());
        } else if (call.is(Operation.TAKE) && call.isOpen()) {
            openTakes.add(call.begin());
        } else if (call.mutates()) {
            var item = item(call);
            item.removals++;
            int latest = item.removes.isEmpty() ? 0 : item.removes.lastEntry().getValue();
            item.removes.put(call.begin(), Math.max(latest, call.end()));
        }
    }

    /// The reads that could have shown the loss of an acknowledged write.
    List<Call> reads() {
        return responses.stream().filter(this::couldShowLoss).toList();
    }

    private boolean couldShowLoss(Call call) {
        if (call.is(Operation.CONTAINS)) {
            var item = items.get(call.item());
            return call.observes()
                    && item != null
                    && !item.acknowledged.isEmpty()
                    && item.acknowledged.getFirst().end() < call.begin();
        }
        if (call.isSnapshot()) {
            return call.begin() > firstAcknowledgedEntry;
        }
        // A queue that delivered every acknowledged item has lost none.
        return call.is(Operation.TAKE)
                && expectedItems.isEmpty()
                && firstAcknowledgedEntry != Call.NEVER;
    }

    /// In order of response.
    List<Loss> losses() {
        return reads().stream().flatMap(read -> loss(read).stream()).toList();
    }

    /// The writes of the loss that the response at a trace index shows, if it shows one.
    List<Call> lostWrites(int response) {
        return reads().stream()
                .filter(read -> read.end() == response && loss(read).isPresent())
                .flatMap(read -> missingWrites(read).stream())
                .toList();
    }

    private List<Call> missingWrites(Call read) {
        if (read.isSnapshot()) {
            return missingWrites(read, expectedItems, itemCounts(read));
        }
        return read.is(Operation.CONTAINS) && read.result().equals(Call.FALSE)
                ? missingWrites(read, List.of(read.item()), Map.of())
                : List.of();
    }

    private List<Call> missingWrites(
            Call read, Collection<String> names, Map<String, Integer> found) {
        var missing = new ArrayList<Call>();
        for (var name : names) {
            var item = items.get(name);
            int copies = found.getOrDefault(name, 0);
            if (isQueue) {
                var adds = item.acknowledged;
                for (int i = item.removals + copies;
                        i < adds.size() && adds.get(i).end() < read.begin();
                        i++) {
                    missing.add(adds.get(i));
                }
            } else if (copies == 0) {
                survivingAdd(item, read).ifPresent(missing::add);
            }
        }
        return missing;
    }

    private Optional<Loss> loss(Call read) {
        var missing = missingWrites(read);
        int excused = countBefore(openTakes, read.end());
        if (missing.size() <= excused) {
            return Optional.empty();
        }
        var order = Comparator.comparingInt(Call::end);
        return Optional.of(
                new Loss(
                        read,
                        missing.size(),
                        Collections.min(missing, order),
                        Collections.max(missing, order),
                        excused));
    }

    /// An add to a set that was acknowledged before a read, and that no remove can have undone.
    private static Optional<Call> survivingAdd(Item item, Call read) {
        var removed = item.removes.lowerEntry(read.end());
        int since = removed == null ? -1 : removed.getValue();
        var adds = item.acknowledged;
        // Those that returned before the last remove did are undone.
        int first =
                Collections.binarySearch(
                        adds, read.withResponse(since, ""), Comparator.comparingInt(Call::end));
        for (int i = Math.max(first, -1 - first);
                i < adds.size() && adds.get(i).end() < read.begin();
                i++) {
            if (adds.get(i).begin() > since) {
                return Optional.of(adds.get(i));
            }
        }
        return Optional.empty();
    }

    /// The first duplicate of each read, in order of response. Items that no call wrote are
    /// ignored.
    List<Duplicate> duplicates() {
        var duplicates = new ArrayList<Duplicate>();
        for (var read : responses) {
            if (read.is(Operation.LIST)) {
                itemCounts(read).entrySet().stream()
                        .flatMap(it ->
                                duplicate(read, it.getKey(), it.getValue(), read.begin()).stream())
                        .findFirst()
                        .ifPresent(duplicates::add);
            } else if (read.is(Operation.TAKE) && !read.isSnapshot()) {
                duplicate(read, read.item(), 0, read.end() + 1).ifPresent(duplicates::add);
            }
        }
        return duplicates;
    }

    /// @param takenBefore copies that were taken before this entry count as well
    private Optional<Duplicate> duplicate(Call read, String name, int listed, int takenBefore) {
        var item = items.get(name);
        if (item == null) {
            return Optional.empty();
        }
        int copies = listed + countBefore(item.takeEnds, takenBefore);
        int writes = countBefore(item.addBegins, read.end());
        return writes > 0 && copies > writes
                ? Optional.of(new Duplicate(read, name, copies, writes, item.adds.get(writes - 1)))
                : Optional.empty();
    }

    private static Map<String, Integer> itemCounts(Call snapshot) {
        var copies = new LinkedHashMap<String, Integer>();
        snapshot.items().forEach(item -> copies.merge(item, 1, Integer::sum));
        return copies;
    }

    /// The number of entries in a sorted list that precede an entry.
    private static int countBefore(List<Integer> sorted, int entry) {
        return -1 - Collections.binarySearch(sorted, entry, (one, key) -> one < key ? -1 : 1);
    }
}

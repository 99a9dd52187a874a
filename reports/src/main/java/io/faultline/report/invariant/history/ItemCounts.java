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
    /// @param possiblyTakenCount how many of them unanswered takes may have removed
    record Loss(
            Call read,
            int missingCount,
            Call first,
            Call lastMissingWrite,
            int possiblyTakenCount) {}

    /// An item that a read found more often than it was written.
    record Duplicate(Call read, String item, int copyCount, int writeCount, Call write) {
        String describe() {
            return "'%s' was %s %s, but written %s"
                    .formatted(
                            item,
                            read.is(Operation.TAKE) ? "taken" : "stored",
                            Quantity.count(copyCount, "time"),
                            writeCount == 1 ? "once" : Quantity.count(writeCount, "time"));
        }

        String summarize(int attempts) {
            return "'%s' was stored %s: its request was sent %s"
                    .formatted(
                            item,
                            Quantity.count(copyCount, "time"),
                            attempts == 1 ? "once" : Quantity.count(attempts, "time"));
        }

        /// @param receivers the hosts of the attempts of its write that may have taken effect
        String describe(List<String> receivers) {
            var stored = "'%s' was stored %s".formatted(item, Quantity.count(copyCount, "time"));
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
        private final List<Integer> addInvocationIndices = new ArrayList<>();
        private final List<Call> acknowledgedAdds = new ArrayList<>(); // in order of response
        private final List<Integer> takeResponseIndices = new ArrayList<>();
        // By invocation: the latest response to any remove so far.
        private final TreeMap<Integer, Integer> removes = new TreeMap<>();
        private int removalCount;
    }

    private final boolean isQueue;
    private final Map<String, Item> items = new LinkedHashMap<>();
    private final List<Integer> openTakes = new ArrayList<>();
    private final List<Call> responses;
    private final List<String> expectedItems;
    private final int firstAcknowledgedEntry;

    ItemCounts(ObjectHistory history) {
        isQueue = history.type() == ObjectHistory.Type.QUEUE;
        firstAcknowledgedEntry = history.firstResponseIndex(Operation.ADD);
        history.calls().forEach(this::recordInvocation);
        responses =
                history.calls().stream()
                        .filter(call -> !call.hasNoResponse())
                        .sorted(Comparator.comparingInt(Call::responseIndex))
                        .toList();
        for (var call : responses) {
            if (call.is(Operation.ADD) && (!isQueue || call.mayMutate())) {
                itemOf(call).acknowledgedAdds.add(call);
            } else if (call.is(Operation.TAKE) && !call.isSnapshot()) {
                itemOf(call).takeResponseIndices.add(call.responseIndex());
            }
        }
        expectedItems =
                items.entrySet().stream()
                        .filter(it ->
                                it.getValue().acknowledgedAdds.size()
                                        > (isQueue ? it.getValue().removalCount : 0))
                        .map(Map.Entry::getKey)
                        .toList();
    }

    private Item itemOf(Call call) {
        return items.computeIfAbsent(call.item(), _ -> new Item());
    }

    private void recordInvocation(Call call) {
        if (call.is(Operation.ADD)) {
            itemOf(call).adds.add(call);
            itemOf(call).addInvocationIndices.add(call.invocationIndex());
        } else if (call.is(Operation.TAKE) && call.hasNoResponse()) {
            openTakes.add(call.invocationIndex());
        } else if (call.mayMutate()) {
            var item = itemOf(call);
            item.removalCount++;
            int latest = item.removes.isEmpty() ? 0 : item.removes.lastEntry().getValue();
            item.removes.put(call.invocationIndex(), Math.max(latest, call.responseIndex()));
        }
    }

    /// The reads that could have shown the loss of an acknowledged write.
    List<Call> readsThatCouldShowLoss() {
        return responses.stream().filter(this::couldShowLoss).toList();
    }

    private boolean couldShowLoss(Call call) {
        if (call.is(Operation.CONTAINS)) {
            var item = items.get(call.item());
            return call.observesState()
                    && item != null
                    && !item.acknowledgedAdds.isEmpty()
                    && item.acknowledgedAdds.getFirst().responseIndex() < call.invocationIndex();
        }
        if (call.isSnapshot()) {
            return call.invocationIndex() > firstAcknowledgedEntry;
        }
        // A queue that delivered every acknowledged item has lost none.
        return call.is(Operation.TAKE)
                && expectedItems.isEmpty()
                && firstAcknowledgedEntry != Call.NEVER;
    }

    /// In order of response.
    List<Loss> findLosses() {
        return readsThatCouldShowLoss().stream().flatMap(read -> findLoss(read).stream()).toList();
    }

    /// The writes of the loss that the response at a trace index shows, if it shows one.
    List<Call> lostWrites(int response) {
        return readsThatCouldShowLoss().stream()
                .filter(read -> read.responseIndex() == response && findLoss(read).isPresent())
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
                var adds = item.acknowledgedAdds;
                for (int i = item.removalCount + copies;
                        i < adds.size() && adds.get(i).responseIndex() < read.invocationIndex();
                        i++) {
                    missing.add(adds.get(i));
                }
            } else if (copies == 0) {
                survivingAdd(item, read).ifPresent(missing::add);
            }
        }
        return missing;
    }

    private Optional<Loss> findLoss(Call read) {
        var missing = missingWrites(read);
        int excused = countBefore(openTakes, read.responseIndex());
        if (missing.size() <= excused) {
            return Optional.empty();
        }
        var order = Comparator.comparingInt(Call::responseIndex);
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
        var removed = item.removes.lowerEntry(read.responseIndex());
        int since = removed == null ? -1 : removed.getValue();
        var adds = item.acknowledgedAdds;
        // Those that returned before the last remove did are undone.
        int first =
                Collections.binarySearch(
                        adds,
                        read.withResponse(since, ""),
                        Comparator.comparingInt(Call::responseIndex));
        for (int i = Math.max(first, -1 - first);
                i < adds.size() && adds.get(i).responseIndex() < read.invocationIndex();
                i++) {
            if (adds.get(i).invocationIndex() > since) {
                return Optional.of(adds.get(i));
            }
        }
        return Optional.empty();
    }

    /// The first duplicate of each read, in order of response. Items that no call wrote are
    /// ignored.
    List<Duplicate> findDuplicates() {
        var duplicates = new ArrayList<Duplicate>();
        for (var read : responses) {
            if (read.is(Operation.LIST)) {
                itemCounts(read).entrySet().stream()
                        .flatMap(it ->
                                findDuplicate(
                                        read, it.getKey(), it.getValue(), read.invocationIndex())
                                        .stream())
                        .findFirst()
                        .ifPresent(duplicates::add);
            } else if (read.is(Operation.TAKE) && !read.isSnapshot()) {
                findDuplicate(read, read.item(), 0, read.responseIndex() + 1)
                        .ifPresent(duplicates::add);
            }
        }
        return duplicates;
    }

    /// @param takenBefore copies that were taken before this entry count as well
    private Optional<Duplicate> findDuplicate(Call read, String name, int listed, int takenBefore) {
        var item = items.get(name);
        if (item == null) {
            return Optional.empty();
        }
        int copies = listed + countBefore(item.takeResponseIndices, takenBefore);
        int writes = countBefore(item.addInvocationIndices, read.responseIndex());
        return writes > 0 && copies > writes
                ? Optional.of(new Duplicate(read, name, copies, writes, item.adds.get(writes - 1)))
                : Optional.empty();
    }

    private static Map<String, Integer> itemCounts(Call snapshot) {
        var copies = new LinkedHashMap<String, Integer>();
        snapshot.snapshotItems().forEach(item -> copies.merge(item, 1, Integer::sum));
        return copies;
    }

    /// The number of entries in a sorted list that precede an entry.
    private static int countBefore(List<Integer> sorted, int entry) {
        return -1 - Collections.binarySearch(sorted, entry, (one, key) -> one < key ? -1 : 1);
    }
}

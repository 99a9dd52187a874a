package io.faultline.model.effect;

import io.faultline.jdk.TableRow;
import io.faultline.model.effect.Change.Operation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Sums up the net changes of a period. A row that came and went, as in an outbox, is no change.
public final class ChangeSet {
    /// How many copies of each row were added, or removed if negative.
    private final Map<TableRow, Integer> rows = new LinkedHashMap<>();

    private final List<String> calls = new ArrayList<>();

    public void addRows(List<TableRow> removed, List<TableRow> added) {
        removed.forEach(it -> rows.merge(it, -1, Integer::sum));
        added.forEach(it -> rows.merge(it, 1, Integer::sum));
    }

    public void addCall(String name) {
        calls.add(name);
    }

    public List<Change> changes() {
        var changes = new ArrayList<Change>();
        var removedByKey = new LinkedHashMap<List<?>, TableRow>();
        for (var row : copies(-1)) {
            if (row.key().isEmpty()) {
                changes.add(Change.of(row.table(), Operation.DELETE));
            } else {
                removedByKey.put(List.of(row.table(), row.key()), row);
            }
        }
        for (var row : copies(1)) {
            var before = removedByKey.remove(List.of(row.table(), row.key()));
            changes.add(before == null ? Change.ofInsert(row) : Change.ofUpdate(before, row));
        }
        removedByKey.values().forEach(it -> changes.add(Change.of(it.table(), Operation.DELETE)));
        calls.forEach(it -> changes.add(Change.of(it, Operation.CALL)));
        return changes.stream().filter(Change::isSignificant).toList();
    }

    private List<TableRow> copies(int sign) {
        return rows.entrySet().stream()
                .flatMap(it ->
                        Collections.nCopies(Math.max(0, sign * it.getValue()), it.getKey())
                                .stream())
                .toList();
    }
}

package io.faultline.report.invariant.history;

import io.faultline.report.invariant.history.Dependency.Relation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The unobserved tail of one list in the list-append transaction checker ([ListAppend]): the
/// committed appends that no read shows. They follow, in an unknown order, the last append that was
/// read and every reader of that append. Readers reach them through a junction node, so the number
/// of dependencies is the sum of readers and writers rather than their product.
final class ListEnd {

    private static final int NONE = -1;

    private final String key;
    private final int junction;
    private final Map<Integer, String> itemByWriter = new LinkedHashMap<>(); // by writer
    private boolean isJoined;
    private int updater = NONE;

    ListEnd(String key, int junction) {
        this.key = key;
        this.junction = junction;
    }

    void addUnreadAppend(int writer, String item) {
        itemByWriter.put(writer, item);
    }

    /// The dependencies on the writer of the last item that was read.
    List<Dependency> dependenciesOnWriter(int writer) {
        return edgesToAllWriters(Relation.WW, writer);
    }

    /// The dependencies on a transaction that read the longest version of the list, except those
    /// that an earlier call has returned.
    List<Dependency> dependenciesOnReader(int reader) {
        if (itemByWriter.containsKey(reader)) {
            return dependenciesOnUpdater(reader);
        }
        var dependencies = new ArrayList<Dependency>();
        dependencies.add(new Dependency(Relation.RW, reader, junction, key, ""));
        if (!isJoined) {
            isJoined = true;
            dependencies.addAll(edgesToAllWriters(Relation.RW, junction));
        }
        return dependencies;
    }

    /// The junction would lead a reader that is also one of the writers back to itself. A second
    /// such reader is a lost update, for which one edge to the first is enough.
    private List<Dependency> dependenciesOnUpdater(int reader) {
        if (updater == NONE) {
            updater = reader;
            return edgesToAllWriters(Relation.RW, reader);
        }
        return List.of(
                new Dependency(Relation.RW, reader, updater, key, itemByWriter.get(updater)));
    }

    private List<Dependency> edgesToAllWriters(Relation relation, int from) {
        return itemByWriter.entrySet().stream()
                .map(it -> new Dependency(relation, from, it.getKey(), key, it.getValue()))
                .toList();
    }
}

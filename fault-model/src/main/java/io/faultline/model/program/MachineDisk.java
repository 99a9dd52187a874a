package io.faultline.model.program;

import io.faultline.model.Turn;
import io.faultline.model.cluster.NodeDisk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The simulated disk of a [Program], as a key-value store. A crash loses the changes that were not
/// [flushed][#flush], and a wipe erases everything.
///
/// Values are stored by reference, so they should be immutable.
public final class MachineDisk {

    private final Process process;
    private final SortedMap<String, Object> values = new TreeMap<>();
    private final List<Change> unflushedChanges = new ArrayList<>();
    private final Set<String> unreadableKeys = new TreeSet<>();

    /// How many changes have been flushed or lost.
    private long settledChangeCount;

    /// @param previousValue the previous value; null if there was none
    private record Change(String key, Object previousValue) {}

    MachineDisk(Process process) {
        this.process = process;
    }

    /// Stores a value, replacing any value with the same name.
    public void put(String name, Object value) {
        if (value == null) {
            throw new IllegalArgumentException("'" + name + "' needs a value; remove it instead");
        }
        unflushedChanges.add(new Change(name, values.put(name, value)));
        unreadableKeys.remove(name);
    }

    /// Removes a value, if there is one of that name.
    public void remove(String name) {
        if (values.containsKey(name)) {
            unflushedChanges.add(new Change(name, values.remove(name)));
        }
    }

    /// Returns the value stored under a name.
    ///
    /// @param otherwise the result if there is no such value
    /// @throws UncheckedIOException if the disk has corrupted the value
    @SuppressWarnings("unchecked") // The caller has stored it.
    public <T> T get(String name, T otherwise) {
        if (unreadableKeys.contains(name)) {
            throw new UncheckedIOException(
                    new IOException(process.host() + " cannot read '" + name + "' from its disk"));
        }
        return (T) (values.containsKey(name) ? process.here(values.get(name)) : otherwise);
    }

    /// Returns the sorted names that start with a prefix.
    public List<String> names(String prefix) {
        return values.tailMap(prefix).keySet().stream()
                .takeWhile(name -> name.startsWith(prefix))
                .toList();
    }

    /// Makes all changes so far durable, in no virtual time.
    public void flush() {
        markDurableUpTo(settledChangeCount + unflushedChanges.size());
    }

    private void markDurableUpTo(long until) {
        if (until > settledChangeCount) {
            unflushedChanges.subList(0, (int) (until - settledChangeCount)).clear();
            settledChangeCount = until;
        }
    }

    /// Makes all changes so far durable, like `fsync`, and blocks while the node's disk works
    /// through its queue.
    ///
    /// @param takes the duration of the write, unless a fault slows the disk
    /// @throws IOException if the disk fails; nothing is lost as long as the node is up
    public void flush(Duration takes) throws IOException {
        long until = settledChangeCount + unflushedChanges.size();
        var changed = unflushedChanges.stream().map(Change::key).toList();
        var transfer = new NodeDisk.Transfer(true);
        process.machine()
                .awaitOperation(done ->
                        process.host()
                                .storage()
                                .enqueue(
                                        transfer, takes.toNanos(), Turn.DELIVERY.ofNobody(), done));
        if (transfer.hasFailed()) {
            throw new IOException("the disk of " + process.host() + " has failed");
        }
        markDurableUpTo(until);
        if (transfer.isCorrupt()) {
            unreadableKeys.addAll(changed);
        }
    }

    void crash() {
        for (var change : unflushedChanges.reversed()) {
            if (change.previousValue == null) {
                values.remove(change.key);
            } else {
                values.put(change.key, change.previousValue);
            }
        }
        flush();
    }

    void wipe() {
        values.clear();
        flush();
        unreadableKeys.clear();
    }

    @Override
    public String toString() {
        return "disk of "
                + process.host()
                + " with "
                + Collections.unmodifiableSet(values.keySet());
    }
}

package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;
import io.faultline.substitute.rocksdb.ManifestState.Stored;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// One column family of the RocksDB substitute: its options, its table files, and the keys changed
/// since the last flush, which play the role of the memtable. The database's lock guards it.
final class ColumnFamily {

    static final String DEFAULT_NAME = "default";

    /// Approximately what a skip list needs for an entry, besides its key and value.
    private static final int ENTRY_OVERHEAD_BYTES = 24;

    private final OptionSet options;
    private final NavigableSet<byte[]> changedKeys;
    private final List<KeyChange> deletedRanges = new ArrayList<>();
    private volatile Stored storedFiles;
    private volatile long unflushedBytes;
    private volatile long unflushedEntries;

    ColumnFamily(Stored storedFiles, OptionSet options) {
        this.storedFiles = storedFiles;
        this.options = options.copy();
        this.changedKeys = new TreeSet<>(options.keyOrder().comparator());
    }

    static String decodeName(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static byte[] encodeName(String name) {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    int id() {
        return storedFiles.id();
    }

    OptionSet options() {
        return options;
    }

    Stored storedFiles() {
        return storedFiles;
    }

    long unflushedBytes() {
        return unflushedBytes;
    }

    long unflushedEntries() {
        return unflushedEntries;
    }

    /// The native methods of `ColumnFamilyHandle`.
    Object execute(NativeCall call) {
        return switch (call.methodName()) {
            case "getName" -> encodeName(storedFiles.name());
            case "getID" -> id();
            default -> throw call.unsupported();
        };
    }

    /// Applies a change and remembers it for the next flush.
    SortedTree apply(KeyChange change, SortedTree tree) {
        var changed = change.applyTo(tree, options.mergeFunction());
        if (change.kind() == Kind.DELETE_RANGE) {
            deletedRanges.add(change);
        } else {
            changedKeys.add(change.key());
        }
        unflushedEntries++;
        unflushedBytes +=
                ENTRY_OVERHEAD_BYTES
                        + change.key().length
                        + (change.value() == null ? 0 : change.value().length);
        return changed;
    }

    /// Whether an unflushed change may affect the keys between two inclusive bounds.
    ///
    /// @param from null for no bound, like `to`
    boolean hasUnflushedChangesIn(byte[] from, byte[] to) {
        var rest = from == null ? changedKeys : changedKeys.tailSet(from, true);
        var order = changedKeys.comparator();
        return !rest.isEmpty() && (to == null || order.compare(rest.first(), to) <= 0)
                || deletedRanges.stream()
                        .anyMatch(range ->
                                (to == null || order.compare(range.key(), to) <= 0)
                                        && (from == null
                                                || order.compare(from, range.value()) <= 0));
    }

    /// The changes that turn the contents of the tables into the current ones.
    List<KeyChange> unflushedChanges(SortedTree current) {
        var changes = new ArrayList<>(deletedRanges);
        for (var key : changedKeys) {
            var value = current.get(key);
            changes.add(new KeyChange(value == null ? Kind.DELETE : Kind.PUT, 0, key, value));
        }
        return changes;
    }

    /// Notes new files that do not contain the unflushed changes.
    void setStoredFiles(Stored files) {
        storedFiles = files;
    }

    /// Notes new files that contain all changes.
    void markFlushed(Stored files) {
        storedFiles = files;
        changedKeys.clear();
        deletedRanges.clear();
        unflushedBytes = 0;
        unflushedEntries = 0;
    }
}

package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.ManifestState.Stored;
import io.faultline.substitute.rocksdb.RecordFile.Ending;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Recovers a database of the RocksDB substitute when it is opened: reads the manifest, loads the
/// table files, and replays the write-ahead logs according to the `WALRecoveryMode`.
final class DatabaseRecovery {

    /// The values of `WALRecoveryMode`.
    private static final long TOLERATE_CORRUPTED_TAIL = 0;

    private static final long POINT_IN_TIME = 2;
    private static final long SKIP_CORRUPTED = 3;

    private final DatabaseStorage storage;
    private final OptionSet options;
    private final Map<Integer, SortedTree> treesByFamilyId = new HashMap<>();
    private long lastSequenceNumber;

    private DatabaseRecovery(DatabaseStorage storage, OptionSet options) {
        this.storage = storage;
        this.options = options;
    }

    /// Adds the existing column families to the storage, and returns their contents.
    ///
    /// @param wanted the options of the column families to open, by name
    static ReadView recover(
            DatabaseStorage storage,
            OptionSet options,
            Map<String, OptionSet> wanted,
            boolean isReadOnly) {
        var recovery = new DatabaseRecovery(storage, options);
        recovery.loadTables(recovery.loadOrCreateManifest(wanted, isReadOnly), wanted, isReadOnly);
        recovery.replayLogs();
        return new ReadView(recovery.lastSequenceNumber, recovery.treesByFamilyId);
    }

    private ManifestState loadOrCreateManifest(Map<String, OptionSet> wanted, boolean isReadOnly) {
        var current = storage.directory().resolve(ManifestState.CURRENT_FILE);
        if (!wanted.containsKey(ColumnFamily.DEFAULT_NAME)) {
            throw StatusException.invalidArgument("Default column family not specified");
        }
        if (Files.exists(current) && options.isEnabled("errorIfExists") && !isReadOnly) {
            throw StatusException.invalidArgument(
                    storage.directory() + ": exists (error_if_exists is true)");
        }
        if (Files.exists(current) || isReadOnly) {
            return ManifestState.read(storage.directory());
        }
        if (!options.isEnabled("createIfMissing")) {
            throw StatusException.invalidArgument(
                    current + ": does not exist (create_if_missing is false)");
        }
        if (!storage.logFiles().isEmpty()) {
            throw StatusException.corruption(
                    "While creating a new Db, wal_dir contains existing log files: "
                            + storage.logFiles().getFirst().getFileName());
        }
        var comparator = wanted.get(ColumnFamily.DEFAULT_NAME).keyOrder().name().get();
        var state =
                new ManifestState(
                        0,
                        0,
                        List.of(
                                new Stored(
                                        0, ColumnFamily.DEFAULT_NAME, comparator, 0, List.of())));
        storage.initialise(state);
        return state;
    }

    private void loadTables(
            ManifestState state, Map<String, OptionSet> wanted, boolean isReadOnly) {
        var unopened = new ArrayList<String>();
        for (var stored : state.families()) {
            if (wanted.containsKey(stored.name())) {
                loadTables(new ColumnFamily(stored, wanted.get(stored.name())));
            } else {
                unopened.add(stored.name());
            }
        }
        if (!unopened.isEmpty() && !isReadOnly) {
            throw StatusException.invalidArgument(
                    "Column families not opened: " + String.join(", ", unopened));
        }
        storage.resumeFromManifest(state);
        lastSequenceNumber = state.sequenceNumber();
    }

    private void loadTables(ColumnFamily family) {
        var order = family.options().keyOrder();
        if (!order.name().get().equals(family.storedFiles().comparatorName())) {
            throw StatusException.invalidArgument(
                    order.name().get()
                            + ": does not match existing comparator "
                            + family.storedFiles().comparatorName());
        }
        var tree = new SortedTree(order.comparator());
        for (long number : family.storedFiles().tableNumbers()) {
            var file = storage.tableFile(number);
            if (!Files.exists(file)) {
                throw StatusException.corruption("Can't access " + file);
            }
            for (var change : DatabaseFiles.readTable(file)) {
                tree = change.applyTo(tree, family.options().mergeFunction());
            }
        }
        storage.families().put(family.id(), family);
        treesByFamilyId.put(family.id(), tree);
    }

    private void replayLogs() {
        long mode = options.longValue("walRecoveryMode");
        for (var file : storage.logFiles()) {
            long number = DatabaseStorage.fileNumber(file);
            if (storage.families().values().stream()
                    .anyMatch(it -> it.storedFiles().firstLogNumber() <= number)) {
                var log = RecordFile.parse(DatabaseFiles.read(file));
                var ending = replayRecords(log.records(), number) ? log.ending() : Ending.CORRUPT;
                if (ending == Ending.CORRUPT
                        || ending == Ending.TORN && mode != TOLERATE_CORRUPTED_TAIL) {
                    checkDamageTolerated(file, ending, mode);
                    return;
                }
            }
        }
    }

    /// Fails unless recovery may end at the damage in a log, which drops all later records.
    private void checkDamageTolerated(Path file, Ending ending, long mode) {
        if (mode == SKIP_CORRUPTED || !options.isEnabled("paranoidChecks")) {
            throw StatusException.unsupported("skipping damaged log records", file.toString());
        }
        if (mode != POINT_IN_TIME) {
            throw StatusException.corruption("checksum mismatch in " + file);
        }
        for (var family : storage.families().values()) {
            var stored = family.storedFiles();
            if (ending == Ending.CORRUPT
                    && stored.firstLogNumber() > DatabaseStorage.fileNumber(file)
                    && !stored.tableNumbers().isEmpty()) {
                throw StatusException.corruption(
                        "SST file is ahead of WALs in CF " + stored.name());
            }
        }
    }

    /// @return false if a change is invalid, which RocksDB treats like a corrupt record
    private boolean replayRecords(List<byte[]> records, long log) {
        try {
            for (var record : records) {
                var batch = BatchContents.decode(record);
                lastSequenceNumber =
                        Math.max(
                                lastSequenceNumber,
                                batch.sequenceNumber() + batch.sequencedChangeCount() - 1);
                for (var change : batch.changes()) {
                    var family = storage.families().get(change.familyId());
                    if (family != null
                            && family.storedFiles().firstLogNumber() <= log
                            && change.kind() != KeyChange.Kind.LOG_DATA) {
                        treesByFamilyId.compute(
                                family.id(), (_, tree) -> family.apply(change, tree));
                    }
                }
            }
            return true;
        } catch (StatusException _) {
            return false;
        }
    }
}

package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;
import io.faultline.substitute.rocksdb.ManifestState.Stored;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Manages the files of an open database in the RocksDB substitute (write-ahead logs, tables and
/// manifest), and the order in which flushes, compactions and checkpoints write and sync them. The
/// database's lock guards it.
final class DatabaseStorage {

    private static final String LOCK_FILE = "LOCK";

    /// A host runs one process, so only this process can hold the lock of a directory.
    private static final Set<Path> LOCKED_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final Path logDirectory;
    private final Map<Integer, ColumnFamily> families = new TreeMap<>();

    /// Replaced logs that were not synced. They remain only if a flush has failed.
    private final List<WriteAheadLog> unsyncedOldLogs = new ArrayList<>();

    private WriteAheadLog currentLog;
    private long nextFileNumber;
    private long manifestNumber;
    private int lastFamilyId;
    private int disableDeletionsCount;

    DatabaseStorage(Path directory, OptionSet options) {
        var walDir = (String) options.get("walDir");
        this.directory = directory;
        this.logDirectory = walDir.isEmpty() ? directory : Path.of(walDir).toAbsolutePath();
    }

    Path directory() {
        return directory;
    }

    WriteAheadLog currentLog() {
        return currentLog;
    }

    /// The column families that are not dropped, by id.
    Map<Integer, ColumnFamily> families() {
        return families;
    }

    Path tableFile(long number) {
        return directory.resolve(DatabaseFiles.numberedFileName(number, ".sst"));
    }

    /// The log files, oldest first.
    List<Path> logFiles() {
        return files().filter(file -> file.toString().endsWith(".log") && fileNumber(file) >= 0)
                .sorted((a, b) -> Long.compare(fileNumber(a), fileNumber(b)))
                .toList();
    }

    static long fileNumber(Path file) {
        return DatabaseFiles.fileNumber(file.getFileName().toString());
    }

    private Stream<Path> files() {
        return Stream.of(directory, logDirectory)
                .distinct()
                .flatMap(it -> DatabaseFiles.list(it).stream().map(it::resolve));
    }

    void lock() {
        DatabaseFiles.createDirectory(directory);
        DatabaseFiles.createDirectory(logDirectory);
        var file = directory.resolve(LOCK_FILE);
        DatabaseFiles.runIo("open a file for lock", file, () -> DatabaseFiles.create(file).close());
        if (!LOCKED_DIRECTORIES.add(directory.normalize())) {
            throw new StatusException(
                    StatusException.Code.IOError,
                    "lock hold by current process: " + file + ": No locks available");
        }
        nextFileNumber =
                Math.max(1, files().mapToLong(DatabaseStorage::fileNumber).max().orElse(0) + 1);
    }

    /// Closes the logs without syncing them, and releases the lock.
    void closeLogsAndUnlock() {
        unsyncedOldLogs.forEach(WriteAheadLog::close);
        if (currentLog != null) {
            currentLog.close();
        }
        LOCKED_DIRECTORIES.remove(directory.normalize());
    }

    void destroy() {
        if (Files.isDirectory(directory)) {
            lock();
            files().filter(file -> fileNumber(file) >= 0).forEach(DatabaseFiles::delete);
            DatabaseFiles.delete(directory.resolve(ManifestState.CURRENT_FILE));
            DatabaseFiles.delete(directory.resolve(LOCK_FILE));
            DatabaseFiles.delete(logDirectory);
            DatabaseFiles.delete(directory);
            closeLogsAndUnlock();
        }
    }

    /// Creates an empty database.
    void initialise(ManifestState state) {
        state.installAsCurrent(directory, nextFileNumber++);
    }

    /// Continues from a manifest, whose column families the caller adds.
    void resumeFromManifest(ManifestState state) {
        lastFamilyId = state.lastFamilyId();
        for (var family : state.families()) {
            nextFileNumber = Math.max(nextFileNumber, family.firstLogNumber() + 1);
        }
    }

    /// Flushes everything, and continues with a new log and a new manifest. The old ones may end in
    /// a torn record.
    void flushAndRollFiles(ReadView view) {
        switchLog();
        var next = writeTables(families.values(), view, false);
        long number = nextFileNumber++;
        manifestState(view, next).installAsCurrent(directory, number);
        manifestNumber = number;
        unsyncedOldLogs.forEach(WriteAheadLog::close);
        unsyncedOldLogs.clear();
        next.forEach((id, files) -> families.get(id).markFlushed(files));
        deleteObsoleteFiles();
    }

    private void switchLog() {
        var next = new WriteAheadLog(logDirectory, nextFileNumber++);
        if (currentLog != null) {
            unsyncedOldLogs.add(currentLog);
        }
        currentLog = next;
    }

    /// Flushes column families atomically.
    ///
    /// @param compacts whether to replace all their tables by one
    void flush(Collection<ColumnFamily> some, ReadView view, boolean compacts) {
        if (!currentLog.isEmpty()) {
            currentLog.flush();
            switchLog();
        }
        for (var closed : unsyncedOldLogs) {
            if (families.size() > 1) {
                closed.sync(); // Otherwise a part of a batch could survive without the rest.
            }
            closed.close();
        }
        unsyncedOldLogs.clear();
        var chosen =
                families.values().stream()
                        .filter(it -> some.contains(it) || !compacts && it.unflushedEntries() == 0)
                        .toList();
        var next = writeTables(chosen, view, compacts);
        DatabaseFiles.syncDirectory(directory);
        manifestState(view, next).appendToManifest(directory, manifestNumber);
        next.forEach((id, files) -> families.get(id).markFlushed(files));
        deleteObsoleteFiles();
    }

    private Map<Integer, Stored> writeTables(
            Collection<ColumnFamily> some, ReadView view, boolean compacts) {
        var next = new TreeMap<Integer, Stored>();
        for (var family : some) {
            var tables = new ArrayList<>(family.storedFiles().tableNumbers());
            var changes = family.unflushedChanges(view.tree(family));
            if (compacts || !changes.isEmpty() && needsCompaction(family)) {
                tables.clear();
                changes.clear();
                view.tree(family)
                        .forEach((key, value) ->
                                changes.add(new KeyChange(Kind.PUT, 0, key, value)));
            }
            if (!changes.isEmpty()) {
                tables.add(writeTable(changes));
            }
            next.put(family.id(), family.storedFiles().withFiles(currentLog.fileNumber(), tables));
        }
        return next;
    }

    private static boolean needsCompaction(ColumnFamily family) {
        return !family.options().isEnabled("disableAutoCompactions")
                && family.storedFiles().tableNumbers().size()
                        >= family.options().longValue("level0FileNumCompactionTrigger");
    }

    private long writeTable(List<KeyChange> changes) {
        long number = nextFileNumber++;
        DatabaseFiles.writeTable(tableFile(number), changes);
        return number;
    }

    /// The manifest record in which some column families have other files.
    private ManifestState manifestState(ReadView view, Map<Integer, Stored> changed) {
        var all = new TreeMap<Integer, Stored>();
        families.forEach((id, family) -> all.put(id, family.storedFiles()));
        all.putAll(changed);
        return new ManifestState(view.sequence(), lastFamilyId, List.copyOf(all.values()));
    }

    ColumnFamily createFamily(String name, OptionSet options, ReadView view) {
        var comparator = options.keyOrder().name().get();
        var files =
                new Stored(++lastFamilyId, name, comparator, currentLog.fileNumber(), List.of());
        manifestState(view, Map.of(files.id(), files)).appendToManifest(directory, manifestNumber);
        var family = new ColumnFamily(files, options);
        families.put(family.id(), family);
        return family;
    }

    void dropFamily(ColumnFamily family, ReadView view) {
        families.remove(family.id());
        manifestState(view, Map.of()).appendToManifest(directory, manifestNumber);
        deleteObsoleteFiles();
    }

    /// Adds a table whose keys have no unflushed changes.
    void ingestTable(ColumnFamily family, List<KeyChange> changes, ReadView view) {
        var tables = new ArrayList<>(family.storedFiles().tableNumbers());
        tables.add(writeTable(changes));
        DatabaseFiles.syncDirectory(directory);
        var files = family.storedFiles().withFiles(family.storedFiles().firstLogNumber(), tables);
        manifestState(view, Map.of(family.id(), files)).appendToManifest(directory, manifestNumber);
        family.setStoredFiles(files);
    }

    /// Copies the tables into a new database. Everything must have been flushed.
    void writeCheckpoint(Path target, ReadView view) {
        var temporary = target.resolveSibling(target.getFileName() + ".tmp");
        DatabaseFiles.list(temporary).forEach(it -> DatabaseFiles.delete(temporary.resolve(it)));
        DatabaseFiles.createDirectory(temporary);
        for (var table : tableFiles()) {
            DatabaseFiles.writeAndSync(
                    temporary.resolve(table.getFileName()), DatabaseFiles.read(table));
        }
        manifestState(view, Map.of()).installAsCurrent(temporary, manifestNumber);
        DatabaseFiles.rename(temporary, target);
        DatabaseFiles.syncDirectory(target);
    }

    List<Path> tableFiles() {
        return families.values().stream()
                .flatMap(family -> family.storedFiles().tableNumbers().stream())
                .map(this::tableFile)
                .toList();
    }

    Path manifestFile() {
        return directory.resolve(ManifestState.fileName(manifestNumber));
    }

    void disableDeletions() {
        disableDeletionsCount++;
    }

    void enableDeletions(boolean force) {
        disableDeletionsCount = force ? 0 : Math.max(0, disableDeletionsCount - 1);
    }

    private void deleteObsoleteFiles() {
        if (disableDeletionsCount > 0) {
            return;
        }
        var live = new HashSet<>(tableFiles());
        live.add(manifestFile());
        long firstLog =
                families.values().stream()
                        .mapToLong(it -> it.storedFiles().firstLogNumber())
                        .min()
                        .orElse(0);
        files().filter(file -> fileNumber(file) >= 0 && !live.contains(file))
                .filter(file -> !file.toString().endsWith(".log") || fileNumber(file) < firstLog)
                .forEach(DatabaseFiles::delete);
    }
}

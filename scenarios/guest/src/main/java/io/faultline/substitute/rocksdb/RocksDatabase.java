package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;
import io.faultline.substitute.rocksdb.StatusException.Code;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// An open database of the RocksDB substitute, which keeps all data in memory and persists it
/// through a write-ahead log and table files. Writes and flushes hold its monitor; reads use an
/// immutable [ReadView] and never wait.
final class RocksDatabase {

    /// How often RocksDB checks whether a full disk has space again.
    private static final long RESUME_INTERVAL_NANOS = 5_000_000_000L;

    private final String name;
    private final OptionSet options;
    private final DatabaseStorage storage;
    private final boolean isReadOnly;
    private final ColumnFamily defaultFamily;
    private final long defaultFamilyHandle;
    private final AtomicInteger snapshotCount = new AtomicInteger();
    private volatile ReadView view;

    /// The background error, with which every write fails.
    private volatile StatusException backgroundError;

    private long failedAtNanos;
    private int pauseCount;
    private boolean hasUnloggedWrites;
    private boolean isFlushScheduled;
    private boolean isShuttingDown;
    private boolean isClosed;

    /// Opens a database and creates the missing column families.
    ///
    /// @param wanted the options of the column families, by name
    RocksDatabase(
            String name, OptionSet options, Map<String, OptionSet> wanted, boolean isReadOnly) {
        this.name = name;
        this.options = options.copy();
        this.isReadOnly = isReadOnly;
        this.storage = new DatabaseStorage(Path.of(name).toAbsolutePath(), options);
        if (!isReadOnly) {
            storage.lock();
        }
        try {
            view = DatabaseRecovery.recover(storage, options, wanted, isReadOnly);
            var missing = wanted.keySet().stream().filter(it -> familyNamed(it) == null).toList();
            if (!missing.isEmpty()
                    && (isReadOnly || !options.isEnabled("createMissingColumnFamilies"))) {
                throw StatusException.invalidArgument(
                        "Column family not found: " + missing.getFirst());
            }
            if (!isReadOnly) {
                storage.flushAndRollFiles(view);
            }
            missing.forEach(family -> storage.createFamily(family, wanted.get(family), view));
        } catch (RuntimeException e) {
            if (!isReadOnly) {
                storage.closeLogsAndUnlock();
            }
            throw e;
        }
        this.defaultFamily = familyNamed(ColumnFamily.DEFAULT_NAME);
        this.defaultFamilyHandle = NativeHandles.add(defaultFamily);
    }

    String name() {
        return name;
    }

    OptionSet options() {
        return options;
    }

    long defaultFamilyHandle() {
        return defaultFamilyHandle;
    }

    /// The number of unreleased snapshots.
    AtomicInteger snapshotCount() {
        return snapshotCount;
    }

    boolean hasFailed() {
        return backgroundError != null;
    }

    /// @return null if there is none
    synchronized ColumnFamily familyNamed(String family) {
        return families().stream()
                .filter(it -> it.storedFiles().name().equals(family))
                .findFirst()
                .orElse(null);
    }

    synchronized List<ColumnFamily> families() {
        return List.copyOf(storage.families().values());
    }

    /// The column family among a call's arguments, or the default one.
    ColumnFamily familyArgument(NativeCall call) {
        return call.objectOrDefault(ColumnFamily.class, defaultFamily);
    }

    /// The snapshot in read options, or the latest contents.
    ReadView view(OptionSet read) {
        var snapshot = read.referencedObject("snapshot", ReadView.class);
        return snapshot == null ? view : snapshot;
    }

    /// Adds to a ticker, if statistics are enabled.
    void addToTicker(String ticker, long amount) {
        if (options.get("statistics") instanceof TickerCounts tickers) {
            tickers.add(ticker, amount);
        }
    }

    /// The size of a column family's tables.
    long tableBytes(ColumnFamily family) {
        return family.storedFiles().tableNumbers().stream()
                .mapToLong(number -> storage.tableFile(number).toFile().length())
                .sum();
    }

    synchronized void withStorage(Consumer<DatabaseStorage> action) {
        action.accept(storage);
    }

    /// @return the sequence number of the first change
    synchronized long write(OptionSet write, List<KeyChange> changes) {
        if (write.isEnabled("sync") && write.isEnabled("disableWAL")) {
            throw StatusException.invalidArgument("Sync writes has to enable WAL.");
        }
        var batch = new BatchContents(view.sequence() + 1, changes);
        runChange(() -> {
            if (write.isEnabled("disableWAL")) {
                hasUnloggedWrites = true;
            } else {
                appendToLog(batch, write.isEnabled("sync"));
            }
            apply(batch, write.isEnabled("ignoreMissingColumnFamilies"));
        });
        if (options.get("statistics") instanceof TickerCounts tickers) {
            tickers.add("NUMBER_KEYS_WRITTEN", batch.sequencedChangeCount());
            tickers.add("BYTES_WRITTEN", batch.encode().length);
        }
        if (!isFlushScheduled && !familiesNeedingFlush().isEmpty()) {
            isFlushScheduled = true;
            runInBackground(() -> {
                awaitBackgroundWorkResumed();
                isFlushScheduled = false;
                flush(options.isEnabled("atomicFlush") ? families() : familiesNeedingFlush());
            });
        }
        return batch.sequenceNumber();
    }

    private List<ColumnFamily> familiesNeedingFlush() {
        return storage.families().values().stream()
                .filter(it -> it.unflushedBytes() > it.options().longValue("writeBufferSize"))
                .toList();
    }

    private void appendToLog(BatchContents batch, boolean sync) {
        storage.currentLog().add(batch);
        if (sync || !options.isEnabled("manualWalFlush")) {
            storage.currentLog().flush();
        }
        if (sync) {
            storage.currentLog().sync();
            addToTicker("WAL_FILE_SYNCED", 1);
        }
    }

    /// As in RocksDB, the changes before an invalid one take effect.
    private void apply(BatchContents batch, boolean ignoresMissingFamilies) {
        var before = view;
        var trees = new HashMap<>(before.trees());
        try {
            for (var change : batch.changes()) {
                var family = storage.families().get(change.familyId());
                if (family == null && !ignoresMissingFamilies) {
                    throw StatusException.invalidArgument(
                            "Invalid column family specified in write batch");
                }
                if (family != null && change.kind() != Kind.LOG_DATA) {
                    var tree = trees.getOrDefault(family.id(), before.tree(family));
                    trees.put(family.id(), family.apply(change, tree));
                }
            }
        } finally {
            view = new ReadView(before.sequence() + batch.sequencedChangeCount(), trees);
        }
    }

    /// Runs a change, unless an earlier one has failed. After a full disk, and only then, RocksDB
    /// recovers by itself.
    private void runChange(Runnable action) {
        if (isReadOnly) {
            throw new StatusException(
                    Code.NotSupported, "Not supported operation in read only mode.");
        }
        if (backgroundError != null
                && (!backgroundError.isNoSpace()
                        || System.nanoTime() - failedAtNanos < RESUME_INTERVAL_NANOS)) {
            throw backgroundError;
        }
        try {
            if (backgroundError != null) {
                storage.flushAndRollFiles(view);
                backgroundError = null;
            }
            action.run();
        } catch (StatusException e) {
            backgroundError = e;
            failedAtNanos = System.nanoTime();
            if (!options.isEnabled("paranoidChecks")) {
                throw StatusException.unsupported(
                        "errors with paranoidChecks=false", e.getMessage());
            }
            throw e;
        }
    }

    /// Runs a flush on a background thread, so that it is not durable when the caller continues.
    void runInBackground(Runnable flush) {
        Thread.ofPlatform().daemon().name("rocksdb:high").start(() -> runUnlessClosed(flush));
    }

    private synchronized void runUnlessClosed(Runnable flush) {
        try {
            if (!isShuttingDown) {
                flush.run();
            }
        } catch (StatusException _) {
            // The next write reports it.
        }
    }

    /// Waits for a running flush, and holds back later ones.
    synchronized void pauseBackgroundWork() {
        pauseCount++;
    }

    synchronized void resumeBackgroundWork() {
        if (pauseCount == 0) {
            throw StatusException.invalidArgument("InvalidArgument");
        }
        pauseCount--;
        notifyAll();
    }

    private void awaitBackgroundWorkResumed() {
        boolean wasInterrupted = false;
        while (pauseCount > 0) {
            try {
                wait();
            } catch (InterruptedException _) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void flush(Collection<ColumnFamily> families) {
        awaitBackgroundWorkResumed();
        if (isShuttingDown) {
            throw new StatusException(Code.ShutdownInProgress, "Database shutdown");
        }
        runChange(() -> {
            var dirty = families().stream().filter(families::contains);
            var chosen = dirty.filter(it -> it.unflushedEntries() > 0).toList();
            if (options.isEnabled("atomicFlush") && !chosen.isEmpty()) {
                storage.flush(chosen, view, false);
            } else {
                chosen.forEach(family -> storage.flush(List.of(family), view, false));
            }
        });
    }

    /// @param from null for no bound, like `to`
    synchronized void compact(ColumnFamily family, byte[] from, byte[] to) {
        awaitBackgroundWorkResumed();
        if (family.hasUnflushedChangesIn(from, to)) {
            flush(options.isEnabled("atomicFlush") ? families() : List.of(family));
        }
        runChange(() -> {
            if (family.unflushedEntries() == 0 && family.storedFiles().tableNumbers().size() > 1) {
                storage.flush(List.of(family), view, true);
            }
        });
    }

    /// @param flushes whether to write the buffer of `manualWalFlush` first
    synchronized void flushLog(boolean flushes, boolean syncs) {
        runChange(() -> {
            if (flushes) {
                storage.currentLog().flush();
            }
            if (syncs) {
                storage.currentLog().sync();
                addToTicker("WAL_FILE_SYNCED", 1);
            }
        });
    }

    synchronized ColumnFamily createFamily(String family, OptionSet familyOptions) {
        if (familyNamed(family) != null) {
            throw StatusException.invalidArgument("Column family already exists");
        }
        runChange(() -> storage.createFamily(family, familyOptions, view));
        return familyNamed(family);
    }

    synchronized void dropFamily(ColumnFamily family) {
        if (family == defaultFamily) {
            throw StatusException.invalidArgument("Can't drop default column family");
        }
        if (!families().contains(family)) {
            throw StatusException.invalidArgument("Column family already dropped!\n");
        }
        runChange(() -> storage.dropFamily(family, view));
    }

    /// Adds the contents of external tables, atomically and durably.
    synchronized void ingestExternalFiles(ColumnFamily family, List<Path> files) {
        if (files.isEmpty()) {
            throw StatusException.invalidArgument("external_files[0] is empty");
        }
        var changes = new ArrayList<KeyChange>();
        boolean isNewer = snapshotCount.get() > 0;
        for (var file : files) {
            var table = DatabaseFiles.readTable(file);
            var first = table.getFirst().key();
            var last = table.getLast().key();
            if (family.hasUnflushedChangesIn(first, last)) {
                flush(options.isEnabled("atomicFlush") ? families() : List.of(family));
                isNewer = true;
            }
            var tree = view.tree(family);
            isNewer |= tree.range(first, last).size() > 0 || tree.get(last) != null;
            changes.addAll(table);
        }
        var tree = view.tree(family);
        for (var change : changes) {
            tree = change.applyTo(tree, family.options().mergeFunction());
        }
        var trees = new HashMap<>(view.trees());
        trees.put(family.id(), tree);
        var next = new ReadView(view.sequence() + (isNewer ? 1 : 0), trees);
        runChange(() -> storage.ingestTable(family, changes, next));
        view = next;
    }

    synchronized void writeCheckpoint(Path target) {
        if (Files.exists(target)) {
            throw StatusException.invalidArgument("Directory exists");
        }
        flush(families());
        storage.writeCheckpoint(target, view);
    }

    /// Flushes the writes that are not in the log, and stops background work.
    synchronized void shutDown() {
        pauseCount = 0;
        notifyAll();
        if (hasUnloggedWrites && !options.isEnabled("avoidFlushDuringShutdown")) {
            runUnlessClosed(() -> flush(families()));
        }
        isShuttingDown = true;
    }

    /// Does not sync the log.
    synchronized void close() {
        if (!isClosed && !isReadOnly) {
            shutDown();
            isClosed = true;
            try {
                storage.currentLog().flush();
            } catch (StatusException _) {
                // Nothing was promised about buffered records.
            }
            storage.closeLogsAndUnlock();
        }
    }
}

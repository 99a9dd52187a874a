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
    private static final long RESUME_NANOS = 5_000_000_000L;

    private final String name;
    private final OptionSet options;
    private final DatabaseStorage storage;
    private final boolean isReadOnly;
    private final ColumnFamily defaultFamily;
    private final long defaultHandle;
    private final AtomicInteger snapshots = new AtomicInteger();
    private volatile ReadView view;

    /// The background error, with which every write fails.
    private volatile StatusException failure;

    private long failedAt;
    private int pauses;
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
            var missing = wanted.keySet().stream().filter(it -> named(it) == null).toList();
            if (!missing.isEmpty() && (isReadOnly || !options.is("createMissingColumnFamilies"))) {
                throw StatusException.invalid("Column family not found: " + missing.getFirst());
            }
            if (!isReadOnly) {
                storage.restart(view);
            }
            missing.forEach(family -> storage.create(family, wanted.get(family), view));
        } catch (RuntimeException e) {
            if (!isReadOnly) {
                storage.unlock();
            }
            throw e;
        }
        this.defaultFamily = named(ColumnFamily.DEFAULT);
        this.defaultHandle = NativeHandles.add(defaultFamily);
    }

    String name() {
        return name;
    }

    OptionSet options() {
        return options;
    }

    long defaultHandle() {
        return defaultHandle;
    }

    /// The number of unreleased snapshots.
    AtomicInteger snapshots() {
        return snapshots;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /// @return null if there is none
    synchronized ColumnFamily named(String family) {
        return families().stream()
                .filter(it -> it.stored().name().equals(family))
                .findFirst()
                .orElse(null);
    }

    synchronized List<ColumnFamily> families() {
        return List.copyOf(storage.families().values());
    }

    /// The column family among a call's arguments, or the default one.
    ColumnFamily family(NativeCall call) {
        return call.handleOr(ColumnFamily.class, defaultFamily);
    }

    /// The snapshot in read options, or the latest contents.
    ReadView view(OptionSet read) {
        var snapshot = read.pointer("snapshot", ReadView.class);
        return snapshot == null ? view : snapshot;
    }

    /// Adds to a ticker, if statistics are enabled.
    void count(String ticker, long amount) {
        if (options.get("statistics") instanceof TickerCounts tickers) {
            tickers.add(ticker, amount);
        }
    }

    /// The size of a column family's tables.
    long tableBytes(ColumnFamily family) {
        return family.stored().tables().stream()
                .mapToLong(number -> storage.table(number).toFile().length())
                .sum();
    }

    synchronized void withStorage(Consumer<DatabaseStorage> action) {
        action.accept(storage);
    }

    /// @return the sequence number of the first change
    synchronized long write(OptionSet write, List<KeyChange> changes) {
        if (write.is("sync") && write.is("disableWAL")) {
            throw StatusException.invalid("Sync writes has to enable WAL.");
        }
        var batch = new BatchContents(view.sequence() + 1, changes);
        change(() -> {
            if (write.is("disableWAL")) {
                hasUnloggedWrites = true;
            } else {
                log(batch, write.is("sync"));
            }
            apply(batch, write.is("ignoreMissingColumnFamilies"));
        });
        if (options.get("statistics") instanceof TickerCounts tickers) {
            tickers.add("NUMBER_KEYS_WRITTEN", batch.count());
            tickers.add("BYTES_WRITTEN", batch.encode().length);
        }
        if (!isFlushScheduled && !full().isEmpty()) {
            isFlushScheduled = true;
            inBackground(() -> {
                awaitResume();
                isFlushScheduled = false;
                flush(options.is("atomicFlush") ? families() : full());
            });
        }
        return batch.sequence();
    }

    private List<ColumnFamily> full() {
        return storage.families().values().stream()
                .filter(it -> it.unflushedBytes() > it.options().number("writeBufferSize"))
                .toList();
    }

    private void log(BatchContents batch, boolean sync) {
        storage.log().add(batch);
        if (sync || !options.is("manualWalFlush")) {
            storage.log().flush();
        }
        if (sync) {
            storage.log().sync();
            count("WAL_FILE_SYNCED", 1);
        }
    }

    /// As in RocksDB, the changes before an invalid one take effect.
    private void apply(BatchContents batch, boolean ignoresMissingFamilies) {
        var before = view;
        var trees = new HashMap<>(before.trees());
        try {
            for (var change : batch.changes()) {
                var family = storage.families().get(change.family());
                if (family == null && !ignoresMissingFamilies) {
                    throw StatusException.invalid("Invalid column family specified in write batch");
                }
                if (family != null && change.kind() != Kind.LOG_DATA) {
                    var tree = trees.getOrDefault(family.id(), before.tree(family));
                    trees.put(family.id(), family.apply(change, tree));
                }
            }
        } finally {
            view = new ReadView(before.sequence() + batch.count(), trees);
        }
    }

    /// Runs a change, unless an earlier one has failed. After a full disk, and only then, RocksDB
    /// recovers by itself.
    private void change(Runnable action) {
        if (isReadOnly) {
            throw new StatusException(
                    Code.NotSupported, "Not supported operation in read only mode.");
        }
        if (failure != null
                && (!failure.isNoSpace() || System.nanoTime() - failedAt < RESUME_NANOS)) {
            throw failure;
        }
        try {
            if (failure != null) {
                storage.restart(view);
                failure = null;
            }
            action.run();
        } catch (StatusException e) {
            failure = e;
            failedAt = System.nanoTime();
            if (!options.is("paranoidChecks")) {
                throw StatusException.unsupported(
                        "errors with paranoidChecks=false", e.getMessage());
            }
            throw e;
        }
    }

    /// Runs a flush on a background thread, so that it is not durable when the caller continues.
    void inBackground(Runnable flush) {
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
    synchronized void pause() {
        pauses++;
    }

    synchronized void resume() {
        if (pauses == 0) {
            throw StatusException.invalid("InvalidArgument");
        }
        pauses--;
        notifyAll();
    }

    private void awaitResume() {
        boolean wasInterrupted = false;
        while (pauses > 0) {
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
        awaitResume();
        if (isShuttingDown) {
            throw new StatusException(Code.ShutdownInProgress, "Database shutdown");
        }
        change(() -> {
            var dirty = families().stream().filter(families::contains);
            var chosen = dirty.filter(it -> it.unflushedEntries() > 0).toList();
            if (options.is("atomicFlush") && !chosen.isEmpty()) {
                storage.flush(chosen, view, false);
            } else {
                chosen.forEach(family -> storage.flush(List.of(family), view, false));
            }
        });
    }

    /// @param from null for no bound, like `to`
    synchronized void compact(ColumnFamily family, byte[] from, byte[] to) {
        awaitResume();
        if (family.hasUnflushed(from, to)) {
            flush(options.is("atomicFlush") ? families() : List.of(family));
        }
        change(() -> {
            if (family.unflushedEntries() == 0 && family.stored().tables().size() > 1) {
                storage.flush(List.of(family), view, true);
            }
        });
    }

    /// @param flushes whether to write the buffer of `manualWalFlush` first
    synchronized void flushLog(boolean flushes, boolean syncs) {
        change(() -> {
            if (flushes) {
                storage.log().flush();
            }
            if (syncs) {
                storage.log().sync();
                count("WAL_FILE_SYNCED", 1);
            }
        });
    }

    synchronized ColumnFamily create(String family, OptionSet familyOptions) {
        if (named(family) != null) {
            throw StatusException.invalid("Column family already exists");
        }
        change(() -> storage.create(family, familyOptions, view));
        return named(family);
    }

    synchronized void drop(ColumnFamily family) {
        if (family == defaultFamily) {
            throw StatusException.invalid("Can't drop default column family");
        }
        if (!families().contains(family)) {
            throw StatusException.invalid("Column family already dropped!\n");
        }
        change(() -> storage.drop(family, view));
    }

    /// Adds the contents of external tables, atomically and durably.
    synchronized void ingest(ColumnFamily family, List<Path> files) {
        if (files.isEmpty()) {
            throw StatusException.invalid("external_files[0] is empty");
        }
        var changes = new ArrayList<KeyChange>();
        boolean isNewer = snapshots.get() > 0;
        for (var file : files) {
            var table = DatabaseFiles.readTable(file);
            var first = table.getFirst().key();
            var last = table.getLast().key();
            if (family.hasUnflushed(first, last)) {
                flush(options.is("atomicFlush") ? families() : List.of(family));
                isNewer = true;
            }
            var tree = view.tree(family);
            isNewer |= tree.range(first, last).size() > 0 || tree.get(last) != null;
            changes.addAll(table);
        }
        var tree = view.tree(family);
        for (var change : changes) {
            tree = change.applyTo(tree, family.options().merge());
        }
        var trees = new HashMap<>(view.trees());
        trees.put(family.id(), tree);
        var next = new ReadView(view.sequence() + (isNewer ? 1 : 0), trees);
        change(() -> storage.ingest(family, changes, next));
        view = next;
    }

    synchronized void checkpoint(Path target) {
        if (Files.exists(target)) {
            throw StatusException.invalid("Directory exists");
        }
        flush(families());
        storage.checkpoint(target, view);
    }

    /// Flushes the writes that are not in the log, and stops background work.
    synchronized void shutDown() {
        pauses = 0;
        notifyAll();
        if (hasUnloggedWrites && !options.is("avoidFlushDuringShutdown")) {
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
                storage.log().flush();
            } catch (StatusException _) {
                // Nothing was promised about buffered records.
            }
            storage.unlock();
        }
    }
}

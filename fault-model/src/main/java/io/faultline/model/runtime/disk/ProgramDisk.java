package io.faultline.model.runtime.disk;

import io.faultline.kernel.PostedEvent;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.RandomStream;
import io.faultline.linux.Disk;
import io.faultline.linux.Disk.Inode;
import io.faultline.linux.Disk.SyncMode;
import io.faultline.linux.Errno;
import io.faultline.linux.HostFileSystem;
import io.faultline.model.Guest;
import io.faultline.model.Turn;
import io.faultline.model.cluster.NodeDisk.Transfer;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.runtime.disk.UnsyncedWrites.Sync;
import io.faultline.supervisor.file.OpenFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/// The simulated disk of a program's host. The program writes to real files, while this class
/// tracks which changes are not yet durable, and undoes a random part of them at a power failure.
/// It also simulates fsync latency, I/O errors and a full disk.
///
/// [UnsyncedWrites] tracks the data of each file, and [MetadataLog] the directory operations.
/// [Writeback] makes both durable without an fsync.
public final class ProgramDisk implements Disk {

    /// The duration of an fsync in nanoseconds: a fixed part, and a part for each dirty byte.
    private static final long FORCE = 1_000_000;

    private static final long BYTE = 2;

    /// The number of tracked files at which those without unsynced changes are closed.
    private static final int OPEN = 64;

    private final Guest guest;
    private final Path root;
    private final DirectoryEntries names;
    private final MetadataLog log;
    private final CrashPoints crashPoints;
    private final InitialFiles first;

    /// A real directory outside the root, for files that the program can only read.
    private final Path generated;

    private final RandomStream chance;
    private final HostDisks disks;
    private final FileCallObserver calls;
    private final WritebackErrors errors = new WritebackErrors();
    private final Writeback writeback;
    private List<Path> application = List.of();
    private int crashes;

    /// The page cache, in the order of each file's first change.
    private final Map<Inode, UnsyncedWrites> files = new LinkedHashMap<>();

    /// Looked up, never iterated.
    private final Map<Inode, Holes> holes = new HashMap<>();

    /// The blocks that `fallocate` has reserved; looked up, never iterated.
    private final Map<Inode, BitSet> reserved = new HashMap<>();

    /// @param name the file's name when it was mapped
    private record Mapped(
            UnsyncedWrites file, MappedRegion mapping, String name, Description opened) {}

    /// Writable mappings by their first address.
    private final NavigableMap<Long, Mapped> addresses = new TreeMap<>();

    /// Counts how often the page cache was dropped. An fsync ends with the cache it began in.
    private int generation;

    /// @param root the real directory that holds the program's files
    public ProgramDisk(Guest guest, Path root, HostDisks disks) {
        this.guest = guest;
        this.disks = disks;
        this.root = Path.of(FileTree.canonical(root.toString()));
        var kept = this.root.resolveSibling("." + this.root.getFileName());
        FileTree.empty(kept);
        this.names = new DirectoryEntries(this.root, kept.resolve("attic"));
        this.log = new MetadataLog(disks.model(guest.host().id().name()), names::release);
        this.crashPoints =
                new CrashPoints(
                        guest.host(),
                        disks.plannedCrashes(),
                        Kronos.random("crash-points/" + guest));
        this.first = new InitialFiles(this.root, kept.resolve("first"));
        this.generated = kept.resolve("generated");
        this.chance = Kronos.random("disk/" + guest);
        this.calls = new FileCallObserver(guest.host().id(), disks, this::name, crashPoints);
        this.writeback = new Writeback(guest.host(), files.values(), log, errors, this::post);
    }

    private static Path written(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Shows the next process the directories that hold its class path.
    public void showApplication(List<Path> directories) {
        application = directories;
    }

    /// Returns the file system view for a process that starts now.
    ///
    /// @param defaults the text of read-only files by absolute name, for those that the root lacks
    public HostFileSystem folder(List<Path> classPath, Map<String, String> defaults) {
        crashPoints.processStarted(Kronos.currentTime());
        var folder = new RootDirectory(root.toString(), classPath);
        defaults.forEach(
                (name, text) -> folder.addDefault(name, written(Path.of(generated + name), text)));
        folder.addDevices();
        folder.showApplication(application);
        return folder;
    }

    private UnsyncedWrites history(Inode file, String path) {
        var known = files.get(file);
        if (known == null) {
            if (!isOwnRegularFile(Path.of(path))) {
                return null;
            }
            known = new UnsyncedWrites(file, path, log, holes);
            closeSome();
            files.put(file, known);
        }
        return known;
    }

    /// A program may try to write to a library that it has opened for reading.
    ///
    /// @param path a real name, or the link of a descriptor in `/proc`, which outlives the name
    private boolean isOwnRegularFile(Path path) {
        try {
            return Files.isRegularFile(path)
                    && (path.startsWith(root) || Files.readSymbolicLink(path).startsWith(root));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeSome() {
        if (files.size() >= OPEN) {
            files.values()
                    .removeIf(file -> {
                        if (file.isStored()) {
                            file.close();
                        }
                        return file.isStored();
                    });
        }
    }

    @Override
    public long change(Inode file, String path, long from, long length) {
        writeback.expireIfDue();
        var history = history(file, path);
        if (history == null || from < 0 || length < 0) {
            return Math.max(0, length); // The call itself refuses a negative number.
        }
        if (length == ALL && reserved.containsKey(file)) {
            reserved.get(file).clear(block(from + MappedRegion.PAGE - 1), Integer.MAX_VALUE);
        }
        long allocated = length == ALL ? ALL : allocatedFrom(history, from);
        long fitting = allocated >= length || hasRoom() ? length : allocated;
        if (fitting == 0 && length > 0) {
            return -Errno.ENOSPC;
        }
        history.announce(Kronos.currentTime(), path, from, fitting);
        return fitting;
    }

    private static int block(long position) {
        return Math.clamp(position / MappedRegion.PAGE, 0, Integer.MAX_VALUE - 1);
    }

    /// How many bytes can be written at a position without a free block.
    private long allocatedFrom(UnsyncedWrites file, long position) {
        long allocated = file.allocatedFrom(position);
        var blocks = reserved.get(file.inode());
        return blocks == null
                ? allocated
                : Math.max(
                        allocated,
                        (long) blocks.nextClearBit(block(position + allocated)) * MappedRegion.PAGE
                                - position);
    }

    @Override
    public int reserve(Inode file, String path, long from, long length) {
        var history = history(file, path);
        if (history == null || allocatedFrom(history, from) >= length) {
            return 0;
        }
        if (!hasRoom()) {
            return -Errno.ENOSPC;
        }
        reserved.computeIfAbsent(file, _ -> new BitSet())
                .set(block(from), block(from + length + MappedRegion.PAGE - 1));
        return 0;
    }

    @Override
    public void changed(Inode file) {
        var history = files.get(file);
        if (history != null) {
            history.changed();
        }
    }

    @Override
    public void attributesChanged(String path) {
        var real = Path.of(FileTree.canonical(path));
        if (real.startsWith(root)) {
            names.inode(real).ifPresent(log::touch);
        }
    }

    @Override
    public EntryCall changeEntry(String from, String to) {
        writeback.expireIfDue();
        try {
            return names.prepare(
                            from == null ? null : Path.of(from), to == null ? null : Path.of(to))
                    .<EntryCall>map(it -> hasSucceeded -> end(it, hasSucceeded, from, to))
                    .orElse(null);
        } catch (InvalidPathException e) {
            return null;
        }
    }

    @Override
    public EntryCall exchangeEntries(String one, String other) {
        writeback.expireIfDue();
        return names.prepareExchange(Path.of(one), Path.of(other))
                .<EntryCall>map(it ->
                        hasSucceeded -> {
                            if (hasSucceeded) {
                                long now = Kronos.currentTime();
                                log.add(now, it.apply(new SimTime(now)), false);
                                calls.entryChanged(one, other);
                            }
                        })
                .orElse(null);
    }

    private void end(
            DirectoryEntries.Operation operation, boolean hasSucceeded, String from, String to) {
        if (!hasSucceeded) {
            operation.cancel();
            return;
        }
        long now = Kronos.currentTime();
        var change = operation.complete(new SimTime(now));
        if (operation.hasCreatedInode()) {
            holes.remove(change.subject()); // A deleted file may have had the same number.
            reserved.remove(change.subject());
            errors.forget(change.subject());
        }
        log.add(now, change, operation.hasCreatedInode());
        calls.entryChanged(from, to);
    }

    @Override
    public int hiddenLinks(Inode file) {
        return names.hiddenLinks(file);
    }

    @Override
    public boolean hasRoom() {
        return guest.host().storage().hasRoom();
    }

    @Override
    public boolean isStallDue() {
        return crashPoints.isDue(Kronos.currentTime());
    }

    @Override
    public void stall(String call, String path, IntConsumer resumed) {
        var host = guest.host();
        int incarnation = host.incarnation();
        Kronos.observe(new FileCallStalled(host.id(), call, name(path)));
        Runnable resume =
                () -> {
                    if (host.isUp() && host.incarnation() == incarnation) {
                        resumed.accept(0);
                    }
                };
        Kronos.after(
                crashPoints.stall(Kronos.currentTime()) - Kronos.currentTime(),
                Turn.TIMER.ofNobody(),
                () -> post(resume));
    }

    /// The program's name for a real path, or for the link of a descriptor in `/proc`.
    private String name(String path) {
        try {
            var link = Path.of(path);
            var real = link.startsWith(root) ? link : Files.readSymbolicLink(link);
            return real.startsWith(root) ? names.name(real) : "?";
        } catch (IOException | InvalidPathException e) {
            return "?";
        }
    }

    @Override
    public boolean isFailing() {
        return guest.host().storage().isFailing();
    }

    /// A file in the page cache can be read even while the disk is failing.
    @Override
    public int read(Inode file, String path) {
        return files.containsKey(file) || !isOwn(path) || guest.host().storage().tryTransfer()
                ? 0
                : -Errno.EIO;
    }

    /// Whether a file is in the program's root, unlike a library.
    private boolean isOwn(String path) {
        try {
            return Path.of(path).toRealPath().startsWith(root);
        } catch (IOException e) {
            return false; // It has no name any more.
        }
    }

    @Override
    public void reuse(long address, long length) {
        var below = addresses.floorKey(address);
        addresses.subMap(mappedAt(address) == null ? address : below, address + length).clear();
    }

    private Mapped mappedAt(long address) {
        var below = addresses.floorEntry(address);
        return below != null && address - below.getKey() < below.getValue().mapping.length()
                ? below.getValue()
                : null;
    }

    @Override
    public void unmap(long address) {
        var mapped = addresses.remove(address);
        if (mapped != null) {
            mapped.file.unmap(Kronos.currentTime(), mapped.mapping);
        }
    }

    @Override
    public OpenFile open() {
        return new Description();
    }

    @Override
    public void force(long address, long length, IntConsumer stored) {
        var mapped = mappedAt(address);
        if (mapped == null) {
            flush(0, stored, transfer -> !transfer.hasFailed());
        } else {
            long from = mapped.mapping.from() + address - addresses.floorKey(address);
            mapped.opened.forcePages(
                    mapped.file, SyncMode.DATA, from, length, calls.fsync(mapped::name, stored));
        }
    }

    @Override
    public void forceAll(IntConsumer stored) {
        long now = Kronos.currentTime();
        var syncs = new LinkedHashMap<UnsyncedWrites, Sync>();
        files.values().forEach(file -> syncs.put(file, file.beginSync(now, 0, ALL)));
        long bytes =
                syncs.entrySet().stream().mapToLong(it -> it.getKey().bytes(it.getValue())).sum();
        var description = new Description();
        flush(
                bytes,
                stored,
                transfer -> {
                    boolean hasSucceeded = !transfer.hasFailed();
                    for (var each : syncs.entrySet()) {
                        hasSucceeded &=
                                each.getKey().isStored()
                                        || description.finish(
                                                each.getKey(),
                                                SyncMode.FULL,
                                                each.getValue(),
                                                transfer);
                    }
                    if (hasSucceeded) {
                        log.storeUntil(now + 1);
                    }
                    return hasSucceeded;
                });
    }

    /// Syncs one open file, and reports its writeback errors.
    private final class Description implements OpenFile {
        private final WritebackErrors.Cursor cursor = errors.open();

        @Override
        public void map(Inode file, String path, long from, long length, long address) {
            var history = history(file, path);
            if (history != null) {
                var mapping = history.map(path, from, length);
                addresses.put(address, new Mapped(history, mapping, name(path), this));
                writeback.watchMappings();
            }
        }

        @Override
        public void force(
                Inode file,
                String path,
                SyncMode mode,
                long from,
                long length,
                IntConsumer finished) {
            var stored = calls.fsync(() -> name(path), finished);
            var history = files.get(file);
            if (history != null) {
                forcePages(history, mode, from, length, stored);
                return;
            }
            var real = Path.of(FileTree.canonical(path));
            boolean isDirectory = real.startsWith(root) && Files.isDirectory(real);
            Object inode = isDirectory ? names.directory(real) : file;
            long begun = log.nextOrder();
            flush(
                    0,
                    stored,
                    transfer -> {
                        if (!isDirectory && cursor.checkAndAdvance(file) || transfer.hasFailed()) {
                            return false;
                        }
                        log.synced(inode, isDirectory ? SyncMode.FULL : mode, begun);
                        return true;
                    });
        }

        void forcePages(
                UnsyncedWrites file, SyncMode mode, long from, long length, IntConsumer stored) {
            writeback.expireIfDue();
            var sync = file.beginSync(Kronos.currentTime(), from, length);
            flush(file.bytes(sync), stored, transfer -> finish(file, mode, sync, transfer));
        }

        /// An fsync that reports an earlier error returns before it commits the journal or flushes
        /// the disk's cache, so it makes nothing durable.
        private boolean finish(UnsyncedWrites file, SyncMode mode, Sync sync, Transfer transfer) {
            if (transfer.hasFailed()) {
                if (file.bytes(sync) > 0) {
                    errors.add(file.inode());
                }
                file.fail(sync);
            }
            if (cursor.checkAndAdvance(file.inode()) || transfer.hasFailed()) {
                return false;
            }
            if (transfer.isCorrupt()) {
                file.corrupt(sync, chance);
            }
            // Blocks are allocated at writeback, after all other changes to the inode.
            var effective = file.allocates(sync) ? SyncMode.FULL : mode;
            file.complete(sync);
            log.synced(file.inode(), effective, sync.order());
            return true;
        }
    }

    /// Takes the time of an fsync, applies its result, and tells the program.
    ///
    /// @param apply returns whether the fsync succeeds
    private void flush(long bytes, IntConsumer stored, Predicate<Transfer> apply) {
        // Writes have reserved their space, so for a full disk this is no write.
        var transfer = new Transfer(false);
        int begun = generation;
        Runnable end =
                () -> {
                    if (begun == generation) {
                        stored.accept(apply.test(transfer) ? 0 : -Errno.EIO);
                    }
                };
        guest.host()
                .storage()
                .take(transfer, FORCE + BYTE * bytes, Turn.DELIVERY.ofNobody(), () -> post(end));
    }

    private void post(Runnable end) {
        Simulation.current("a disk").post(new Stored(guest, end));
    }

    /// The event that completes a disk operation.
    private static final class Stored extends PostedEvent {
        private final Guest guest;
        private final Runnable end;

        Stored(Guest guest, Runnable end) {
            this.guest = guest;
            this.end = end;
        }

        @Override
        protected void run() {
            end.run();
        }

        @Override
        public Object entity() {
            return guest;
        }

        @Override
        public String signature() {
            return "stored()";
        }
    }

    private void dropCache() {
        files.values().forEach(UnsyncedWrites::close);
        files.clear();
        addresses.clear();
        names.clear();
        errors.clear();
        generation++;
    }

    /// Performs a clean shutdown, which writes back the dirty pages if the disk works.
    public void store() {
        files.values().forEach(writeback::write);
        log.storeUntil(Long.MAX_VALUE);
        var shutdown = log.powerOff(chance, true).failure();
        files.values().forEach(file -> file.lose(Kronos.currentTime(), shutdown, false));
        dropCache();
    }

    /// Replaces the disk with a new one that has only the initial files.
    public void renew() {
        log.storeUntil(Long.MAX_VALUE);
        dropCache();
        holes.clear();
        reserved.clear();
        first.restore();
    }

    /// Simulates a power failure, which loses some or all of the unsynced changes.
    public void powerOff() {
        long now = Kronos.currentTime();
        var host = guest.host().id().name();
        disks.beforeCrash(host, ++crashes);
        writeback.expire();
        var outcome = log.powerOff(chance, chance.nextInt(4) == 0);
        var unsynced = files.values().stream().filter(file -> !file.isStored()).toList();
        var paths = unsynced.isEmpty() ? Map.<Object, String>of() : names.names();
        var named = Set.copyOf(paths.keySet());
        names.undo(outcome.lost());
        if (!unsynced.isEmpty() && !outcome.lost().isEmpty()) {
            names.names().forEach(paths::putIfAbsent);
        }
        var discarded = new DiskLossCollector(unsynced.size());
        discarded.addDirectoryEntries(
                outcome.lost().stream().flatMap(it -> it.report().stream()).toList());
        for (var file : unsynced) {
            var losses = file.lose(now, outcome.failure(), !named.contains(file.key()));
            if (paths.containsKey(file.key())) {
                discarded.add(paths.get(file.key()), losses);
            }
        }
        dropCache();
        disks.afterCrash(
                new DiskLoss(
                        host, crashes, new SimTime(now), discarded.changes(), discarded.omitted()));
    }
}

package io.faultline.model.runtime.disk;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;
import io.faultline.jdk.Folder;
import io.faultline.kernel.PostedEvent;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Guest;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Disk.Transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/// The disk of a program's machine. Its files are real ones, of which only the program's machine
/// knows that some of what is in them would not survive a power cut.
///
/// It does what Linux does with ext4 and XFS: what was written is stored after 30 seconds, and
/// names after 5, all at once and in order; or as soon as any file is forced.
public final class ProgramDisk implements Disk {

    private static final long DATA_STORED = 30_000_000_000L;
    private static final long NAMES_STORED = 5_000_000_000L;

    /// What it takes to force a file, in nanoseconds, and each byte that is to be written.
    private static final long FORCE = 1_000_000;

    private static final long BYTE = 2;

    /// How many files stay open that have nothing to lose.
    private static final int OPEN = 64;

    /// After so many changes it is worth while to look which are stored by now.
    private static final int MANY = 1000;

    private static final long NEVER = Long.MAX_VALUE;

    private final Guest guest;
    private final Path root;
    private final DirectoryEntries names;
    private final InitialFiles first;
    private final Path hosts;
    private final RandomStream chance;
    private final HostDisks disks;
    private int crashes;

    /// In the order in which they were changed first.
    private final Map<Object, UnsyncedWrites> files = new LinkedHashMap<>();

    private record Mapped(UnsyncedWrites file, MappedRegion mapping) {}

    /// Writable mappings by their first address.
    private final NavigableMap<Long, Mapped> addresses = new TreeMap<>();

    /// When names have changed, or may have, of which the disk knows nothing yet.
    private long renamed = NEVER;

    private boolean isWritingBack;

    /// Counts how often the page cache was dropped. An fsync ends with the cache it began in.
    private int generation;

    /// @param root a real folder, which holds the files of the program
    /// @param hosts what `/etc/hosts` says
    public ProgramDisk(Guest guest, Path root, String hosts, HostDisks disks) {
        this.guest = guest;
        this.disks = disks;
        this.root = Path.of(FileTree.canonical(root.toString()));
        var kept = this.root.resolveSibling("." + this.root.getFileName());
        FileTree.empty(kept);
        this.names = new DirectoryEntries(this.root, kept);
        this.first = new InitialFiles(this.root, kept.resolve("first"));
        this.hosts = written(kept.resolve("hosts"), hosts);
        this.chance = Kronos.random("disk/" + guest);
    }

    private static Path written(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Its files, as a program finds them.
    public Folder folder(List<Path> classPath) {
        var folder = new RootDirectory(root.toString(), classPath);
        folder.setHosts(hosts);
        return new Folder() {
            @Override
            public String real(String name) {
                return used(folder.real(name));
            }

            @Override
            public String entry(String name) {
                return used(folder.entry(name));
            }

            @Override
            public void expectLinks() {
                folder.expectLinks();
            }

            private String used(String real) {
                if (real.startsWith(root.toString())) {
                    nameIsUsed();
                }
                return real;
            }

            @Override
            public String seen(String real) {
                return folder.seen(real);
            }

            @Override
            public boolean isOwn(String real) {
                return folder.isOwn(real);
            }
        };
    }

    /// A program names a file, perhaps to create, rename or delete it.
    private void nameIsUsed() {
        long now = Kronos.currentTime();
        if (renamed != NEVER && now - renamed > NAMES_STORED) {
            storeNames();
        }
        renamed = Math.min(renamed, now);
    }

    private void storeNames() {
        if (renamed != NEVER) {
            names.store();
            renamed = NEVER;
        }
    }

    private UnsyncedWrites history(Object file, String path) {
        var known = files.get(file);
        if (known == null) {
            if (!isOwnRegularFile(Path.of(path))) {
                return null;
            }
            known = new UnsyncedWrites(path);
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
            long old = Kronos.currentTime() - DATA_STORED;
            files.values()
                    .removeIf(file -> {
                        file.storeUntil(old);
                        if (file.isStored()) {
                            file.close();
                        }
                        return file.isStored();
                    });
        }
    }

    @Override
    public int change(Object file, String path, long from, long length) {
        if (from < 0 || length < 0) {
            return 0; // The call itself refuses that.
        }
        if (length != ALL && !guest.host().storage().hasRoom()) {
            return -Errno.ENOSPC;
        }
        var history = history(file, path);
        if (history != null) {
            long now = Kronos.currentTime();
            if (history.count() % MANY == 0) {
                history.storeUntil(now - DATA_STORED);
            }
            history.keep(now, path, from, length);
        }
        return 0;
    }

    @Override
    public void changed(Object file, long from, long length) {
        var history = files.get(file);
        if (history != null) {
            history.changed(from, length);
        }
    }

    @Override
    public boolean isFailing() {
        return guest.host().storage().isFailing();
    }

    /// What has been written since the machine has power is in its memory, and can be read from
    /// there.
    @Override
    public int read(Object file, String path) {
        return files.containsKey(file) || !isOwn(path) || guest.host().storage().reads()
                ? 0
                : -Errno.EIO;
    }

    /// Whether a file is one of the program, and no library.
    private boolean isOwn(String path) {
        try {
            return Path.of(path).toRealPath().startsWith(root);
        } catch (IOException e) {
            return false; // It has no name any more.
        }
    }

    @Override
    public void map(Object file, String path, long from, long length, long address) {
        var history = history(file, path);
        if (history != null) {
            addresses.put(address, new Mapped(history, history.map(path, from, length)));
            if (!isWritingBack) {
                isWritingBack = true;
                writeBackLater();
            }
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

    /// Programs write to memory without a word, so the operating system looks for that.
    private void writeBackLater() {
        guest.host().clock().timer(DATA_STORED, Turn.TIMER.ofNobody(), () -> post(this::writeBack));
    }

    private void writeBack() {
        files.values().forEach(UnsyncedWrites::storeMemory);
        isWritingBack = files.values().stream().anyMatch(UnsyncedWrites::isInMemory);
        if (isWritingBack) {
            writeBackLater();
        }
    }

    @Override
    public void unmap(long address) {
        var mapped = addresses.remove(address);
        if (mapped != null) {
            mapped.mapping.unmap();
        }
    }

    @Override
    public void force(Object file, IntConsumer stored) {
        force(files.get(file), stored);
    }

    @Override
    public void force(long address, IntConsumer stored) {
        var mapped = mappedAt(address);
        force(mapped == null ? null : mapped.file, stored);
    }

    /// @param file null if nothing has changed in it
    private void force(UnsyncedWrites file, IntConsumer stored) {
        var transfer = new Transfer(true);
        long count = file == null ? 0 : file.count();
        long bytes = file == null ? 0 : file.unstored();
        int begun = generation;
        Runnable end =
                () -> {
                    if (begun != generation) {
                        return;
                    }
                    if (transfer.hasFailed()) {
                        stored.accept(-Errno.EIO);
                        return;
                    }
                    if (file != null) {
                        if (transfer.isCorrupt()) {
                            file.corrupt(chance);
                        }
                        file.store(count);
                    }
                    storeNames();
                    stored.accept(0);
                };
        guest.host()
                .storage()
                .take(transfer, FORCE + BYTE * bytes, Turn.DELIVERY.ofNobody(), () -> post(end));
    }

    private void post(Runnable end) {
        Simulation.current("a disk").post(new Stored(guest, end));
    }

    /// The event in which something has been stored.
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
        generation++;
    }

    /// All that was written is on the disk, since the machine is shut down.
    public void store() {
        dropCache();
        storeNames();
    }

    /// It is replaced by a new one.
    public void renew() {
        dropCache();
        first.restore();
        names.store();
        renamed = NEVER;
    }

    /// The machine has lost its power, and the disk a part of what was not on it yet, or all.
    public void powerOff() {
        long now = Kronos.currentTime();
        var host = guest.host().id().name();
        disks.beforeCrash(host, ++crashes);
        boolean all = chance.nextInt(4) == 0;
        files.values().forEach(file -> file.storeUntil(now - DATA_STORED));
        int unsynced = (int) files.values().stream().filter(file -> !file.isStored()).count();
        var discarded = new Discarded(unsynced);
        var paths = unsynced == 0 ? Map.<Object, String>of() : names.paths();
        for (var file : files.values()) {
            file.lose(chance, all, Optional.ofNullable(paths.get(file.key())), discarded);
        }
        dropCache();
        if (renamed != NEVER) {
            if (now - renamed <= NAMES_STORED && (all || chance.nextInt(2) == 0)) {
                discarded.addDirectoryEntries(names.restore());
            }
            storeNames();
        }
        disks.afterCrash(
                new DiskLoss(
                        host, crashes, new SimTime(now), discarded.changes(), discarded.omitted()));
    }
}

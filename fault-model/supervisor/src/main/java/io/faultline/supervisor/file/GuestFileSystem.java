package io.faultline.supervisor.file;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;
import io.faultline.jdk.HostFileSystem;
import io.faultline.jdk.Platform;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.MountTable.Mount;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.RealSystem;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The path-based file operations (open, stat, mkdir, rename, remove) of a simulated host's native
/// guests. They are performed on real files, and each change is reported to the simulated disk,
/// which decides what survives a crash.
public final class GuestFileSystem {
    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_REMOVEDIR = 0x200;
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int PERMISSIONS = 0xFFF;

    /// A Unix socket is an empty regular file with the sticky bit, which the disk model can handle.
    private static final int STICKY = 0x200;

    private static final int OWNER_READ = 0x100;
    private static final int OWNER_WRITE = 0x80;

    private final RealSystem real;
    private final HostFiles files;
    private final MountTable mounts;
    private final Disk disk;
    private final LongSupplier clock;
    private final Runnable listener;

    /// The real descriptors that it holds.
    private final Set<Long> descriptors = new HashSet<>();

    /// @param clock the time for timestamps, in nanoseconds since 1970
    /// @param listener notified when closing a file has released a lock
    public GuestFileSystem(
            RealSystem real,
            HostFiles files,
            MountTable mounts,
            Disk disk,
            LongSupplier clock,
            Runnable listener) {
        this.real = real;
        this.files = files;
        this.mounts = mounts;
        this.disk = disk;
        this.clock = clock;
        this.listener = listener;
    }

    public boolean exists(Location location) {
        return files.uncopied(location.name()) != null || statAt(location.real()) == 0;
    }

    public Abi.Stat stat(Location location) {
        var uncopied = files.uncopied(location.name());
        if (uncopied != null) {
            return visible(realStat(files.inTemplate(location.name())), uncopied, Mount.DISK);
        }
        var stat = realStat(location.real());
        return visible(stat, node(stat, location.mount()), location.mount());
    }

    private long statAt(String path) {
        return real.call(
                SystemCall.NEWFSTATAT,
                RealSystem.AT_FDCWD,
                real.path(path),
                real.buffer(),
                AT_SYMLINK_NOFOLLOW);
    }

    private Abi.Stat realStat(String path) {
        ErrnoException.check(statAt(path));
        return Abi.Stat.decode(Abi.struct(real.buffered(Abi.STAT_SIZE)));
    }

    Abi.Stat realStat(long descriptor) {
        real.checked(
                SystemCall.NEWFSTATAT, descriptor, real.path(""), real.buffer(), AT_EMPTY_PATH);
        return Abi.Stat.decode(Abi.struct(real.buffered(Abi.STAT_SIZE)));
    }

    static Disk.Inode inode(Abi.Stat stat) {
        return new Disk.Inode(stat.device(), stat.inode());
    }

    /// Installed files keep their time, by which interpreters validate their caches.
    private FileNode node(Abi.Stat stat, Mount mount) {
        return files.node(
                inode(stat), mount == Mount.INSTALLED ? stat.modified() : Platform.BEGINNING);
    }

    /// Replaces everything that depends on the real file system.
    Abi.Stat visible(Abi.Stat stat, FileNode node, Mount mount) {
        boolean isDirectory = FileType.DIRECTORY.isOf(stat);
        boolean isInstalled = mount == Mount.INSTALLED;
        long links = isInstalled ? 1 : stat.links() - disk.hiddenLinks(inode(stat));
        long size =
                stat.size()
                        - (FileType.LINK.isOf(stat) && !isInstalled
                                ? HostFileSystem.LINK_PREFIX.length()
                                : 0);
        return new Abi.Stat(
                mount.ordinal() + 1,
                node.number(),
                isDirectory ? 1 : links,
                isSocket(stat)
                        ? FileType.SOCKET.stat(stat.mode() & PERMISSIONS & ~STICKY).mode()
                        : stat.mode(),
                isInstalled ? 0 : GuestLauncher.USER,
                isDirectory ? Abi.PAGE : size,
                node.modified(),
                node.changed());
    }

    private static boolean isSocket(Abi.Stat stat) {
        return FileType.REGULAR.isOf(stat)
                && OpenFlags.has(stat.mode(), STICKY)
                && stat.size() == 0;
    }

    /// Creates the file of a Unix socket.
    public void makeSocket(Location location, int mode) {
        open(location, OpenFlags.CREATE | OpenFlags.WRITE_ONLY, mode | STICKY).closed();
    }

    /// As `open(2)`.
    ///
    /// @param mode of a new file, with the umask applied
    public OpenFile open(Location location, int flags, int mode) {
        boolean writes = (flags & OpenFlags.ACCESS_MODE) != OpenFlags.READ_ONLY;
        boolean creates = OpenFlags.has(flags, OpenFlags.CREATE) && !exists(location);
        ErrnoException.failIf(
                !creates
                        && OpenFlags.has(flags, OpenFlags.CREATE)
                        && OpenFlags.has(flags, OpenFlags.EXCLUSIVE),
                Errno.EEXIST);
        ErrnoException.failIf(OpenFlags.has(flags, OpenFlags.TEMPORARY), Errno.EOPNOTSUPP);
        if (writes) {
            requireWritable(location);
        }
        files.copyFile(location.name());
        int kept = flags & (OpenFlags.ACCESS_MODE | Abi.O_DIRECTORY | OpenFlags.PATH);
        int passed =
                kept
                        | Abi.O_NOFOLLOW
                        | OpenFlags.CLOSE_ON_EXEC
                        | OpenFlags.NON_BLOCKING
                        | (creates ? OpenFlags.CREATE : 0);
        LongSupplier open =
                () ->
                        real.call(
                                SystemCall.OPENAT,
                                RealSystem.AT_FDCWD,
                                real.path(location.real()),
                                passed,
                                mode);
        long descriptor =
                creates ? create(location, mode, open) : ErrnoException.check(open.getAsLong());
        var stat = realStat(descriptor);
        if (!creates
                && location.mount() != Mount.INSTALLED
                && !OpenFlags.has(stat.mode(), writes ? OWNER_WRITE : OWNER_READ)) {
            real.call(SystemCall.CLOSE, descriptor); // Root would not be refused.
            throw new ErrnoException(Errno.EACCES);
        }
        descriptors.add(descriptor);
        var file =
                new OpenFile(
                        this,
                        descriptor,
                        flags,
                        stat,
                        node(stat, location.mount()),
                        location.mount());
        if (writes && OpenFlags.has(flags, OpenFlags.TRUNCATE) && stat.size() > 0) {
            file.truncate(0);
        }
        return file;
    }

    /// An unnamed file in memory, as from `memfd_create(2)`.
    public OpenFile anonymous() {
        long descriptor = real.checked(SystemCall.MEMFD_CREATE, real.path("guest"), 1);
        var stat = realStat(descriptor);
        descriptors.add(descriptor);
        return new OpenFile(
                this,
                descriptor,
                OpenFlags.READ_WRITE,
                stat,
                files.created(inode(stat), now()),
                Mount.MEMORY);
    }

    public void makeDirectory(Location location, int mode) {
        ErrnoException.failIf(exists(location), Errno.EEXIST);
        create(
                location,
                mode,
                () ->
                        real.call(
                                SystemCall.MKDIRAT,
                                RealSystem.AT_FDCWD,
                                real.path(location.real()),
                                mode));
    }

    /// The real kernel cannot follow the link, because its target gets a prefix.
    public void makeSymbolicLink(String target, Location location) {
        ErrnoException.failIf(exists(location), Errno.EEXIST);
        mounts.forgetLinks();
        create(
                location,
                -1,
                () ->
                        real.call(
                                SystemCall.SYMLINKAT,
                                real.path(HostFileSystem.LINK_PREFIX + target),
                                RealSystem.AT_FDCWD,
                                real.path(location.real())));
    }

    /// @param mode set afterwards, because the JVM's umask must not matter; negative for none
    private long create(Location location, int mode, LongSupplier call) {
        requireWritable(location);
        ErrnoException.failIf(location.mount() == Mount.DISK && !disk.hasRoom(), Errno.ENOSPC);
        long result = changeEntry(null, location, call);
        if (mode >= 0) {
            real.call(SystemCall.FCHMODAT, RealSystem.AT_FDCWD, real.path(location.real()), mode);
        }
        files.created(inode(realStat(location.real())), now());
        return result;
    }

    public void link(Location from, Location to) {
        prepareMove(from, to);
        changeEntry(
                null,
                to,
                () ->
                        real.call(
                                SystemCall.LINKAT,
                                RealSystem.AT_FDCWD,
                                real.path(from.real()),
                                RealSystem.AT_FDCWD,
                                real.path(to.real()),
                                0));
    }

    public void rename(Location from, Location to) {
        prepareMove(from, to);
        changeEntry(
                from,
                to,
                () ->
                        real.call(
                                SystemCall.RENAMEAT,
                                RealSystem.AT_FDCWD,
                                real.path(from.real()),
                                RealSystem.AT_FDCWD,
                                real.path(to.real())));
    }

    private void prepareMove(Location from, Location to) {
        ErrnoException.failIf(from.mount() != to.mount(), Errno.EXDEV);
        requireWritable(to);
        files.copy(from.name());
        files.copy(to.name());
        if (!FileType.REGULAR.isOf(realStat(from.real()))
                || mounts.linkTarget(to.name()).isPresent()) {
            mounts.forgetLinks();
        }
    }

    public void remove(Location location, boolean isDirectory) {
        requireWritable(location);
        ErrnoException.failIf(location.name().equals("/"), Errno.EBUSY);
        files.copy(location.name());
        if (mounts.linkTarget(location.name()).isPresent()) {
            mounts.forgetLinks();
        }
        changeEntry(
                location,
                null,
                () ->
                        real.call(
                                SystemCall.UNLINKAT,
                                RealSystem.AT_FDCWD,
                                real.path(location.real()),
                                isDirectory ? AT_REMOVEDIR : 0));
    }

    private long changeEntry(Location from, Location to, LongSupplier call) {
        var change =
                disk.changeEntry(from == null ? null : from.real(), to == null ? null : to.real());
        long result = call.getAsLong();
        if (change != null) {
            change.end(result >= 0);
        }
        ErrnoException.check(result);
        // Python, for one, lists a directory again only if its time has changed.
        Stream.of(from, to)
                .filter(Objects::nonNull)
                .forEach(it ->
                        node(realStat(MountTable.parent(it.real())), it.mount()).touch(now()));
        return result;
    }

    public void setPermissions(Location location, int mode) {
        requireWritable(location);
        files.copyFile(location.name());
        var stat = realStat(location.real());
        setPermissions(location.real(), isSocket(stat) ? mode | STICKY : mode);
        node(stat, location.mount()).touchAttributes(now());
    }

    void setPermissions(String path, int mode) {
        real.checked(SystemCall.FCHMODAT, RealSystem.AT_FDCWD, real.path(path), mode & PERMISSIONS);
        disk.attributesChanged(real.readLink(path).orElse(path));
    }

    /// @param time in nanoseconds since 1970
    public void setModified(Location location, long time) {
        requireWritable(location);
        files.copyFile(location.name());
        node(realStat(location.real()), location.mount()).setModified(time, now());
    }

    private static void requireWritable(Location location) {
        ErrnoException.failIf(location.mount() == Mount.INSTALLED, Errno.EROFS);
    }

    /// The entries of an open directory in the order of their names, with the template's files.
    List<DirectoryEntry> list(OpenFile directory, long descriptor, long device) {
        var found = new TreeMap<String, DirectoryEntry>();
        real.checked(SystemCall.LSEEK, descriptor, 0, 0);
        for (long length = 1; length > 0; ) {
            length =
                    real.checked(
                            SystemCall.GETDENTS64, descriptor, real.buffer(), RealSystem.BUFFER);
            DirectoryEntry.decode(Abi.struct(real.buffered(length)))
                    .forEach(entry -> found.put(entry.name(), entry));
        }
        if (directory.mount() == Mount.INSTALLED) {
            found.replaceAll((name, entry) -> new DirectoryEntry(name, 1, entry.type()));
            return List.copyOf(found.values());
        }
        found.replaceAll((name, entry) ->
                new DirectoryEntry(
                        name,
                        files.node(new Disk.Inode(device, entry.inode()), Platform.BEGINNING)
                                .number(),
                        entry.type()));
        var prefix = directory.name().equals("/") ? "" : directory.name();
        files.below(prefix)
                .forEach((name, node) -> {
                    var rest = name.substring(prefix.length() + 1);
                    if (rest.indexOf('/') < 0) {
                        found.put(
                                rest,
                                new DirectoryEntry(rest, node.number(), FileType.REGULAR.code()));
                    }
                });
        return List.copyOf(found.values());
    }

    void close(long descriptor) {
        descriptors.remove(descriptor);
        real.call(SystemCall.CLOSE, descriptor);
    }

    /// Closes the real files that are still open.
    public void closeAll() {
        List.copyOf(descriptors).forEach(this::close);
    }

    RealSystem real() {
        return real;
    }

    MountTable mounts() {
        return mounts;
    }

    Disk disk() {
        return disk;
    }

    long now() {
        return clock.getAsLong();
    }

    void lockReleased() {
        listener.run();
    }
}

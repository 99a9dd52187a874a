package io.faultline.supervisor.file;

import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.FileOperations;
import io.faultline.linux.HostFileSystem;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.MountTable.Mount;
import io.faultline.supervisor.ptrace.RealSystem;

import java.util.ArrayList;
import java.util.function.LongSupplier;

/// The operations of a [GuestFileSystem] that create, rename and remove directory entries.
public final class EntryOperations {
    private static final int LINK_PERMISSIONS = 0x1FF;

    private final GuestFileSystem system;
    private final RealSystem real;
    private final HostFiles files;
    private final MountTable mounts;
    private final FileOperations operations;
    private final FileEvents events;

    EntryOperations(GuestFileSystem system, HostFiles files, FileEvents events) {
        this.system = system;
        this.real = system.real();
        this.files = files;
        this.mounts = system.mounts();
        this.operations = system.operations();
        this.events = events;
    }

    public void makeDirectory(Location location, int mode) {
        ErrnoException.failIf(system.exists(location), Errno.EEXIST);
        files.directoryModeSet(mode);
        FileOperations.Call<RuntimeException> call =
                () ->
                        real.call(
                                SystemCall.MKDIRAT,
                                RealSystem.AT_FDCWD,
                                real.path(location.real()),
                                mode);
        create(
                location,
                FileType.DIRECTORY,
                mode,
                () ->
                        location.mount() == Mount.DISK
                                ? operations.makeDirectory(location.real(), call)
                                : call.run());
    }

    /// The real kernel cannot follow the link, because its target gets a prefix.
    public void makeSymbolicLink(String target, Location location) {
        ErrnoException.failIf(target.isEmpty(), Errno.ENOENT);
        ErrnoException.failIf(system.exists(location), Errno.EEXIST);
        mounts.forgetLinks();
        create(
                location,
                FileType.LINK,
                LINK_PERMISSIONS,
                () ->
                        operations.create(
                                location.real(),
                                () ->
                                        real.call(
                                                SystemCall.SYMLINKAT,
                                                real.path(HostFileSystem.LINK_PREFIX + target),
                                                RealSystem.AT_FDCWD,
                                                real.path(location.real()))));
        if (files.isContainer()) {
            system.node(system.realStat(location.real())).linkTarget = target;
        }
    }

    /// @param mode set afterwards, because the JVM's umask must not matter
    long create(Location location, FileType type, int mode, LongSupplier operation) {
        long result = changeEntries(operation, location);
        if (type != FileType.LINK) {
            int permissions = files.isContainer() ? ContainerFiles.REAL_PERMISSIONS : mode;
            real.call(
                    SystemCall.FCHMODAT,
                    RealSystem.AT_FDCWD,
                    real.path(location.real()),
                    permissions | GuestFileSystem.mark(type));
        }
        var node =
                system.own(
                        files.created(
                                GuestFileSystem.inode(system.realStat(location.real())),
                                system.now()),
                        mode);
        if (files.isContainer()) {
            inheritGroup(node, type, directoryOf(location).ownership);
        }
        events.created(location.real());
        return result;
    }

    private FileNode directoryOf(Location entry) {
        return system.node(system.realStat(MountTable.parent(entry.real())));
    }

    private static void inheritGroup(FileNode node, FileType type, Ownership directory) {
        if ((directory.permissions() & Ownership.SET_GROUP_ID) != 0) {
            node.ownership =
                    new Ownership(
                            node.ownership.owner(),
                            directory.group(),
                            node.ownership.permissions()
                                    | (type == FileType.DIRECTORY ? Ownership.SET_GROUP_ID : 0));
        }
    }

    /// In a sticky directory, only its owner or that of an entry may remove or replace the entry.
    private void requireRemovable(Location entry) {
        if (files.isContainer() && system.exists(entry)) {
            var directory = directoryOf(entry).ownership;
            ErrnoException.failIf(
                    (directory.permissions() & Ownership.STICKY) != 0
                            && !mounts.caller().controls(directory.owner())
                            && !mounts.caller().controls(system.stat(entry).owner()),
                    Errno.EPERM);
        }
    }

    public void link(Location from, Location to) {
        prepareMove(from, to);
        link(from.real(), to, 0);
    }

    /// Gives a name to an open file, which may have none yet.
    public void link(OpenFile file, Location to) {
        ErrnoException.failIf(file.mount() != to.mount(), Errno.EXDEV);
        files.copy(to.name());
        link(file.path(), to, Flag.AT_SYMLINK_FOLLOW.bit());
    }

    private void link(String from, Location to, int flags) {
        changeEntries(
                () ->
                        operations.create(
                                to.real(),
                                () ->
                                        real.call(
                                                SystemCall.LINKAT,
                                                RealSystem.AT_FDCWD,
                                                real.path(from),
                                                RealSystem.AT_FDCWD,
                                                real.path(to.real()),
                                                flags)),
                to);
        events.created(to.real());
    }

    /// @param exchanges whether the two entries are swapped
    public void rename(Location from, Location to, boolean exchanges) {
        prepareMove(from, to);
        requireRemovable(from);
        requireRemovable(to);
        if (exchanges) {
            mounts.forgetLinks();
        }
        var source = events.find(from.real());
        var target = events.find(to.real());
        FileOperations.Call<RuntimeException> call =
                () ->
                        real.call(
                                SystemCall.RENAMEAT2,
                                RealSystem.AT_FDCWD,
                                real.path(from.real()),
                                RealSystem.AT_FDCWD,
                                real.path(to.real()),
                                exchanges ? Flag.RENAME_EXCHANGE.bit() : 0);
        changeEntries(
                () ->
                        exchanges
                                ? operations.exchange(from.real(), to.real(), call)
                                : operations.rename(from.real(), to.real(), call),
                from,
                to);
        if (!from.equals(to)) {
            source.ifPresent(it -> events.moved(it, to.real()));
            target.ifPresent(exchanges ? it -> events.moved(it, from.real()) : events::unlinked);
        }
    }

    private void prepareMove(Location from, Location to) {
        ErrnoException.failIf(from.mount() != to.mount(), Errno.EXDEV);
        GuestFileSystem.requireWritable(to.mount());
        files.copy(from.name());
        files.copy(to.name());
        if (!FileType.REGULAR.isOf(system.realStat(from.real()))
                || mounts.linkTarget(to.name()).isPresent()) {
            mounts.forgetLinks();
        }
    }

    public void remove(Location location, boolean isDirectory) {
        ErrnoException.failIf(location.name().equals("/"), Errno.EBUSY);
        requireRemovable(location);
        files.copy(location.name());
        mounts.forgetDirectory(location.name());
        if (mounts.linkTarget(location.name()).isPresent()) {
            mounts.forgetLinks();
        }
        var entry = events.find(location.real());
        changeEntries(
                () ->
                        operations.delete(
                                location.real(),
                                () ->
                                        real.call(
                                                SystemCall.UNLINKAT,
                                                RealSystem.AT_FDCWD,
                                                real.path(location.real()),
                                                isDirectory ? Flag.AT_REMOVEDIR.bit() : 0)),
                location);
        entry.ifPresent(events::deleted);
    }

    /// Checks the permissions of the entries' directories, which the real kernel skips for root,
    /// and sets their times. Python, for one, lists a directory again only if its time has changed.
    private long changeEntries(LongSupplier operation, Location... entries) {
        var directories = new ArrayList<FileNode>(entries.length);
        for (var entry : entries) {
            GuestFileSystem.requireWritable(entry.mount());
            var directory = system.realStat(MountTable.parent(entry.real()));
            var node = system.node(directory);
            ErrnoException.failIf(node.isReadOnly, Errno.EROFS);
            ErrnoException.failIf(
                    FileType.DIRECTORY.isOf(directory)
                            && !mounts.caller()
                                    .mayAccess(
                                            system.visible(directory, node, entry.mount()),
                                            Credentials.WRITE | Credentials.EXECUTE),
                    Errno.EACCES);
            directories.add(node);
        }
        long result = ErrnoException.check(operation.getAsLong());
        directories.forEach(it -> it.touch(system.now()));
        return result;
    }
}

package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.file.Directory;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.file.MountTable;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.RealSystem;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The simulated kernel's handlers for the system calls that open or inspect files by path, such as
/// `open`, `stat`, `access`, `readlink` and `chdir`.
record PathCalls(Kernel kernel) {
    /// `AT_SYMLINK_NOFOLLOW`.
    static final int NO_FOLLOW = 0x100;

    static final int CREAT_FLAGS = OpenFlags.CREATE | OpenFlags.WRITE_ONLY | OpenFlags.TRUNCATE;
    static final int PERMISSIONS = 0xFFF;

    private static final int AT_EMPTY_PATH = 0x1000;
    private static final int W_OK = 2;
    private static final int OWNER_SHIFT = 6;

    Location resolve(InterceptedCall call, PathArgument argument, boolean follows) {
        var path =
                follows
                        ? kernel.systemFiles().followLink(call.process, argument.path())
                        : argument.path();
        var directory = call.process.directory;
        if (!path.startsWith("/") && argument.directory() != RealSystem.AT_FDCWD) {
            if (!(call.process.descriptors.get(argument.directory()) instanceof Directory file)) {
                throw new ErrnoException(Errno.ENOTDIR);
            }
            directory = file.name();
        }
        return kernel.mounts().resolve(directory, path, follows);
    }

    /// A device or generated file, unless the host has a file of that name.
    private Optional<OpenFileDescription> special(
            InterceptedCall call, Location location, int flags) {
        return kernel.systemFiles()
                .open(call.process, location.name(), flags)
                .filter(_ -> !kernel.files().exists(location));
    }

    long open(InterceptedCall call, PathArgument path, int flags, int mode) {
        boolean creates = OpenFlags.has(flags, OpenFlags.CREATE);
        boolean follows =
                !OpenFlags.has(flags, Abi.O_NOFOLLOW)
                        && !(creates && OpenFlags.has(flags, OpenFlags.EXCLUSIVE));
        var location = resolve(call, path, follows);
        var special = special(call, location, flags);
        if (special.isPresent()) {
            return call.process.descriptors.add(special.get(), flags);
        }
        if (creates
                && !kernel.files().exists(location)
                && OpenFileCalls.stalls(kernel, call, location)) {
            return InterceptedCall.BLOCKED;
        }
        return call.process.descriptors.add(
                kernel.files().open(location, flags, mode & PERMISSIONS & ~call.process.umask),
                flags);
    }

    private Abi.Stat stat(InterceptedCall call, Location location) {
        return special(call, location, OpenFlags.READ_ONLY)
                .map(OpenFileDescription::stat)
                .orElseGet(() -> kernel.files().stat(location));
    }

    long stat(InterceptedCall call, PathArgument path, long result, int flags) {
        Abi.Stat stat;
        if (path.path().isEmpty() && (flags & AT_EMPTY_PATH) != 0) {
            stat =
                    path.directory() == RealSystem.AT_FDCWD
                            ? stat(
                                    call,
                                    resolve(call, new PathArgument(path.directory(), "."), true))
                            : call.process.descriptors.get(path.directory()).stat();
        } else {
            stat = stat(call, resolve(call, path, (flags & NO_FOLLOW) == 0));
        }
        call.memory.write(result, stat.encode());
        return 0;
    }

    long access(InterceptedCall call, PathArgument path, int wanted) {
        var location = resolve(call, path, true);
        int granted = stat(call, location).mode() >> OWNER_SHIFT;
        ErrnoException.failIf(
                (wanted & W_OK) != 0 && location.mount() == MountTable.Mount.INSTALLED,
                Errno.EROFS);
        return (granted & wanted) == wanted ? 0 : -Errno.EACCES;
    }

    long readlink(InterceptedCall call, PathArgument path, long buffer, int size) {
        var location = resolve(call, path, false);
        var target =
                kernel.systemFiles()
                        .linkTarget(call.process, location.name())
                        .or(() -> kernel.mounts().linkTarget(location.name()));
        if (target.isEmpty()) {
            stat(call, location);
            return -Errno.EINVAL;
        }
        var bytes = target.get().getBytes(StandardCharsets.UTF_8);
        int length = Math.clamp(size, 0, bytes.length);
        call.memory.write(buffer, bytes, 0, length);
        return length;
    }

    long chdir(InterceptedCall call, PathArgument path) {
        var location = resolve(call, path, true);
        ErrnoException.failIf(!FileType.DIRECTORY.isOf(stat(call, location)), Errno.ENOTDIR);
        call.process.directory = location.name();
        return 0;
    }

    long getcwd(InterceptedCall call) {
        var bytes = (call.process.directory + '\0').getBytes(StandardCharsets.UTF_8);
        ErrnoException.failIf(bytes.length > call.arg(1), Errno.ERANGE);
        call.memory.write(call.arg(0), bytes);
        return bytes.length;
    }

    long umask(InterceptedCall call) {
        int before = call.process.umask;
        call.process.umask = call.intArg(0) & PERMISSIONS;
        return before;
    }
}

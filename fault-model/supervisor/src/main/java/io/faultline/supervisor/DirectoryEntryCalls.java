package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.GuestLauncher;

import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The simulated kernel's handlers for the system calls that change directory entries and file
/// attributes by path, such as `mkdir`, `unlink`, `rename`, `link` and `chmod`.
record DirectoryEntryCalls(Kernel kernel, PathCalls paths) {
    private static final int RENAME_NOREPLACE = 1;
    private static final long UTIME_NOW = (1L << 30) - 1;
    private static final long UTIME_OMIT = (1L << 30) - 2;
    private static final int TIMESPEC_SIZE = 16;

    /// Makes a change, unless the disk model stalls the call before a crash.
    private long change(InterceptedCall call, PathArgument path, Consumer<Location> change) {
        var location = paths.resolve(call, path, false);
        if (OpenFileCalls.stalls(kernel, call, location)) {
            return InterceptedCall.BLOCKED;
        }
        change.accept(location);
        return 0;
    }

    long mkdir(InterceptedCall call, PathArgument path, int mode) {
        return change(
                call,
                path,
                it ->
                        kernel.files()
                                .makeDirectory(
                                        it, mode & PathCalls.PERMISSIONS & ~call.process.umask));
    }

    long remove(InterceptedCall call, PathArgument path, boolean isDirectory) {
        return change(call, path, it -> kernel.files().remove(it, isDirectory));
    }

    /// Other flags fail as on a file system that does not have them.
    long rename(InterceptedCall call, PathArgument from, PathArgument to, int flags) {
        var target = paths.resolve(call, to, false);
        ErrnoException.failIf((flags & ~RENAME_NOREPLACE) != 0, Errno.EINVAL);
        ErrnoException.failIf(
                flags == RENAME_NOREPLACE && kernel.files().exists(target), Errno.EEXIST);
        return change(call, from, it -> kernel.files().rename(it, target));
    }

    long link(InterceptedCall call, PathArgument from, PathArgument to) {
        return change(call, to, it -> kernel.files().link(paths.resolve(call, from, false), it));
    }

    long symlink(InterceptedCall call, PathArgument path) {
        return change(call, path, it -> kernel.files().makeSymbolicLink(call.pathArg(0), it));
    }

    long chmod(InterceptedCall call, PathArgument path, int mode) {
        kernel.files().setPermissions(paths.resolve(call, path, true), mode);
        return 0;
    }

    /// The one user owns all files that can be changed.
    ///
    /// @param index of the argument with the owner; the group follows it
    long chown(InterceptedCall call, int index) {
        return IntStream.of(call.intArg(index), call.intArg(index + 1))
                        .allMatch(id -> id == -1 || id == GuestLauncher.USER)
                ? 0
                : -Errno.EPERM;
    }

    long utime(InterceptedCall call, PathArgument path) {
        long time =
                call.arg(1) == 0
                        ? kernel.clock().realtime()
                        : call.memory.readLong(call.arg(1) + Long.BYTES) * GuestClock.SECOND;
        kernel.files().setModified(paths.resolve(call, path, true), time);
        return 0;
    }

    /// Without a path, it applies to the descriptor.
    long utimensat(InterceptedCall call) {
        long modified = call.arg(2) + TIMESPEC_SIZE;
        long fraction = call.arg(2) == 0 ? UTIME_NOW : call.memory.readLong(modified + Long.BYTES);
        if (fraction == UTIME_OMIT) {
            return 0;
        }
        long time = fraction == UTIME_NOW ? kernel.clock().realtime() : call.timespec(modified);
        if (call.arg(1) != 0) {
            var path = new PathArgument(call.intArg(0), call.pathArg(1));
            kernel.files()
                    .setModified(
                            paths.resolve(call, path, !call.hasFlag(3, PathCalls.NO_FOLLOW)), time);
        } else if (call.description(0) instanceof OpenFile file) {
            file.setModified(time);
        }
        return 0;
    }

    long truncate(InterceptedCall call, PathArgument path) {
        var file = kernel.files().open(paths.resolve(call, path, true), OpenFlags.WRITE_ONLY, 0);
        file.retain();
        try {
            file.truncate(call.arg(1));
        } finally {
            file.release();
        }
        return 0;
    }
}

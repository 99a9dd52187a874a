package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;
import io.faultline.supervisor.file.Device;
import io.faultline.supervisor.file.Directory;
import io.faultline.supervisor.file.MountTable;
import io.faultline.supervisor.file.MountTable.Location;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// The simulated kernel's handlers for system calls on open files other than reads and writes, such
/// as `fstat`, `getdents64`, `ftruncate` and `fsync`. Syncs block until the simulated disk is done.
record OpenFileCalls(Kernel kernel) {
    /// Blocks a call that changes a file if the disk model has chosen it as a crash point.
    static boolean stalls(Kernel kernel, InterceptedCall call, OpenFile file) {
        return file.mount() == MountTable.Mount.DISK && stalls(kernel, call, file.path());
    }

    static boolean stalls(Kernel kernel, InterceptedCall call, Location location) {
        return location.mount() == MountTable.Mount.DISK && stalls(kernel, call, location.real());
    }

    private static boolean stalls(Kernel kernel, InterceptedCall call, String path) {
        var disk = kernel.host().disk();
        if (call.hasStalled || !disk.isStallDue()) {
            return false;
        }
        call.hasStalled = true;
        kernel.scheduler()
                .awaitDisk(
                        call,
                        done -> disk.stall(call.name.toString(), path, done),
                        _ -> kernel.scheduler().wake(call.thread));
        return true;
    }

    long fstat(InterceptedCall call) {
        call.memory.write(call.arg(1), call.description(0).stat().encode());
        return 0;
    }

    long fchmod(InterceptedCall call) {
        if (call.description(0) instanceof OpenFile file) {
            file.setPermissions(call.intArg(1));
        }
        return 0;
    }

    long getdents(InterceptedCall call) {
        var entries =
                call.description(0, Directory.class, Errno.ENOTDIR).readEntries(call.intArg(2));
        call.memory.write(call.arg(1), entries);
        return entries.length;
    }

    long ftruncate(InterceptedCall call) {
        if (Device.isLog(call.description(0))) {
            return 0;
        }
        var file = call.description(0, OpenFile.class, Errno.EINVAL);
        if (stalls(kernel, call, file)) {
            return InterceptedCall.BLOCKED;
        }
        file.truncate(call.arg(1));
        return 0;
    }

    /// The disk model reserves no blocks, so it answers like a file system without this call.
    long fallocate(InterceptedCall call) {
        var file = call.description(0, OpenFile.class, Errno.ENODEV);
        ErrnoException.failIf(
                file.mount() != MountTable.Mount.MEMORY || call.intArg(1) != 0, Errno.EOPNOTSUPP);
        file.truncate(Math.max(file.size(), call.arg(2) + call.arg(3)));
        return 0;
    }

    long sync(InterceptedCall call, Disk.SyncMode mode) {
        if (Device.isLog(call.description(0))) {
            return 0;
        }
        var file = call.description(0, OpenFile.class, Errno.EINVAL);
        return file.mount() == MountTable.Mount.DISK
                ? awaitSync(call, done -> file.sync(mode, 0, Disk.ALL, done))
                : 0;
    }

    long syncAll(InterceptedCall call) {
        return awaitSync(call, kernel.host().disk()::forceAll);
    }

    private long awaitSync(InterceptedCall call, Consumer<IntConsumer> start) {
        return kernel.scheduler()
                .awaitDisk(call, start, result -> kernel.scheduler().complete(call, result));
    }
}

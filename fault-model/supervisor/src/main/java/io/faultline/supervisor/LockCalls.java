package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.file.FileNode;
import io.faultline.supervisor.file.OpenFile;

import java.nio.ByteBuffer;
import java.util.List;

/// The simulated kernel's handlers for advisory file locks: `flock(2)`, and the record locks of
/// `fcntl(2)`.
record LockCalls(Kernel kernel) {
    private static final int F_GETLK = 5;
    private static final int F_SETLKW = 7;
    private static final int F_OFD_GETLK = 36;
    private static final int F_OFD_SETLKW = 38;
    private static final short F_RDLCK = 0;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;
    private static final int FLOCK_SIZE = 32;

    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int LOCK_UN = 8;

    static boolean isLocking(InterceptedCall call) {
        int command = call.intArg(1);
        return command >= F_GETLK && command <= F_SETLKW
                || command >= F_OFD_GETLK && command <= F_OFD_SETLKW;
    }

    long flock(InterceptedCall call) {
        var file = call.description(0, OpenFile.class, Errno.EINVAL);
        var lock = new FileNode.Lock(file, true, call.hasFlag(1, LOCK_EX), 0, Long.MAX_VALUE);
        return set(call, file.node(), lock, call.hasFlag(1, LOCK_UN), !call.hasFlag(1, LOCK_NB));
    }

    long fcntl(InterceptedCall call) {
        var file = call.description(0, OpenFile.class, Errno.EINVAL);
        int command = call.intArg(1);
        var request = call.memory.struct(call.arg(2), FLOCK_SIZE);
        short type = request.getShort(0);
        long start =
                request.getLong(8)
                        + List.of(0L, file.position(), file.size())
                                .get(Math.clamp(request.getShort(2), 0, 2));
        long length = request.getLong(16);
        var lock =
                new FileNode.Lock(
                        command >= F_OFD_GETLK ? file : call.process,
                        false,
                        type == F_WRLCK,
                        Math.min(start, start + length),
                        length == 0 ? Long.MAX_VALUE : Math.max(start, start + length));
        if (command == F_GETLK || command == F_OFD_GETLK) {
            call.memory.write(
                    call.arg(2),
                    file.node()
                            .conflict(lock)
                            .map(LockCalls::encode)
                            .orElse(request.putShort(0, F_UNLCK)));
            return 0;
        }
        call.process.locked.add(file.node());
        return set(
                call,
                file.node(),
                lock,
                type == F_UNLCK,
                command == F_SETLKW || command == F_OFD_SETLKW);
    }

    private static ByteBuffer encode(FileNode.Lock lock) {
        return Abi.struct(FLOCK_SIZE)
                .putShort(lock.isExclusive() ? F_WRLCK : F_RDLCK)
                .putLong(8, lock.from())
                .putLong(16, lock.to() == Long.MAX_VALUE ? 0 : lock.to() - lock.from())
                .putInt(24, lock.owner() instanceof GuestProcess holder ? holder.id : -1);
    }

    private long set(
            InterceptedCall call,
            FileNode node,
            FileNode.Lock lock,
            boolean unlocks,
            boolean waits) {
        if (unlocks) {
            node.unlock(lock);
        } else if (node.conflict(lock).isEmpty()) {
            node.lock(lock);
        } else {
            return waits
                    ? call.await(
                            () -> node.conflict(lock).isEmpty(), InterceptedCall.OnSignal.RESTART)
                    : -Errno.EAGAIN;
        }
        kernel.scheduler().recheck();
        return 0;
    }
}

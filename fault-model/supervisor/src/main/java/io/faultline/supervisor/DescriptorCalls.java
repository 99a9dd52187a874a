package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.file.EventCounter;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFileDescription;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.file.PipeEnd;
import io.faultline.supervisor.file.UnixSocket;
import io.faultline.supervisor.ptrace.ErrnoException;

import java.util.List;

/// The simulated kernel's handlers for the system calls that manage file descriptors: `close`,
/// `dup`, `fcntl`, `ioctl`, `pipe`, `socketpair` and `eventfd`.
record DescriptorCalls(Kernel kernel) {
    private static final int F_DUPFD = 0;
    private static final int F_GETFD = 1;
    private static final int F_SETFD = 2;
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final int FD_CLOEXEC = 1;

    private static final int FIONREAD = 0x541B;
    private static final int FIONBIO = 0x5421;
    private static final int FIONCLEX = 0x5450;
    private static final int FIOCLEX = 0x5451;

    private static final int CLOSE_RANGE_CLOEXEC = 4;
    private static final int EFD_SEMAPHORE = 1;

    long close(InterceptedCall call) {
        close(call.process, call.intArg(0));
        return 0;
    }

    /// Closing any descriptor of a file releases the process's POSIX locks on it.
    private void close(GuestProcess process, int number) {
        if (process.descriptors.get(number) instanceof OpenFile file
                && process.locked.remove(file.node())) {
            file.node().unlockAll(process);
            kernel.scheduler().recheck();
        }
        process.descriptors.close(number);
    }

    long closeRange(InterceptedCall call) {
        for (int number : call.process.descriptors.numbers()) {
            if (number >= Integer.toUnsignedLong(call.intArg(0))
                    && number <= Integer.toUnsignedLong(call.intArg(1))) {
                if (call.hasFlag(2, CLOSE_RANGE_CLOEXEC)) {
                    call.process.descriptors.setCloseOnExec(number, true);
                } else {
                    close(call.process, number);
                }
            }
        }
        return 0;
    }

    long dup(InterceptedCall call) {
        return call.process.descriptors.add(call.description(0), 0);
    }

    long dup2(InterceptedCall call) {
        var descriptors = call.process.descriptors;
        boolean closesOnExec =
                call.intArg(0) == call.intArg(1) && descriptors.closesOnExec(call.intArg(0));
        return descriptors.put(call.intArg(1), call.description(0), closesOnExec);
    }

    long dup3(InterceptedCall call) {
        ErrnoException.failIf(call.intArg(0) == call.intArg(1), Errno.EINVAL);
        return call.process.descriptors.put(
                call.intArg(1), call.description(0), call.hasFlag(2, OpenFlags.CLOSE_ON_EXEC));
    }

    long fcntl(InterceptedCall call) {
        var descriptors = call.process.descriptors;
        var description = call.description(0);
        int command = call.intArg(1);
        return switch (command) {
            case F_DUPFD, F_DUPFD_CLOEXEC ->
                    descriptors.add(description, call.intArg(2), command == F_DUPFD_CLOEXEC);
            case F_GETFD -> descriptors.closesOnExec(call.intArg(0)) ? FD_CLOEXEC : 0;
            case F_GETFL -> description.flags();
            case F_SETFD -> {
                descriptors.setCloseOnExec(call.intArg(0), call.hasFlag(2, FD_CLOEXEC));
                yield 0;
            }
            case F_SETFL -> {
                description.setFlags(call.intArg(2));
                yield 0;
            }
            default -> throw kernel.unsupported("the fcntl command " + command, Errno.EINVAL);
        };
    }

    /// A host has no terminal or block device, so Linux would refuse most other requests, too.
    long ioctl(InterceptedCall call) {
        var description = call.description(0);
        int request = call.intArg(1);
        switch (request) {
            case FIONREAD -> call.memory.writeInt(call.arg(2), description.available());
            case FIONBIO ->
                    description.setFlags(
                            call.memory.readInt(call.arg(2)) == 0
                                    ? description.flags() & ~OpenFlags.NON_BLOCKING
                                    : description.flags() | OpenFlags.NON_BLOCKING);
            case FIOCLEX, FIONCLEX ->
                    call.process.descriptors.setCloseOnExec(call.intArg(0), request == FIOCLEX);
            default -> throw new ErrnoException(Errno.ENOTTY);
        }
        return 0;
    }

    long pipe(InterceptedCall call, int flags) {
        return addPair(
                call,
                call.arg(0),
                PipeEnd.pipe(flags & OpenFlags.NON_BLOCKING, kernel.scheduler()::recheck),
                flags);
    }

    long socketpair(InterceptedCall call) {
        int flags = call.intArg(1);
        ErrnoException.failIf(call.intArg(0) != SocketAddresses.AF_UNIX, Errno.EOPNOTSUPP);
        return addPair(
                call,
                call.arg(3),
                UnixSocket.pair(
                        UnixSocket.Type.of(flags & NetworkCalls.TYPE_BITS),
                        flags & OpenFlags.NON_BLOCKING,
                        kernel.scheduler()::recheck),
                flags);
    }

    private static long addPair(
            InterceptedCall call,
            long address,
            List<? extends OpenFileDescription> ends,
            int flags) {
        var numbers = Abi.struct(2 * Integer.BYTES);
        ends.forEach(end -> numbers.putInt(call.process.descriptors.add(end, flags)));
        call.memory.write(address, numbers);
        return 0;
    }

    long eventfd(InterceptedCall call) {
        var counter =
                new EventCounter(
                        Integer.toUnsignedLong(call.intArg(0)),
                        call.hasFlag(1, EFD_SEMAPHORE),
                        call.intArg(1) & OpenFlags.NON_BLOCKING,
                        kernel.scheduler()::recheck);
        return call.process.descriptors.add(counter, call.arg(1));
    }
}

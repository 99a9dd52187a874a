package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.Abi;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.Tracee;

import java.util.function.ToLongFunction;

/// The simulated kernel's handlers for the life cycle and identity of processes and threads, such
/// as `clone`, `fork`, `execve`, `exit`, `wait4` and `setsid`.
record ProcessCalls(Kernel kernel) {
    private static final long CLONE_VM = 0x100;
    private static final long CLONE_FS = 0x200;
    private static final long CLONE_FILES = 0x400;
    private static final long CLONE_SIGHAND = 0x800;
    private static final long CLONE_PIDFD = 0x1000;
    private static final long CLONE_VFORK = 0x4000;
    private static final long CLONE_PARENT = 0x8000;
    private static final long CLONE_THREAD = 0x1_0000;
    private static final long CLONE_SYSVSEM = 0x4_0000;
    private static final long CLONE_SETTLS = 0x8_0000;
    private static final long CLONE_PARENT_SETTID = 0x10_0000;
    private static final long CLONE_CHILD_CLEARTID = 0x20_0000;
    private static final long CLONE_DETACHED = 0x40_0000;
    private static final long CLONE_CHILD_SETTID = 0x100_0000;
    private static final long EXIT_SIGNAL = 0xFF;

    /// The flags that the supervisor implements itself, instead of passing them to Linux.
    private static final long EMULATED =
            CLONE_VFORK | CLONE_PARENT_SETTID | CLONE_CHILD_CLEARTID | CLONE_CHILD_SETTID;

    private static final long OF_PROCESS = EMULATED | EXIT_SIGNAL | CLONE_VM | CLONE_SETTLS;
    private static final long OF_THREAD =
            OF_PROCESS
                    | CLONE_FS
                    | CLONE_FILES
                    | CLONE_SIGHAND
                    | CLONE_THREAD
                    | CLONE_SYSVSEM
                    | CLONE_DETACHED;

    private static final int ERESTARTNOINTR = 513;
    private static final int WNOHANG = 1;
    private static final int WNOWAIT = 0x100_0000;
    private static final int P_PID = 1;
    private static final int P_PGID = 2;
    private static final int RUSAGE_SIZE = 144;

    private static final int PR_SET_PDEATHSIG = 1;
    private static final int PR_GET_DUMPABLE = 3;
    private static final int PR_SET_DUMPABLE = 4;
    private static final int PR_SET_NAME = 15;
    private static final int PR_GET_NAME = 16;
    private static final int PR_SET_TIMERSLACK = 29;
    private static final int PR_SET_THP_DISABLE = 41;
    private static final int PR_GET_THP_DISABLE = 42;

    long getpgid(InterceptedCall call) {
        return kernel.processes().get(call.process, call.intArg(0)).group;
    }

    long setpgid(InterceptedCall call) {
        var process = kernel.processes().get(call.process, call.intArg(0));
        process.group = call.intArg(1) == 0 ? process.id : call.intArg(1);
        return 0;
    }

    long getsid(InterceptedCall call) {
        return kernel.processes().get(call.process, call.intArg(0)).session;
    }

    long setsid(InterceptedCall call) {
        var process = call.process;
        ErrnoException.failIf(process.group == process.id, Errno.EPERM);
        process.group = process.id;
        process.session = process.id;
        return process.id;
    }

    long setTidAddress(InterceptedCall call) {
        call.thread.clearOnExit = call.arg(0);
        return call.thread.id;
    }

    /// Older kernels refuse the other options with `EINVAL`, too.
    long prctl(InterceptedCall call) {
        return switch (call.intArg(0)) {
            case PR_SET_PDEATHSIG -> {
                call.process.parentDeathSignal = call.intArg(1);
                yield 0;
            }
            case PR_SET_NAME, PR_GET_NAME -> call.executeUnchanged();
            case PR_GET_DUMPABLE, PR_GET_THP_DISABLE -> 1;
            case PR_SET_DUMPABLE, PR_SET_TIMERSLACK, PR_SET_THP_DISABLE -> 0;
            default -> -Errno.EINVAL;
        };
    }

    long cloneTask(InterceptedCall call) {
        return create(call, call.arg(0), call.arg(1));
    }

    long fork(InterceptedCall call) {
        return create(call, SignalDelivery.SIGCHLD, 0);
    }

    long vfork(InterceptedCall call) {
        return create(call, CLONE_VM | CLONE_VFORK | SignalDelivery.SIGCHLD, 0);
    }

    private long create(InterceptedCall call, long flags, long stack) {
        boolean isThread = (flags & CLONE_THREAD) != 0;
        ErrnoException.failIf((flags & CLONE_PIDFD) != 0, Errno.EINVAL);
        if ((flags & ~(isThread ? OF_THREAD : OF_PROCESS)) != 0) {
            throw kernel.unsupported(
                    "clone with the flags 0x" + Long.toHexString(flags), Errno.EINVAL);
        }
        var tracee = call.thread.tracee;
        long result =
                tracee.execute(
                        SystemCall.CLONE,
                        flags & ~EMULATED | (isThread ? 0 : CLONE_PARENT),
                        stack,
                        call.arg(2),
                        call.arg(3),
                        call.arg(4));
        if (result == -ERESTARTNOINTR) {
            tracee.restart();
            return InterceptedCall.NO_RETURN;
        }
        if (result == -Errno.EAGAIN || result == -Errno.ENOMEM) {
            throw new IllegalStateException(
                    "the real machine cannot start another thread or process for "
                            + kernel.host().name()
                            + ": "
                            + Errno.text((int) -result));
        }
        ErrnoException.check(result);
        var child =
                isThread
                        ? kernel.processes().addThread(call.process, tracee.lastClone())
                        : kernel.processes()
                                .addProcess(
                                        call.process, tracee.lastClone(), (flags & CLONE_VM) != 0);
        storeThreadId(call, flags, child);
        if ((flags & CLONE_VFORK) != 0) {
            child.process.vforkCall = call;
            return call.await(null, InterceptedCall.OnSignal.WAIT);
        }
        return child.id;
    }

    private static void storeThreadId(InterceptedCall call, long flags, GuestThread child) {
        if ((flags & CLONE_PARENT_SETTID) != 0) {
            call.memory.writeInt(call.arg(2), child.id);
        }
        if ((flags & CLONE_CHILD_SETTID) != 0) {
            child.tracee.memory().writeInt(call.arg(Abi.CLONE_CHILD_TID), child.id);
        }
        if ((flags & CLONE_CHILD_CLEARTID) != 0) {
            child.clearOnExit = call.arg(Abi.CLONE_CHILD_TID);
        }
    }

    long execve(InterceptedCall call) {
        kernel.processes().execute(call.thread, call.pathArg(0), call.arg(1), call.arg(2));
        return InterceptedCall.NO_RETURN;
    }

    long exit(InterceptedCall call) {
        kernel.processes().exit(call.thread, status(call));
        return InterceptedCall.NO_RETURN;
    }

    long exitGroup(InterceptedCall call) {
        kernel.processes().end(call.process, status(call));
        return InterceptedCall.NO_RETURN;
    }

    private static int status(InterceptedCall call) {
        return (call.intArg(0) & 0xFF) << Byte.SIZE;
    }

    long wait4(InterceptedCall call) {
        return awaitChild(
                call,
                call.intArg(0),
                call.intArg(2),
                child -> {
                    call.memory.writeInt(call.arg(1), child.status.getAsInt());
                    call.memory.write(call.arg(3), new byte[RUSAGE_SIZE]);
                    return child.id;
                });
    }

    long waitid(InterceptedCall call) {
        int selector =
                switch (call.intArg(0)) {
                    case P_PID -> call.intArg(1);
                    case P_PGID -> -call.intArg(1);
                    default -> -1;
                };
        call.memory.write(call.arg(2), new byte[Tracee.SIGNAL_INFO_SIZE]);
        return awaitChild(
                call,
                selector,
                call.intArg(3),
                child -> {
                    call.memory.write(call.arg(2), SignalInfo.ofChild(child).encode());
                    return 0;
                });
    }

    /// @param selector as the first argument of `waitpid`
    private long awaitChild(
            InterceptedCall call, int selector, int options, ToLongFunction<GuestProcess> report) {
        int group = selector == 0 ? call.process.group : -selector;
        var children =
                kernel.processes().children(call.process).stream()
                        .filter(it -> selector == -1 || it.id == selector || it.group == group)
                        .toList();
        ErrnoException.failIf(children.isEmpty(), Errno.ECHILD);
        for (var child : children) {
            if (child.hasExited()) {
                if ((options & WNOWAIT) == 0) {
                    kernel.processes().forget(child);
                }
                return report.applyAsLong(child);
            }
        }
        int exited = call.process.exitedChildren;
        return (options & WNOHANG) == 0
                ? call.await(
                        () -> call.process.exitedChildren != exited,
                        InterceptedCall.OnSignal.RESTART)
                : 0;
    }
}

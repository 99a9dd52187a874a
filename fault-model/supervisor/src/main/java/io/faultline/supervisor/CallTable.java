package io.faultline.supervisor;

import io.faultline.jdk.Disk;
import io.faultline.jdk.Errno;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.RealSystem;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/// The system call dispatch table of the simulated Linux kernel: maps each intercepted call to its
/// handler. An unlisted call fails with `ENOSYS` and is reported as unsupported by Faultline.
final class CallTable {
    /// The calls that are not intercepted. They affect only the caller's memory and signals.
    static final Set<SystemCall> HARMLESS =
            Collections.unmodifiableSet(
                    EnumSet.of(
                            SystemCall.RT_SIGPROCMASK,
                            SystemCall.RT_SIGRETURN,
                            SystemCall.RT_SIGACTION,
                            SystemCall.SIGALTSTACK,
                            SystemCall.MUNMAP,
                            SystemCall.MPROTECT,
                            SystemCall.MADVISE,
                            SystemCall.MREMAP,
                            SystemCall.BRK,
                            SystemCall.ARCH_PRCTL,
                            SystemCall.SET_ROBUST_LIST));

    private final Kernel kernel;
    private final Map<SystemCall, ToLongFunction<InterceptedCall>> handlers =
            new EnumMap<>(SystemCall.class);

    CallTable(Kernel kernel) {
        this.kernel = kernel;
        addTime(new TimeCalls(kernel));
        addProcesses(new ProcessCalls(kernel));
        addSignals(new GuestSignalCalls(kernel));
        addMemory(new MemoryCalls(kernel));
        addMachine(new MachineCalls(kernel));
        addDescriptors(new DescriptorCalls(kernel), new LockCalls(kernel));
        addTransfers(new TransferCalls(kernel));
        addPolling(new MultiplexingCalls(kernel));
        addNetwork(new NetworkCalls(kernel));
        addPaths(new PathCalls(kernel));
        addFiles(new OpenFileCalls(kernel));
        addConstants();
    }

    /// @return the result, a negated error number, [InterceptedCall#BLOCKED] or
    ///   [InterceptedCall#NO_RETURN]
    long handle(InterceptedCall call) {
        try {
            var handler = handlers.get(call.name);
            if (handler == null) {
                throw kernel.unsupported(
                        "the system call "
                                + (call.name == SystemCall.UNKNOWN ? call.number() : call.name),
                        Errno.ENOSYS);
            }
            return handler.applyAsLong(call);
        } catch (ErrnoException e) {
            return -e.errno();
        }
    }

    private void on(ToLongFunction<InterceptedCall> handler, SystemCall... calls) {
        for (var call : calls) {
            handlers.put(call, handler);
        }
    }

    private void addConstants() {
        // Hints, and settings that have no effect on a host with one user and one processor.
        on(
                _ -> 0,
                SystemCall.FADVISE64,
                SystemCall.READAHEAD,
                SystemCall.SYNC_FILE_RANGE,
                SystemCall.MLOCK,
                SystemCall.MUNLOCK,
                SystemCall.MLOCKALL,
                SystemCall.MUNLOCKALL,
                SystemCall.SCHED_SETAFFINITY,
                SystemCall.SETPRIORITY,
                SystemCall.SCHED_GETSCHEDULER,
                SystemCall.SCHED_GET_PRIORITY_MAX,
                SystemCall.SCHED_GET_PRIORITY_MIN,
                SystemCall.IOPRIO_SET,
                SystemCall.GETGROUPS,
                SystemCall.SETRLIMIT);
        // Linux can lack these, so programs fall back to other calls.
        on(
                _ -> -Errno.ENOSYS,
                SystemCall.CLONE3,
                SystemCall.RSEQ,
                SystemCall.STATX,
                SystemCall.OPENAT2,
                SystemCall.EPOLL_PWAIT2,
                SystemCall.PIDFD_OPEN,
                SystemCall.MEMBARRIER,
                SystemCall.IO_URING_SETUP,
                SystemCall.IO_SETUP,
                SystemCall.COPY_FILE_RANGE,
                SystemCall.GET_MEMPOLICY,
                SystemCall.SET_MEMPOLICY,
                SystemCall.MBIND,
                SystemCall.PERF_EVENT_OPEN,
                SystemCall.PKEY_ALLOC,
                SystemCall.PREADV2,
                SystemCall.PWRITEV2);
        on(_ -> -Errno.EINVAL, SystemCall.SPLICE);
        on(
                _ -> -Errno.EOPNOTSUPP,
                SystemCall.GETXATTR,
                SystemCall.LGETXATTR,
                SystemCall.FGETXATTR,
                SystemCall.SETXATTR,
                SystemCall.LSETXATTR,
                SystemCall.FSETXATTR,
                SystemCall.LISTXATTR,
                SystemCall.LLISTXATTR,
                SystemCall.FLISTXATTR);
        // An ordinary user may not make these.
        on(
                _ -> -Errno.EPERM,
                SystemCall.SETGROUPS,
                SystemCall.CHROOT,
                SystemCall.MOUNT,
                SystemCall.UNSHARE,
                SystemCall.SETTIMEOFDAY,
                SystemCall.CLOCK_SETTIME,
                SystemCall.SETHOSTNAME,
                SystemCall.SCHED_SETSCHEDULER);
    }

    private void addTime(TimeCalls time) {
        on(time::clockGettime, SystemCall.CLOCK_GETTIME);
        on(time::clockGetres, SystemCall.CLOCK_GETRES);
        on(time::gettimeofday, SystemCall.GETTIMEOFDAY);
        on(time::time, SystemCall.TIME);
        on(time::times, SystemCall.TIMES);
        on(time::getrusage, SystemCall.GETRUSAGE);
        on(time::nanosleep, SystemCall.NANOSLEEP);
        on(time::clockNanosleep, SystemCall.CLOCK_NANOSLEEP);
        on(time::schedYield, SystemCall.SCHED_YIELD);
        on(time::clockSpin, SystemCall.CLOCK_SPIN);
        on(time::alarm, SystemCall.ALARM);
        on(time::setitimer, SystemCall.SETITIMER);
        on(time::timerfdCreate, SystemCall.TIMERFD_CREATE);
        on(time::timerfdSettime, SystemCall.TIMERFD_SETTIME);
        var timers = new TimerCalls(kernel);
        on(timers::create, SystemCall.TIMER_CREATE);
        on(timers::set, SystemCall.TIMER_SETTIME);
        on(call -> timers.get(call, call.arg(1)), SystemCall.TIMER_GETTIME);
        on(timers::delete, SystemCall.TIMER_DELETE);
    }

    private void addProcesses(ProcessCalls processes) {
        on(call -> call.process.id, SystemCall.GETPID);
        on(call -> call.thread.id, SystemCall.GETTID);
        on(call -> call.process.group, SystemCall.GETPGRP);
        on(call -> call.process.parentId(), SystemCall.GETPPID);
        on(processes::getpgid, SystemCall.GETPGID);
        on(processes::setpgid, SystemCall.SETPGID);
        on(processes::getsid, SystemCall.GETSID);
        on(processes::setsid, SystemCall.SETSID);
        on(processes::setTidAddress, SystemCall.SET_TID_ADDRESS);
        on(processes::prctl, SystemCall.PRCTL);
        on(processes::cloneTask, SystemCall.CLONE);
        on(processes::fork, SystemCall.FORK);
        on(processes::vfork, SystemCall.VFORK);
        on(processes::execve, SystemCall.EXECVE);
        on(processes::exit, SystemCall.EXIT);
        on(processes::exitGroup, SystemCall.EXIT_GROUP);
        on(processes::wait4, SystemCall.WAIT4);
        on(processes::waitid, SystemCall.WAITID);
    }

    private void addSignals(GuestSignalCalls signals) {
        on(signals::kill, SystemCall.KILL);
        on(call -> signals.killThread(call, 0), SystemCall.TKILL);
        on(call -> signals.killThread(call, 1), SystemCall.TGKILL);
        on(signals::pause, SystemCall.PAUSE);
        on(signals::sigsuspend, SystemCall.RT_SIGSUSPEND);
        on(signals::sigtimedwait, SystemCall.RT_SIGTIMEDWAIT);
        on(InterceptedCall::executeUnchanged, SystemCall.RT_SIGPENDING);
        on(signals::signalfd, SystemCall.SIGNALFD4);
    }

    private void addMemory(MemoryCalls memory) {
        on(memory::mmap, SystemCall.MMAP);
        on(memory::msync, SystemCall.MSYNC);
        on(memory::futex, SystemCall.FUTEX);
        on(memory::memfdCreate, SystemCall.MEMFD_CREATE);
        var segments = new SharedMemoryCalls(kernel, memory);
        on(segments::shmget, SystemCall.SHMGET);
        on(segments::shmat, SystemCall.SHMAT);
        on(segments::shmdt, SystemCall.SHMDT);
        on(segments::shmctl, SystemCall.SHMCTL);
    }

    private void addMachine(MachineCalls machine) {
        on(
                _ -> GuestLauncher.USER,
                SystemCall.GETUID,
                SystemCall.GETEUID,
                SystemCall.GETGID,
                SystemCall.GETEGID);
        on(machine::getresuid, SystemCall.GETRESUID, SystemCall.GETRESGID);
        on(call -> machine.setIds(call, 1), SystemCall.SETUID, SystemCall.SETGID);
        on(call -> machine.setIds(call, 2), SystemCall.SETREUID, SystemCall.SETREGID);
        on(call -> machine.setIds(call, 3), SystemCall.SETRESUID, SystemCall.SETRESGID);
        on(_ -> MachineCalls.DEFAULT_PRIORITY, SystemCall.GETPRIORITY);
        on(machine::schedGetparam, SystemCall.SCHED_GETPARAM);
        on(machine::capget, SystemCall.CAPGET);
        on(machine::getrandom, SystemCall.GETRANDOM);
        on(machine::uname, SystemCall.UNAME);
        on(machine::sysinfo, SystemCall.SYSINFO);
        on(machine::statfs, SystemCall.STATFS, SystemCall.FSTATFS);
        on(machine::schedGetaffinity, SystemCall.SCHED_GETAFFINITY);
        on(machine::getcpu, SystemCall.GETCPU);
        on(call -> machine.getLimit(call, 0, 1), SystemCall.GETRLIMIT);
        on(call -> machine.getLimit(call, 1, 3), SystemCall.PRLIMIT64);
    }

    private void addDescriptors(DescriptorCalls descriptors, LockCalls locks) {
        on(descriptors::close, SystemCall.CLOSE);
        on(descriptors::closeRange, SystemCall.CLOSE_RANGE);
        on(descriptors::dup, SystemCall.DUP);
        on(descriptors::dup2, SystemCall.DUP2);
        on(descriptors::dup3, SystemCall.DUP3);
        on(
                call -> LockCalls.isLocking(call) ? locks.fcntl(call) : descriptors.fcntl(call),
                SystemCall.FCNTL);
        on(locks::flock, SystemCall.FLOCK);
        on(descriptors::ioctl, SystemCall.IOCTL);
        on(call -> descriptors.pipe(call, 0), SystemCall.PIPE);
        on(call -> descriptors.pipe(call, call.intArg(1)), SystemCall.PIPE2);
        on(descriptors::socketpair, SystemCall.SOCKETPAIR);
        on(descriptors::eventfd, SystemCall.EVENTFD2);
    }

    private void addTransfers(TransferCalls transfers) {
        on(call -> transfers.read(call, GuestBuffers.single(call), 0), SystemCall.READ);
        on(call -> transfers.read(call, GuestBuffers.vector(call), 0), SystemCall.READV);
        on(call -> transfers.readAt(call, GuestBuffers.single(call)), SystemCall.PREAD64);
        on(call -> transfers.readAt(call, GuestBuffers.vector(call)), SystemCall.PREADV);
        on(call -> transfers.write(call, GuestBuffers.single(call), 0), SystemCall.WRITE);
        on(call -> transfers.write(call, GuestBuffers.vector(call), 0), SystemCall.WRITEV);
        on(call -> transfers.writeAt(call, GuestBuffers.single(call)), SystemCall.PWRITE64);
        on(call -> transfers.writeAt(call, GuestBuffers.vector(call)), SystemCall.PWRITEV);
        on(call -> call.description(0).seek(call.arg(1), call.intArg(2)), SystemCall.LSEEK);
        on(transfers::sendfile, SystemCall.SENDFILE);
        var messages = new MessageCalls(kernel, transfers);
        on(messages::recvfrom, SystemCall.RECVFROM);
        on(messages::recvmsg, SystemCall.RECVMSG);
        on(messages::recvmmsg, SystemCall.RECVMMSG);
        on(messages::sendto, SystemCall.SENDTO);
        on(messages::sendmsg, SystemCall.SENDMSG);
        on(messages::sendmmsg, SystemCall.SENDMMSG);
    }

    private void addPolling(MultiplexingCalls polls) {
        on(polls::poll, SystemCall.POLL);
        on(polls::ppoll, SystemCall.PPOLL);
        on(polls::select, SystemCall.SELECT);
        on(polls::pselect, SystemCall.PSELECT6);
        on(call -> polls.epollCreate(call, 0), SystemCall.EPOLL_CREATE);
        on(call -> polls.epollCreate(call, call.arg(0)), SystemCall.EPOLL_CREATE1);
        on(polls::epollCtl, SystemCall.EPOLL_CTL);
        on(call -> polls.epollWait(call, 0), SystemCall.EPOLL_WAIT);
        on(call -> polls.epollWait(call, call.arg(4)), SystemCall.EPOLL_PWAIT);
    }

    private void addNetwork(NetworkCalls network) {
        on(network::socket, SystemCall.SOCKET);
        on(network::bind, SystemCall.BIND);
        on(network::listen, SystemCall.LISTEN);
        on(call -> network.accept(call, 0), SystemCall.ACCEPT);
        on(call -> network.accept(call, call.intArg(3)), SystemCall.ACCEPT4);
        on(network::connect, SystemCall.CONNECT);
        on(network::shutdown, SystemCall.SHUTDOWN);
        on(network::getsockname, SystemCall.GETSOCKNAME);
        on(network::getpeername, SystemCall.GETPEERNAME);
        on(SocketOptionCalls::get, SystemCall.GETSOCKOPT);
        on(SocketOptionCalls::set, SystemCall.SETSOCKOPT);
    }

    private void addPaths(PathCalls paths) {
        on(
                call -> paths.open(call, plain(call, 0), call.intArg(1), call.intArg(2)),
                SystemCall.OPEN);
        on(
                call -> paths.open(call, at(call, 0), call.intArg(2), call.intArg(3)),
                SystemCall.OPENAT);
        on(
                call -> paths.open(call, plain(call, 0), PathCalls.CREAT_FLAGS, call.intArg(1)),
                SystemCall.CREAT);
        on(call -> paths.stat(call, plain(call, 0), call.arg(1), 0), SystemCall.STAT);
        on(
                call -> paths.stat(call, plain(call, 0), call.arg(1), PathCalls.NO_FOLLOW),
                SystemCall.LSTAT);
        on(
                call -> paths.stat(call, at(call, 0), call.arg(2), call.intArg(3)),
                SystemCall.NEWFSTATAT);
        on(call -> paths.access(call, plain(call, 0), call.intArg(1)), SystemCall.ACCESS);
        on(
                call -> paths.access(call, at(call, 0), call.intArg(2)),
                SystemCall.FACCESSAT,
                SystemCall.FACCESSAT2);
        on(
                call -> paths.readlink(call, plain(call, 0), call.arg(1), call.intArg(2)),
                SystemCall.READLINK);
        on(
                call -> paths.readlink(call, at(call, 0), call.arg(2), call.intArg(3)),
                SystemCall.READLINKAT);
        on(call -> paths.chdir(call, plain(call, 0)), SystemCall.CHDIR);
        on(call -> paths.chdir(call, itself(call)), SystemCall.FCHDIR);
        on(paths::getcwd, SystemCall.GETCWD);
        on(paths::umask, SystemCall.UMASK);
        var entries = new DirectoryEntryCalls(kernel, paths);
        on(call -> entries.mkdir(call, plain(call, 0), call.intArg(1)), SystemCall.MKDIR);
        on(call -> entries.mkdir(call, at(call, 0), call.intArg(2)), SystemCall.MKDIRAT);
        on(call -> entries.remove(call, plain(call, 0), false), SystemCall.UNLINK);
        on(call -> entries.remove(call, plain(call, 0), true), SystemCall.RMDIR);
        on(call -> entries.remove(call, at(call, 0), call.intArg(2) != 0), SystemCall.UNLINKAT);
        on(call -> entries.rename(call, plain(call, 0), plain(call, 1), 0), SystemCall.RENAME);
        on(call -> entries.rename(call, at(call, 0), at(call, 2), 0), SystemCall.RENAMEAT);
        on(
                call -> entries.rename(call, at(call, 0), at(call, 2), call.intArg(4)),
                SystemCall.RENAMEAT2);
        on(call -> entries.link(call, plain(call, 0), plain(call, 1)), SystemCall.LINK);
        on(call -> entries.link(call, at(call, 0), at(call, 2)), SystemCall.LINKAT);
        on(call -> entries.symlink(call, plain(call, 1)), SystemCall.SYMLINK);
        on(call -> entries.symlink(call, at(call, 1)), SystemCall.SYMLINKAT);
        on(call -> entries.chmod(call, plain(call, 0), call.intArg(1)), SystemCall.CHMOD);

        on(call -> entries.chmod(call, at(call, 0), call.intArg(2)), SystemCall.FCHMODAT);
        on(call -> entries.chown(call, 1), SystemCall.CHOWN, SystemCall.LCHOWN, SystemCall.FCHOWN);
        on(call -> entries.chown(call, 2), SystemCall.FCHOWNAT);
        on(call -> entries.utime(call, plain(call, 0)), SystemCall.UTIME);
        on(entries::utimensat, SystemCall.UTIMENSAT);
        on(call -> entries.truncate(call, plain(call, 0)), SystemCall.TRUNCATE);
    }

    private static PathArgument plain(InterceptedCall call, int index) {
        return new PathArgument(RealSystem.AT_FDCWD, call.pathArg(index));
    }

    private static PathArgument at(InterceptedCall call, int index) {
        return new PathArgument(call.intArg(index), call.pathArg(index + 1));
    }

    private static PathArgument itself(InterceptedCall call) {
        return new PathArgument(call.intArg(0), ".");
    }

    private void addFiles(OpenFileCalls files) {
        on(files::fstat, SystemCall.FSTAT);
        on(files::fchmod, SystemCall.FCHMOD);
        on(files::getdents, SystemCall.GETDENTS64);
        on(files::ftruncate, SystemCall.FTRUNCATE);
        on(files::fallocate, SystemCall.FALLOCATE);
        on(call -> files.sync(call, Disk.SyncMode.FULL), SystemCall.FSYNC);
        on(call -> files.sync(call, Disk.SyncMode.DATA), SystemCall.FDATASYNC);
        on(files::syncAll, SystemCall.SYNC, SystemCall.SYNCFS);
    }
}

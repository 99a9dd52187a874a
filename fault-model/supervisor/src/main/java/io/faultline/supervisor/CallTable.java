package io.faultline.supervisor;

import io.faultline.linux.Disk;
import io.faultline.linux.Errno;
import io.faultline.linux.ErrnoException;
import io.faultline.linux.Invariants;
import io.faultline.linux.abi.Flag;
import io.faultline.supervisor.arch.SystemCall;
import io.faultline.supervisor.file.Capabilities;
import io.faultline.supervisor.ptrace.RealSystem;

import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/// The system call dispatch table of the simulated Linux kernel: maps each intercepted call to its
/// handler. [CallSupport] says how a call without one fails.
final class CallTable {
    /// The calls that are not intercepted. They affect only the caller's memory and signals. Those
    /// that change mappings are intercepted once a process has a shared one.
    static final Set<SystemCall> NOT_INTERCEPTED =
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

    private static final int NO_FOLLOW = Flag.AT_SYMLINK_NOFOLLOW.bit();
    private static final int EMPTY_PATH = Flag.AT_EMPTY_PATH.bit();

    private final Kernel kernel;
    private final Map<SystemCall, ToLongFunction<InterceptedCall>> handlers =
            new EnumMap<>(SystemCall.class);

    CallTable(Kernel kernel) {
        this.kernel = kernel;
        registerTimeCalls(new TimeCalls(kernel));
        registerProcessCalls(new ProcessCalls(kernel));
        registerSignalCalls(new GuestSignalCalls(kernel));
        registerMemoryCalls(new MemoryCalls(kernel, new LibraryPatches(kernel)));
        registerMachineCalls(new MachineCalls(kernel));
        registerCredentialCalls(new CredentialCalls(kernel));
        registerSchedulingCalls(new SchedulingCalls(kernel));
        registerDescriptorCalls(new LockCalls(kernel));
        registerTransferCalls(new TransferCalls(kernel));
        registerPollingCalls(new MultiplexingCalls(kernel));
        registerNetworkCalls(new NetworkCalls(kernel));
        var paths = new PathCalls(kernel);
        registerPathCalls(paths);
        registerDirectoryEntryCalls(new DirectoryEntryCalls(kernel, paths));
        registerAttributeCalls(new AttributeCalls(kernel, paths));
        registerOpenFileCalls(new OpenFileCalls(kernel));
        for (var call : SystemCall.values()) {
            Invariants.check(
                    (handlers.containsKey(call) || NOT_INTERCEPTED.contains(call))
                            != CallSupport.of(call).support().failsWithErrno(),
                    "exactly the system calls that do not fail have a handler");
        }
    }

    /// @return the result, a negated error number, [InterceptedCall#BLOCKED] or
    ///   [InterceptedCall#NO_RETURN]
    long handle(InterceptedCall call) {
        kernel.mounts().setCallerCredentials(call.process.credentials);
        try {
            var handler = handlers.get(call.systemCall);
            if (handler == null) {
                throw kernel.refuseFeature(CallSupport.of(call.systemCall));
            }
            return handler.applyAsLong(call);
        } catch (ErrnoException e) {
            return -e.errno();
        }
    }

    private void register(ToLongFunction<InterceptedCall> handler, SystemCall... calls) {
        for (var call : calls) {
            handlers.put(call, handler);
        }
    }

    private void registerTimeCalls(TimeCalls time) {
        register(time::clockGettime, SystemCall.CLOCK_GETTIME);
        register(time::clockGetres, SystemCall.CLOCK_GETRES);
        register(time::gettimeofday, SystemCall.GETTIMEOFDAY);
        register(time::time, SystemCall.TIME);
        register(time::times, SystemCall.TIMES);
        register(time::getrusage, SystemCall.GETRUSAGE);
        register(time::nanosleep, SystemCall.NANOSLEEP);
        register(time::clockNanosleep, SystemCall.CLOCK_NANOSLEEP);
        register(time::schedYield, SystemCall.SCHED_YIELD);
        register(time::sleepAfterClockPolling, SystemCall.CLOCK_SPIN);
        register(call -> time.adjtimex(call, call.arg(0)), SystemCall.ADJTIMEX);
        register(call -> time.adjtimex(call, call.arg(1)), SystemCall.CLOCK_ADJTIME);
        var timers = new TimerCalls(kernel, time);
        register(timers::alarm, SystemCall.ALARM);
        register(timers::setitimer, SystemCall.SETITIMER);
        register(call -> timers.getitimer(call, call.arg(1)), SystemCall.GETITIMER);
        register(timers::timerfdCreate, SystemCall.TIMERFD_CREATE);
        register(timers::timerfdSettime, SystemCall.TIMERFD_SETTIME);
        register(timers::timerfdGettime, SystemCall.TIMERFD_GETTIME);
        register(timers::timerCreate, SystemCall.TIMER_CREATE);
        register(timers::setTimer, SystemCall.TIMER_SETTIME);
        register(timers::get, SystemCall.TIMER_GETTIME);
        register(timers::timerGetoverrun, SystemCall.TIMER_GETOVERRUN);
        register(timers::timerDelete, SystemCall.TIMER_DELETE);
    }

    private void registerProcessCalls(ProcessCalls processes) {
        register(call -> call.process.id, SystemCall.GETPID);
        register(call -> call.thread.id, SystemCall.GETTID);
        register(call -> call.process.processGroup, SystemCall.GETPGRP);
        register(call -> call.process.parentId(), SystemCall.GETPPID);
        register(processes::getpgid, SystemCall.GETPGID);
        register(processes::setpgid, SystemCall.SETPGID);
        register(processes::getsid, SystemCall.GETSID);
        register(processes::setsid, SystemCall.SETSID);
        register(processes::setTidAddress, SystemCall.SET_TID_ADDRESS);
        register(processes::prctl, SystemCall.PRCTL);
        register(processes::cloneTask, SystemCall.CLONE);
        register(processes::fork, SystemCall.FORK);
        register(processes::vfork, SystemCall.VFORK);
        register(processes::execve, SystemCall.EXECVE);
        register(processes::execveat, SystemCall.EXECVEAT);
        register(processes::pidfdOpen, SystemCall.PIDFD_OPEN);
        register(processes::exit, SystemCall.EXIT);
        register(processes::exitGroup, SystemCall.EXIT_GROUP);
        register(processes::wait4, SystemCall.WAIT4);
        register(processes::waitid, SystemCall.WAITID);
    }

    private void registerSignalCalls(GuestSignalCalls signals) {
        register(signals::kill, SystemCall.KILL);
        register(call -> signals.signalThread(call, 0), SystemCall.TKILL);
        register(call -> signals.signalThread(call, 1), SystemCall.TGKILL);
        register(signals::pause, SystemCall.PAUSE);
        register(signals::sigsuspend, SystemCall.RT_SIGSUSPEND);
        register(signals::sigtimedwait, SystemCall.RT_SIGTIMEDWAIT);
        register(InterceptedCall::passToRealKernel, SystemCall.RT_SIGPENDING);
        register(call -> signals.signalfd(call, 0), SystemCall.SIGNALFD);
        register(call -> signals.signalfd(call, call.intArg(3)), SystemCall.SIGNALFD4);
        register(signals::sigqueueinfo, SystemCall.RT_SIGQUEUEINFO);
        register(signals::queueSignalToThread, SystemCall.RT_TGSIGQUEUEINFO);
        register(signals::pidfdSendSignal, SystemCall.PIDFD_SEND_SIGNAL);
    }

    private void registerMemoryCalls(MemoryCalls memory) {
        register(memory::mmap, SystemCall.MMAP);
        register(memory::msync, SystemCall.MSYNC);
        register(memory::munmap, SystemCall.MUNMAP);
        register(memory::mprotect, SystemCall.MPROTECT);
        register(memory::mremap, SystemCall.MREMAP);
        register(memory::mincore, SystemCall.MINCORE);
        register(
                _ -> 0,
                SystemCall.MLOCK,
                SystemCall.MLOCK2,
                SystemCall.MUNLOCK,
                SystemCall.MLOCKALL,
                SystemCall.MUNLOCKALL);
        register(new FutexCalls(kernel)::futex, SystemCall.FUTEX);
        register(memory::memfdCreate, SystemCall.MEMFD_CREATE);
        var segments = new SharedMemoryCalls(kernel, memory);
        register(segments::shmget, SystemCall.SHMGET);
        register(segments::shmat, SystemCall.SHMAT);
        register(segments::shmdt, SystemCall.SHMDT);
        register(segments::shmctl, SystemCall.SHMCTL);
    }

    private void registerCredentialCalls(CredentialCalls ids) {
        register(
                call -> Integer.toUnsignedLong(call.process.credentials.user().real()),
                SystemCall.GETUID);
        register(
                call -> Integer.toUnsignedLong(call.process.credentials.user().effective()),
                SystemCall.GETEUID);
        register(
                call -> Integer.toUnsignedLong(call.process.credentials.group().real()),
                SystemCall.GETGID);
        register(
                call -> Integer.toUnsignedLong(call.process.credentials.group().effective()),
                SystemCall.GETEGID);
        register(
                call -> ids.getRealEffectiveSaved(call, call.process.credentials.user()),
                SystemCall.GETRESUID);
        register(
                call -> ids.getRealEffectiveSaved(call, call.process.credentials.group()),
                SystemCall.GETRESGID);
        register(call -> ids.changeUser(call, CredentialCalls::setId), SystemCall.SETUID);
        register(call -> ids.changeGroup(call, CredentialCalls::setId), SystemCall.SETGID);
        register(
                call -> ids.changeUser(call, CredentialCalls::withRealAndEffectiveIds),
                SystemCall.SETREUID);
        register(
                call -> ids.changeGroup(call, CredentialCalls::withRealAndEffectiveIds),
                SystemCall.SETREGID);
        register(
                call -> ids.changeUser(call, CredentialCalls::setRealEffectiveSaved),
                SystemCall.SETRESUID);
        register(
                call -> ids.changeGroup(call, CredentialCalls::setRealEffectiveSaved),
                SystemCall.SETRESGID);
        register(
                call ->
                        ids.setFileSystemId(
                                call, call.process.credentials.user(), Capabilities.SETUID),
                SystemCall.SETFSUID);
        register(
                call ->
                        ids.setFileSystemId(
                                call, call.process.credentials.group(), Capabilities.SETGID),
                SystemCall.SETFSGID);
        register(ids::getgroups, SystemCall.GETGROUPS);
        register(ids::setgroups, SystemCall.SETGROUPS);
        register(ids::capset, SystemCall.CAPSET);
        register(ids::capget, SystemCall.CAPGET);
        register(ids::chroot, SystemCall.CHROOT);
    }

    private void registerMachineCalls(MachineCalls machine) {
        register(call -> call.intArg(0) == -1 ? 0 : -Errno.EINVAL, SystemCall.PERSONALITY);
        register(machine::getrandom, SystemCall.GETRANDOM);
        register(machine::uname, SystemCall.UNAME);
        register(machine::sysinfo, SystemCall.SYSINFO);
        var paths = new PathCalls(kernel);
        register(
                call -> machine.statfs(call, paths.isOnTmpfs(call, cwdRelativePath(call, 0), 0)),
                SystemCall.STATFS);
        register(
                call ->
                        machine.statfs(
                                call, paths.isOnTmpfs(call, descriptorPath(call), EMPTY_PATH)),
                SystemCall.FSTATFS);
        register(machine::getcpu, SystemCall.GETCPU);
    }

    private void registerSchedulingCalls(SchedulingCalls scheduling) {
        register(
                call -> scheduling.prlimit(call, 0, call.intArg(0), 0, call.arg(1)),
                SystemCall.GETRLIMIT);
        register(
                call -> scheduling.prlimit(call, 0, call.intArg(0), call.arg(1), 0),
                SystemCall.SETRLIMIT);
        register(
                call ->
                        scheduling.prlimit(
                                call, call.intArg(0), call.intArg(1), call.arg(2), call.arg(3)),
                SystemCall.PRLIMIT64);
        register(scheduling::getpriority, SystemCall.GETPRIORITY);
        register(scheduling::setpriority, SystemCall.SETPRIORITY);
        register(scheduling::getScheduler, SystemCall.SCHED_GETSCHEDULER);
        register(scheduling::setScheduler, SystemCall.SCHED_SETSCHEDULER);
        register(scheduling::getParam, SystemCall.SCHED_GETPARAM);
        register(scheduling::setParam, SystemCall.SCHED_SETPARAM);
        register(scheduling::priorityMin, SystemCall.SCHED_GET_PRIORITY_MIN);
        register(scheduling::priorityMax, SystemCall.SCHED_GET_PRIORITY_MAX);
        register(scheduling::roundRobinInterval, SystemCall.SCHED_RR_GET_INTERVAL);
        register(scheduling::getAffinity, SystemCall.SCHED_GETAFFINITY);
        register(scheduling::setAffinity, SystemCall.SCHED_SETAFFINITY);
        register(_ -> 0, SystemCall.IOPRIO_GET, SystemCall.IOPRIO_SET);
    }

    private void registerDescriptorCalls(LockCalls locks) {
        var descriptors = new DescriptorCalls(kernel, locks);
        register(descriptors::close, SystemCall.CLOSE);
        register(descriptors::closeRange, SystemCall.CLOSE_RANGE);
        register(descriptors::dup, SystemCall.DUP);
        register(descriptors::dup2, SystemCall.DUP2);
        register(descriptors::dup3, SystemCall.DUP3);
        register(descriptors::fcntl, SystemCall.FCNTL);
        register(locks::flock, SystemCall.FLOCK);
        register(new IoctlCalls(kernel)::ioctl, SystemCall.IOCTL);
        register(call -> descriptors.pipe(call, 0), SystemCall.PIPE);
        register(call -> descriptors.pipe(call, call.intArg(1)), SystemCall.PIPE2);
        register(call -> descriptors.eventfd(call, 0), SystemCall.EVENTFD);
        register(call -> descriptors.eventfd(call, call.intArg(1)), SystemCall.EVENTFD2);
        register(call -> descriptors.inotifyInit(call, 0), SystemCall.INOTIFY_INIT);
        register(call -> descriptors.inotifyInit(call, call.intArg(0)), SystemCall.INOTIFY_INIT1);
    }

    private void registerTransferCalls(TransferCalls transfers) {
        register(
                call -> transfers.read(call, GuestBuffers.fromBufferArguments(call), 0),
                SystemCall.READ);
        register(call -> transfers.read(call, GuestBuffers.fromIovecs(call), 0), SystemCall.READV);
        register(
                call -> transfers.readAt(call, GuestBuffers.fromBufferArguments(call)),
                SystemCall.PREAD64);
        register(call -> transfers.readAt(call, GuestBuffers.fromIovecs(call)), SystemCall.PREADV);
        register(
                call -> transfers.write(call, GuestBuffers.fromBufferArguments(call), 0),
                SystemCall.WRITE);
        register(
                call -> transfers.write(call, GuestBuffers.fromIovecs(call), 0), SystemCall.WRITEV);
        register(
                call -> transfers.writeAt(call, GuestBuffers.fromBufferArguments(call), 0),
                SystemCall.PWRITE64);
        register(
                call -> transfers.writeAt(call, GuestBuffers.fromIovecs(call), 0),
                SystemCall.PWRITEV);
        register(
                call -> call.descriptionArg(0).seek(call.arg(1), call.intArg(2)), SystemCall.LSEEK);
        register(transfers::preadv2, SystemCall.PREADV2);
        register(transfers::pwritev2, SystemCall.PWRITEV2);
        var copies = new CopyCalls(kernel, transfers);
        register(copies::sendfile, SystemCall.SENDFILE);
        register(copies::splice, SystemCall.SPLICE);
        register(copies::copyFileRange, SystemCall.COPY_FILE_RANGE);
        var messages = new MessageCalls(kernel, transfers);
        register(messages::recvfrom, SystemCall.RECVFROM);
        register(messages::recvmsg, SystemCall.RECVMSG);
        register(messages::recvmmsg, SystemCall.RECVMMSG);
        register(messages::sendto, SystemCall.SENDTO);
        register(messages::sendmsg, SystemCall.SENDMSG);
        register(messages::sendmmsg, SystemCall.SENDMMSG);
    }

    private void registerPollingCalls(MultiplexingCalls polls) {
        register(polls::poll, SystemCall.POLL);
        register(polls::ppoll, SystemCall.PPOLL);
        register(polls::select, SystemCall.SELECT);
        register(polls::pselect, SystemCall.PSELECT6);
        register(
                call -> call.intArg(0) <= 0 ? -Errno.EINVAL : polls.epollCreate(call, 0),
                SystemCall.EPOLL_CREATE);
        register(call -> polls.epollCreate(call, call.arg(0)), SystemCall.EPOLL_CREATE1);
        register(polls::epollCtl, SystemCall.EPOLL_CTL);
        register(call -> polls.epollWait(call, 0), SystemCall.EPOLL_WAIT);
        register(call -> polls.epollWait(call, call.arg(4)), SystemCall.EPOLL_PWAIT);
        register(
                call -> polls.epollWait(call, call.arg(4), call.readTimespec(call.arg(3))),
                SystemCall.EPOLL_PWAIT2);
    }

    private void registerNetworkCalls(NetworkCalls network) {
        register(network::socket, SystemCall.SOCKET);
        register(network::socketpair, SystemCall.SOCKETPAIR);
        register(network::bind, SystemCall.BIND);
        register(network::listen, SystemCall.LISTEN);
        register(call -> network.accept(call, 0), SystemCall.ACCEPT);
        register(call -> network.accept(call, call.intArg(3)), SystemCall.ACCEPT4);
        register(network::connect, SystemCall.CONNECT);
        register(network::shutdown, SystemCall.SHUTDOWN);
        register(network::getsockname, SystemCall.GETSOCKNAME);
        register(network::getpeername, SystemCall.GETPEERNAME);
        var options = new SocketOptionCalls(kernel);
        register(options::get, SystemCall.GETSOCKOPT);
        register(options::setsockopt, SystemCall.SETSOCKOPT);
    }

    private void registerPathCalls(PathCalls paths) {
        register(
                call -> paths.open(call, cwdRelativePath(call, 0), call.intArg(1), call.intArg(2)),
                SystemCall.OPEN);
        register(
                call ->
                        paths.open(
                                call, dirfdRelativePath(call, 0), call.intArg(2), call.intArg(3)),
                SystemCall.OPENAT);
        register(
                call ->
                        paths.open(
                                call,
                                cwdRelativePath(call, 0),
                                PathCalls.CREAT_FLAGS,
                                call.intArg(1)),
                SystemCall.CREAT);
        register(
                call -> paths.stat(call, cwdRelativePath(call, 0), call.arg(1), 0),
                SystemCall.STAT);
        register(
                call -> paths.stat(call, cwdRelativePath(call, 0), call.arg(1), NO_FOLLOW),
                SystemCall.LSTAT);
        register(
                call -> paths.stat(call, dirfdRelativePath(call, 0), call.arg(2), call.intArg(3)),
                SystemCall.NEWFSTATAT);
        register(
                call -> paths.access(call, cwdRelativePath(call, 0), call.intArg(1), 0),
                SystemCall.ACCESS);
        register(
                call -> paths.access(call, dirfdRelativePath(call, 0), call.intArg(2), 0),
                SystemCall.FACCESSAT);
        register(
                call ->
                        paths.access(
                                call, dirfdRelativePath(call, 0), call.intArg(2), call.intArg(3)),
                SystemCall.FACCESSAT2);
        register(
                call -> paths.readlink(call, cwdRelativePath(call, 0), call.arg(1), call.intArg(2)),
                SystemCall.READLINK);
        register(
                call ->
                        paths.readlink(
                                call, dirfdRelativePath(call, 0), call.arg(2), call.intArg(3)),
                SystemCall.READLINKAT);
        register(call -> paths.chdir(call, cwdRelativePath(call, 0)), SystemCall.CHDIR);
        register(call -> paths.chdir(call, dirfdItself(call)), SystemCall.FCHDIR);
        register(paths::getcwd, SystemCall.GETCWD);
        register(paths::umask, SystemCall.UMASK);
        register(paths::inotifyAddWatch, SystemCall.INOTIFY_ADD_WATCH);
        register(paths::inotifyRemoveWatch, SystemCall.INOTIFY_RM_WATCH);
    }

    private void registerDirectoryEntryCalls(DirectoryEntryCalls entries) {
        register(
                call -> entries.mknod(call, cwdRelativePath(call, 0), call.intArg(1)),
                SystemCall.MKNOD);
        register(
                call -> entries.mknod(call, dirfdRelativePath(call, 0), call.intArg(2)),
                SystemCall.MKNODAT);
        register(
                call -> entries.mkdir(call, cwdRelativePath(call, 0), call.intArg(1)),
                SystemCall.MKDIR);
        register(
                call -> entries.mkdir(call, dirfdRelativePath(call, 0), call.intArg(2)),
                SystemCall.MKDIRAT);
        register(call -> entries.remove(call, cwdRelativePath(call, 0), false), SystemCall.UNLINK);
        register(call -> entries.remove(call, cwdRelativePath(call, 0), true), SystemCall.RMDIR);
        register(
                call -> entries.remove(call, dirfdRelativePath(call, 0), call.intArg(2) != 0),
                SystemCall.UNLINKAT);
        register(
                call -> entries.rename(call, cwdRelativePath(call, 0), cwdRelativePath(call, 1), 0),
                SystemCall.RENAME);
        register(
                call ->
                        entries.rename(
                                call, dirfdRelativePath(call, 0), dirfdRelativePath(call, 2), 0),
                SystemCall.RENAMEAT);
        register(
                call ->
                        entries.rename(
                                call,
                                dirfdRelativePath(call, 0),
                                dirfdRelativePath(call, 2),
                                call.intArg(4)),
                SystemCall.RENAMEAT2);
        register(
                call -> entries.link(call, cwdRelativePath(call, 0), cwdRelativePath(call, 1), 0),
                SystemCall.LINK);
        register(
                call ->
                        entries.link(
                                call,
                                dirfdRelativePath(call, 0),
                                dirfdRelativePath(call, 2),
                                call.intArg(4)),
                SystemCall.LINKAT);
        register(call -> entries.symlink(call, cwdRelativePath(call, 1)), SystemCall.SYMLINK);
        register(call -> entries.symlink(call, dirfdRelativePath(call, 1)), SystemCall.SYMLINKAT);
        register(call -> entries.truncate(call, cwdRelativePath(call, 0)), SystemCall.TRUNCATE);
    }

    private void registerAttributeCalls(AttributeCalls attributes) {
        register(
                call -> attributes.chmod(call, cwdRelativePath(call, 0), 0, call.intArg(1)),
                SystemCall.CHMOD);
        register(
                call -> attributes.chmod(call, descriptorPath(call), EMPTY_PATH, call.intArg(1)),
                SystemCall.FCHMOD);
        register(
                call -> attributes.chmod(call, dirfdRelativePath(call, 0), 0, call.intArg(2)),
                SystemCall.FCHMODAT);
        registerFileVariants(
                (call, path, flags) -> attributes.chown(call, path, flags, 1),
                SystemCall.CHOWN,
                SystemCall.LCHOWN,
                SystemCall.FCHOWN);
        register(
                call -> attributes.chown(call, dirfdRelativePath(call, 0), call.intArg(4), 2),
                SystemCall.FCHOWNAT);
        register(call -> attributes.utime(call, cwdRelativePath(call, 0)), SystemCall.UTIME);
        register(
                call -> attributes.utimes(call, cwdRelativePath(call, 0), call.arg(1)),
                SystemCall.UTIMES);
        register(
                call -> attributes.utimes(call, dirfdRelativePath(call, 0), call.arg(2)),
                SystemCall.FUTIMESAT);
        register(attributes::utimensat, SystemCall.UTIMENSAT);
        registerFileVariants(
                attributes::getxattr,
                SystemCall.GETXATTR,
                SystemCall.LGETXATTR,
                SystemCall.FGETXATTR);
        registerFileVariants(
                attributes::setxattr,
                SystemCall.SETXATTR,
                SystemCall.LSETXATTR,
                SystemCall.FSETXATTR);
        registerFileVariants(
                attributes::listxattr,
                SystemCall.LISTXATTR,
                SystemCall.LLISTXATTR,
                SystemCall.FLISTXATTR);
        registerFileVariants(
                attributes::removexattr,
                SystemCall.REMOVEXATTR,
                SystemCall.LREMOVEXATTR,
                SystemCall.FREMOVEXATTR);
    }

    /// Handles a call on the file in its first argument.
    @FunctionalInterface
    private interface FileHandler {
        long handle(InterceptedCall call, PathArgument path, int flags);
    }

    /// Adds the three forms of a call: by path, by path without following a link, and by
    /// descriptor.
    private void registerFileVariants(
            FileHandler handler, SystemCall byPath, SystemCall ofLink, SystemCall byDescriptor) {
        register(call -> handler.handle(call, cwdRelativePath(call, 0), 0), byPath);
        register(call -> handler.handle(call, cwdRelativePath(call, 0), NO_FOLLOW), ofLink);
        register(call -> handler.handle(call, descriptorPath(call), EMPTY_PATH), byDescriptor);
    }

    private static PathArgument descriptorPath(InterceptedCall call) {
        call.descriptionArg(0);
        return new PathArgument(call.intArg(0), "");
    }

    private static PathArgument cwdRelativePath(InterceptedCall call, int index) {
        return new PathArgument(RealSystem.AT_FDCWD, call.pathArg(index));
    }

    private static PathArgument dirfdRelativePath(InterceptedCall call, int index) {
        return new PathArgument(call.intArg(index), call.pathArg(index + 1));
    }

    private static PathArgument dirfdItself(InterceptedCall call) {
        return new PathArgument(call.intArg(0), ".");
    }

    private void registerOpenFileCalls(OpenFileCalls files) {
        register(files::fstat, SystemCall.FSTAT);
        register(
                files::ignoreAdvice,
                SystemCall.FADVISE64,
                SystemCall.READAHEAD,
                SystemCall.SYNC_FILE_RANGE);
        register(files::getdents, SystemCall.GETDENTS64);
        register(files::ftruncate, SystemCall.FTRUNCATE);
        register(files::fallocate, SystemCall.FALLOCATE);
        register(call -> files.sync(call, Disk.SyncMode.FULL), SystemCall.FSYNC);
        register(call -> files.sync(call, Disk.SyncMode.DATA), SystemCall.FDATASYNC);
        register(files::syncAll, SystemCall.SYNC, SystemCall.SYNCFS);
    }
}

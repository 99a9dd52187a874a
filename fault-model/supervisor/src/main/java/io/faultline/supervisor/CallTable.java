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

    private static final int NO_FOLLOW = Flag.AT_SYMLINK_NOFOLLOW.bit();
    private static final int EMPTY_PATH = Flag.AT_EMPTY_PATH.bit();

    private final Kernel kernel;
    private final Map<SystemCall, ToLongFunction<InterceptedCall>> handlers =
            new EnumMap<>(SystemCall.class);

    CallTable(Kernel kernel) {
        this.kernel = kernel;
        addTime(new TimeCalls(kernel));
        addProcesses(new ProcessCalls(kernel));
        addSignals(new GuestSignalCalls(kernel));
        addMemory(new MemoryCalls(kernel, new LibraryPatches(kernel)));
        addMachine(new MachineCalls(kernel));
        addCredentials(new CredentialCalls(kernel));
        addScheduling(new SchedulingCalls(kernel));
        addDescriptors(new LockCalls(kernel));
        addTransfers(new TransferCalls(kernel));
        addPolling(new MultiplexingCalls(kernel));
        addNetwork(new NetworkCalls(kernel));
        var paths = new PathCalls(kernel);
        addPaths(paths);
        addEntries(new DirectoryEntryCalls(kernel, paths));
        addAttributes(new AttributeCalls(kernel, paths));
        addFiles(new OpenFileCalls(kernel));
        for (var call : SystemCall.values()) {
            Invariants.check(
                    (handlers.containsKey(call) || HARMLESS.contains(call))
                            != CallSupport.of(call).support().fails(),
                    "exactly the system calls that do not fail have a handler");
        }
    }

    /// @return the result, a negated error number, [InterceptedCall#BLOCKED] or
    ///   [InterceptedCall#NO_RETURN]
    long handle(InterceptedCall call) {
        kernel.mounts().actAs(call.process.credentials);
        try {
            var handler = handlers.get(call.name);
            if (handler == null) {
                throw kernel.refuse(CallSupport.of(call.name));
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
        on(call -> time.adjtimex(call, call.arg(0)), SystemCall.ADJTIMEX);
        on(call -> time.adjtimex(call, call.arg(1)), SystemCall.CLOCK_ADJTIME);
        var timers = new TimerCalls(kernel, time);
        on(timers::alarm, SystemCall.ALARM);
        on(timers::setitimer, SystemCall.SETITIMER);
        on(call -> timers.getitimer(call, call.arg(1)), SystemCall.GETITIMER);
        on(timers::timerfdCreate, SystemCall.TIMERFD_CREATE);
        on(timers::timerfdSettime, SystemCall.TIMERFD_SETTIME);
        on(timers::timerfdGettime, SystemCall.TIMERFD_GETTIME);
        on(timers::create, SystemCall.TIMER_CREATE);
        on(timers::set, SystemCall.TIMER_SETTIME);
        on(timers::get, SystemCall.TIMER_GETTIME);
        on(timers::overrun, SystemCall.TIMER_GETOVERRUN);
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
        on(processes::execveat, SystemCall.EXECVEAT);
        on(processes::pidfdOpen, SystemCall.PIDFD_OPEN);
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
        on(call -> signals.signalfd(call, 0), SystemCall.SIGNALFD);
        on(call -> signals.signalfd(call, call.intArg(3)), SystemCall.SIGNALFD4);
        on(signals::queue, SystemCall.RT_SIGQUEUEINFO);
        on(signals::queueToThread, SystemCall.RT_TGSIGQUEUEINFO);
        on(signals::pidfdSendSignal, SystemCall.PIDFD_SEND_SIGNAL);
    }

    private void addMemory(MemoryCalls memory) {
        on(memory::mmap, SystemCall.MMAP);
        on(memory::msync, SystemCall.MSYNC);
        on(memory::munmap, SystemCall.MUNMAP);
        on(memory::mprotect, SystemCall.MPROTECT);
        on(memory::mremap, SystemCall.MREMAP);
        on(memory::mincore, SystemCall.MINCORE);
        on(
                _ -> 0,
                SystemCall.MLOCK,
                SystemCall.MLOCK2,
                SystemCall.MUNLOCK,
                SystemCall.MLOCKALL,
                SystemCall.MUNLOCKALL);
        on(new FutexCalls(kernel)::futex, SystemCall.FUTEX);
        on(memory::memfdCreate, SystemCall.MEMFD_CREATE);
        var segments = new SharedMemoryCalls(kernel, memory);
        on(segments::shmget, SystemCall.SHMGET);
        on(segments::shmat, SystemCall.SHMAT);
        on(segments::shmdt, SystemCall.SHMDT);
        on(segments::shmctl, SystemCall.SHMCTL);
    }

    private void addCredentials(CredentialCalls ids) {
        on(
                call -> Integer.toUnsignedLong(call.process.credentials.user().real()),
                SystemCall.GETUID);
        on(
                call -> Integer.toUnsignedLong(call.process.credentials.user().effective()),
                SystemCall.GETEUID);
        on(
                call -> Integer.toUnsignedLong(call.process.credentials.group().real()),
                SystemCall.GETGID);
        on(
                call -> Integer.toUnsignedLong(call.process.credentials.group().effective()),
                SystemCall.GETEGID);
        on(call -> ids.getAll(call, call.process.credentials.user()), SystemCall.GETRESUID);
        on(call -> ids.getAll(call, call.process.credentials.group()), SystemCall.GETRESGID);
        on(call -> ids.changeUser(call, CredentialCalls::set), SystemCall.SETUID);
        on(call -> ids.changeGroup(call, CredentialCalls::set), SystemCall.SETGID);
        on(call -> ids.changeUser(call, CredentialCalls::setRealAndEffective), SystemCall.SETREUID);
        on(
                call -> ids.changeGroup(call, CredentialCalls::setRealAndEffective),
                SystemCall.SETREGID);
        on(call -> ids.changeUser(call, CredentialCalls::setAll), SystemCall.SETRESUID);
        on(call -> ids.changeGroup(call, CredentialCalls::setAll), SystemCall.SETRESGID);
        on(
                call ->
                        ids.setFileSystemId(
                                call, call.process.credentials.user(), Capabilities.SETUID),
                SystemCall.SETFSUID);
        on(
                call ->
                        ids.setFileSystemId(
                                call, call.process.credentials.group(), Capabilities.SETGID),
                SystemCall.SETFSGID);
        on(ids::getgroups, SystemCall.GETGROUPS);
        on(ids::setgroups, SystemCall.SETGROUPS);
        on(ids::capset, SystemCall.CAPSET);
        on(ids::capget, SystemCall.CAPGET);
        on(ids::chroot, SystemCall.CHROOT);
    }

    private void addMachine(MachineCalls machine) {
        on(call -> call.intArg(0) == -1 ? 0 : -Errno.EINVAL, SystemCall.PERSONALITY);
        on(machine::getrandom, SystemCall.GETRANDOM);
        on(machine::uname, SystemCall.UNAME);
        on(machine::sysinfo, SystemCall.SYSINFO);
        var paths = new PathCalls(kernel);
        on(
                call -> machine.statfs(call, paths.isInMemory(call, plain(call, 0), 0)),
                SystemCall.STATFS);
        on(
                call -> machine.statfs(call, paths.isInMemory(call, descriptor(call), EMPTY_PATH)),
                SystemCall.FSTATFS);
        on(machine::getcpu, SystemCall.GETCPU);
    }

    private void addScheduling(SchedulingCalls scheduling) {
        on(call -> scheduling.limit(call, 0, call.intArg(0), 0, call.arg(1)), SystemCall.GETRLIMIT);
        on(call -> scheduling.limit(call, 0, call.intArg(0), call.arg(1), 0), SystemCall.SETRLIMIT);
        on(
                call ->
                        scheduling.limit(
                                call, call.intArg(0), call.intArg(1), call.arg(2), call.arg(3)),
                SystemCall.PRLIMIT64);
        on(scheduling::getpriority, SystemCall.GETPRIORITY);
        on(scheduling::setpriority, SystemCall.SETPRIORITY);
        on(scheduling::getScheduler, SystemCall.SCHED_GETSCHEDULER);
        on(scheduling::setScheduler, SystemCall.SCHED_SETSCHEDULER);
        on(scheduling::getParam, SystemCall.SCHED_GETPARAM);
        on(scheduling::setParam, SystemCall.SCHED_SETPARAM);
        on(scheduling::priorityMin, SystemCall.SCHED_GET_PRIORITY_MIN);
        on(scheduling::priorityMax, SystemCall.SCHED_GET_PRIORITY_MAX);
        on(scheduling::roundRobinInterval, SystemCall.SCHED_RR_GET_INTERVAL);
        on(scheduling::getAffinity, SystemCall.SCHED_GETAFFINITY);
        on(scheduling::setAffinity, SystemCall.SCHED_SETAFFINITY);
        on(_ -> 0, SystemCall.IOPRIO_GET, SystemCall.IOPRIO_SET);
    }

    private void addDescriptors(LockCalls locks) {
        var descriptors = new DescriptorCalls(kernel, locks);
        on(descriptors::close, SystemCall.CLOSE);
        on(descriptors::closeRange, SystemCall.CLOSE_RANGE);
        on(descriptors::dup, SystemCall.DUP);
        on(descriptors::dup2, SystemCall.DUP2);
        on(descriptors::dup3, SystemCall.DUP3);
        on(descriptors::fcntl, SystemCall.FCNTL);
        on(locks::flock, SystemCall.FLOCK);
        on(new IoctlCalls(kernel)::ioctl, SystemCall.IOCTL);
        on(call -> descriptors.pipe(call, 0), SystemCall.PIPE);
        on(call -> descriptors.pipe(call, call.intArg(1)), SystemCall.PIPE2);
        on(call -> descriptors.eventfd(call, 0), SystemCall.EVENTFD);
        on(call -> descriptors.eventfd(call, call.intArg(1)), SystemCall.EVENTFD2);
        on(call -> descriptors.inotifyInit(call, 0), SystemCall.INOTIFY_INIT);
        on(call -> descriptors.inotifyInit(call, call.intArg(0)), SystemCall.INOTIFY_INIT1);
    }

    private void addTransfers(TransferCalls transfers) {
        on(call -> transfers.read(call, GuestBuffers.single(call), 0), SystemCall.READ);
        on(call -> transfers.read(call, GuestBuffers.vector(call), 0), SystemCall.READV);
        on(call -> transfers.readAt(call, GuestBuffers.single(call)), SystemCall.PREAD64);
        on(call -> transfers.readAt(call, GuestBuffers.vector(call)), SystemCall.PREADV);
        on(call -> transfers.write(call, GuestBuffers.single(call), 0), SystemCall.WRITE);
        on(call -> transfers.write(call, GuestBuffers.vector(call), 0), SystemCall.WRITEV);
        on(call -> transfers.writeAt(call, GuestBuffers.single(call), 0), SystemCall.PWRITE64);
        on(call -> transfers.writeAt(call, GuestBuffers.vector(call), 0), SystemCall.PWRITEV);
        on(call -> call.description(0).seek(call.arg(1), call.intArg(2)), SystemCall.LSEEK);
        on(transfers::preadv2, SystemCall.PREADV2);
        on(transfers::pwritev2, SystemCall.PWRITEV2);
        var copies = new CopyCalls(kernel, transfers);
        on(copies::sendfile, SystemCall.SENDFILE);
        on(copies::splice, SystemCall.SPLICE);
        on(copies::copyFileRange, SystemCall.COPY_FILE_RANGE);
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
        on(
                call -> call.intArg(0) <= 0 ? -Errno.EINVAL : polls.epollCreate(call, 0),
                SystemCall.EPOLL_CREATE);
        on(call -> polls.epollCreate(call, call.arg(0)), SystemCall.EPOLL_CREATE1);
        on(polls::epollCtl, SystemCall.EPOLL_CTL);
        on(call -> polls.epollWait(call, 0), SystemCall.EPOLL_WAIT);
        on(call -> polls.epollWait(call, call.arg(4)), SystemCall.EPOLL_PWAIT);
        on(
                call -> polls.epollWait(call, call.arg(4), call.timespec(call.arg(3))),
                SystemCall.EPOLL_PWAIT2);
    }

    private void addNetwork(NetworkCalls network) {
        on(network::socket, SystemCall.SOCKET);
        on(network::socketpair, SystemCall.SOCKETPAIR);
        on(network::bind, SystemCall.BIND);
        on(network::listen, SystemCall.LISTEN);
        on(call -> network.accept(call, 0), SystemCall.ACCEPT);
        on(call -> network.accept(call, call.intArg(3)), SystemCall.ACCEPT4);
        on(network::connect, SystemCall.CONNECT);
        on(network::shutdown, SystemCall.SHUTDOWN);
        on(network::getsockname, SystemCall.GETSOCKNAME);
        on(network::getpeername, SystemCall.GETPEERNAME);
        var options = new SocketOptionCalls(kernel);
        on(options::get, SystemCall.GETSOCKOPT);
        on(options::set, SystemCall.SETSOCKOPT);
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
        on(call -> paths.stat(call, plain(call, 0), call.arg(1), NO_FOLLOW), SystemCall.LSTAT);
        on(
                call -> paths.stat(call, at(call, 0), call.arg(2), call.intArg(3)),
                SystemCall.NEWFSTATAT);
        on(call -> paths.access(call, plain(call, 0), call.intArg(1), 0), SystemCall.ACCESS);
        on(call -> paths.access(call, at(call, 0), call.intArg(2), 0), SystemCall.FACCESSAT);
        on(
                call -> paths.access(call, at(call, 0), call.intArg(2), call.intArg(3)),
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
        on(paths::addWatch, SystemCall.INOTIFY_ADD_WATCH);
        on(paths::removeWatch, SystemCall.INOTIFY_RM_WATCH);
    }

    private void addEntries(DirectoryEntryCalls entries) {
        on(call -> entries.mknod(call, plain(call, 0), call.intArg(1)), SystemCall.MKNOD);
        on(call -> entries.mknod(call, at(call, 0), call.intArg(2)), SystemCall.MKNODAT);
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
        on(call -> entries.link(call, plain(call, 0), plain(call, 1), 0), SystemCall.LINK);
        on(call -> entries.link(call, at(call, 0), at(call, 2), call.intArg(4)), SystemCall.LINKAT);
        on(call -> entries.symlink(call, plain(call, 1)), SystemCall.SYMLINK);
        on(call -> entries.symlink(call, at(call, 1)), SystemCall.SYMLINKAT);
        on(call -> entries.truncate(call, plain(call, 0)), SystemCall.TRUNCATE);
    }

    private void addAttributes(AttributeCalls attributes) {
        on(call -> attributes.chmod(call, plain(call, 0), 0, call.intArg(1)), SystemCall.CHMOD);
        on(
                call -> attributes.chmod(call, descriptor(call), EMPTY_PATH, call.intArg(1)),
                SystemCall.FCHMOD);
        on(call -> attributes.chmod(call, at(call, 0), 0, call.intArg(2)), SystemCall.FCHMODAT);
        onFile(
                (call, path, flags) -> attributes.chown(call, path, flags, 1),
                SystemCall.CHOWN,
                SystemCall.LCHOWN,
                SystemCall.FCHOWN);
        on(call -> attributes.chown(call, at(call, 0), call.intArg(4), 2), SystemCall.FCHOWNAT);
        on(call -> attributes.utime(call, plain(call, 0)), SystemCall.UTIME);
        on(call -> attributes.utimes(call, plain(call, 0), call.arg(1)), SystemCall.UTIMES);
        on(call -> attributes.utimes(call, at(call, 0), call.arg(2)), SystemCall.FUTIMESAT);
        on(attributes::utimensat, SystemCall.UTIMENSAT);
        onFile(
                attributes::getxattr,
                SystemCall.GETXATTR,
                SystemCall.LGETXATTR,
                SystemCall.FGETXATTR);
        onFile(
                attributes::setxattr,
                SystemCall.SETXATTR,
                SystemCall.LSETXATTR,
                SystemCall.FSETXATTR);
        onFile(
                attributes::listxattr,
                SystemCall.LISTXATTR,
                SystemCall.LLISTXATTR,
                SystemCall.FLISTXATTR);
        onFile(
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
    private void onFile(
            FileHandler handler, SystemCall byPath, SystemCall ofLink, SystemCall byDescriptor) {
        on(call -> handler.handle(call, plain(call, 0), 0), byPath);
        on(call -> handler.handle(call, plain(call, 0), NO_FOLLOW), ofLink);
        on(call -> handler.handle(call, descriptor(call), EMPTY_PATH), byDescriptor);
    }

    private static PathArgument descriptor(InterceptedCall call) {
        call.description(0);
        return new PathArgument(call.intArg(0), "");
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
        on(files::advise, SystemCall.FADVISE64, SystemCall.READAHEAD, SystemCall.SYNC_FILE_RANGE);
        on(files::getdents, SystemCall.GETDENTS64);
        on(files::ftruncate, SystemCall.FTRUNCATE);
        on(files::fallocate, SystemCall.FALLOCATE);
        on(call -> files.sync(call, Disk.SyncMode.FULL), SystemCall.FSYNC);
        on(call -> files.sync(call, Disk.SyncMode.DATA), SystemCall.FDATASYNC);
        on(files::syncAll, SystemCall.SYNC, SystemCall.SYNCFS);
    }
}

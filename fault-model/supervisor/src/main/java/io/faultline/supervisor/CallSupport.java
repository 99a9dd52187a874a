package io.faultline.supervisor;

import static io.faultline.linux.Errno.ENOSYS;
import static io.faultline.linux.Errno.EPERM;
import static io.faultline.linux.abi.Support.deniedAsOnLinux;
import static io.faultline.linux.abi.Support.partial;
import static io.faultline.linux.abi.Support.refused;
import static io.faultline.linux.abi.Support.unsupportedOptional;
import static io.faultline.linux.abi.Support.unsupportedWithFallback;

import io.faultline.linux.abi.Feature;
import io.faultline.linux.abi.Support;
import io.faultline.supervisor.arch.SystemCall;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// How far the supervisor simulates each system call. A call that is not listed here is supported.
/// [CallTable] checks that exactly the calls that do not fail have a handler.
final class CallSupport {
    private static final Map<SystemCall, Support> SUPPORT_BY_CALL = new EnumMap<>(SystemCall.class);

    /// Any number that Linux 6.1 does not have. A program that tries one expects old kernels.
    private static final Support NEWER_CALL_SUPPORT =
            unsupportedWithFallback(ENOSYS, "the calls of Linux 6.1 instead of a newer one");

    static {
        register(partial("a hint without effect"), SystemCall.FADVISE64, SystemCall.READAHEAD);
        register(
                partial("returns at once; as on Linux, it makes nothing durable"),
                SystemCall.SYNC_FILE_RANGE);
        register(
                partial("succeeds without effect"),
                SystemCall.MLOCK,
                SystemCall.MLOCK2,
                SystemCall.MUNLOCK,
                SystemCall.MLOCKALL,
                SystemCall.MUNLOCKALL,
                SystemCall.IOPRIO_SET);
        register(partial("always 0"), SystemCall.IOPRIO_GET, SystemCall.TIMER_GETOVERRUN);
        register(
                partial("stored for the whole process, without effect on scheduling"),
                SystemCall.SETPRIORITY,
                SystemCall.SCHED_SETSCHEDULER);
        register(
                partial("stored if the process has one thread, without effect on scheduling"),
                SystemCall.SCHED_SETAFFINITY);
        register(partial("every page is resident"), SystemCall.MINCORE);
        register(partial("transfers one message"), SystemCall.RECVMMSG, SystemCall.SENDMMSG);
        register(
                partial("copies at most 256 kB to a socket or pipe, and 64 MB to a file"),
                SystemCall.SENDFILE,
                SystemCall.SPLICE,
                SystemCall.COPY_FILE_RANGE);
        register(partial("a lock on a pipe, socket or device always succeeds"), SystemCall.FLOCK);
        register(
                partial("only the `user` namespace; a power failure never undoes a change"),
                SystemCall.SETXATTR,
                SystemCall.LSETXATTR,
                SystemCall.FSETXATTR,
                SystemCall.REMOVEXATTR,
                SystemCall.LREMOVEXATTR,
                SystemCall.FREMOVEXATTR);
        register(
                partial("processor time counts only system calls and busy waiting"),
                SystemCall.CLOCK_GETTIME,
                SystemCall.GETRUSAGE,
                SystemCall.TIMES,
                SystemCall.SETITIMER,
                SystemCall.TIMER_CREATE);
        register(partial("not on a clock of processor time"), SystemCall.CLOCK_NANOSLEEP);
        register(
                partial("only reads; the clock counts as synchronised"),
                SystemCall.ADJTIMEX,
                SystemCall.CLOCK_ADJTIME);
        register(partial("only reads"), SystemCall.PERSONALITY);
        register(
                partial("`SA_NOCLDWAIT` does not prevent zombies, but ignoring `SIGCHLD` does"),
                SystemCall.RT_SIGACTION);
        register(
                partial("a directory has one link, and reads do not change the access time"),
                SystemCall.STAT,
                SystemCall.LSTAT,
                SystemCall.FSTAT,
                SystemCall.NEWFSTATAT);
        register(
                partial("fixed sizes; the free space is 0 while the disk is full"),
                SystemCall.STATFS,
                SystemCall.FSTATFS);
        register(partial("fixed sizes"), SystemCall.SYSINFO);
        register(partial("holes count as data"), SystemCall.LSEEK);
        register(partial("without resource usage"), SystemCall.WAIT4, SystemCall.WAITID);
        register(partial("does not check sessions"), SystemCall.SETPGID);
        register(partial("only to `/`; see `CHANGING_THE_ROOT`"), SystemCall.CHROOT);
        register(partial("only `IPC_RMID` and `IPC_STAT`"), SystemCall.SHMCTL);
        register(
                partial(
                        "a file that is deleted while open gets `IN_DELETE_SELF` at once; stores to"
                                + " a mapping give no event, as on Linux"),
                SystemCall.INOTIFY_ADD_WATCH);
        register(partial("a datagram socket is not shut down"), SystemCall.SHUTDOWN);
        register(unsupportedWithFallback(ENOSYS, "`clone`"), SystemCall.CLONE3);
        register(unsupportedWithFallback(ENOSYS, "`getcpu`"), SystemCall.RSEQ);
        register(unsupportedWithFallback(ENOSYS, "`newfstatat`"), SystemCall.STATX);
        register(unsupportedWithFallback(ENOSYS, "`openat`"), SystemCall.OPENAT2);
        register(unsupportedWithFallback(ENOSYS, "`mprotect` or signals"), SystemCall.MEMBARRIER);
        register(unsupportedWithFallback(ENOSYS, "`epoll` and threads"), SystemCall.IO_URING_SETUP);
        register(
                unsupportedWithFallback(ENOSYS, "one memory node"),
                SystemCall.GET_MEMPOLICY,
                SystemCall.SET_MEMPOLICY,
                SystemCall.MBIND);
        register(
                unsupportedWithFallback(ENOSYS, "`mprotect`"),
                SystemCall.PKEY_ALLOC,
                SystemCall.PKEY_MPROTECT,
                SystemCall.PKEY_FREE);
        register(unsupportedWithFallback(ENOSYS, "`futex`"), SystemCall.FUTEX_WAITV);
        register(
                deniedAsOnLinux(EPERM, "needs a capability"),
                SystemCall.MOUNT,
                SystemCall.UMOUNT2,
                SystemCall.SETTIMEOFDAY,
                SystemCall.CLOCK_SETTIME,
                SystemCall.SETHOSTNAME,
                SystemCall.SETDOMAINNAME,
                SystemCall.PIVOT_ROOT,
                SystemCall.ACCT,
                SystemCall.SWAPON,
                SystemCall.SWAPOFF,
                SystemCall.REBOOT,
                SystemCall.IOPL,
                SystemCall.IOPERM,
                SystemCall.INIT_MODULE,
                SystemCall.FINIT_MODULE,
                SystemCall.DELETE_MODULE,
                SystemCall.KEXEC_LOAD,
                SystemCall.KEXEC_FILE_LOAD,
                SystemCall.VHANGUP,
                SystemCall.SYSLOG,
                SystemCall.QUOTACTL,
                SystemCall.QUOTACTL_FD,
                SystemCall.BPF,
                SystemCall.FANOTIFY_INIT,
                SystemCall.SETNS,
                SystemCall.OPEN_BY_HANDLE_AT,
                SystemCall.OPEN_TREE,
                SystemCall.MOVE_MOUNT,
                SystemCall.FSOPEN,
                SystemCall.FSCONFIG,
                SystemCall.FSMOUNT,
                SystemCall.FSPICK,
                SystemCall.MOUNT_SETATTR,
                SystemCall.LOOKUP_DCOOKIE);
        register(unsupportedOptional(EPERM), SystemCall.UNSHARE);
        register(
                unsupportedOptional(ENOSYS),
                SystemCall.IO_SETUP,
                SystemCall.PERF_EVENT_OPEN,
                SystemCall.SECCOMP,
                SystemCall.LANDLOCK_CREATE_RULESET,
                SystemCall.SCHED_GETATTR,
                SystemCall.SCHED_SETATTR,
                SystemCall.NAME_TO_HANDLE_AT,
                SystemCall.USERFAULTFD,
                SystemCall.MEMFD_SECRET,
                SystemCall.PROCESS_MADVISE,
                SystemCall.PROCESS_MRELEASE,
                SystemCall.MOVE_PAGES,
                SystemCall.MIGRATE_PAGES,
                SystemCall.SET_MEMPOLICY_HOME_NODE,
                SystemCall.KCMP,
                SystemCall.ADD_KEY,
                SystemCall.REQUEST_KEY,
                SystemCall.KEYCTL,
                SystemCall.GET_ROBUST_LIST,
                SystemCall.USTAT,
                SystemCall.SYSFS,
                SystemCall.TEE,
                SystemCall.VMSPLICE);
        register(
                refused(ENOSYS),
                SystemCall.SEMGET,
                SystemCall.SEMOP,
                SystemCall.SEMTIMEDOP,
                SystemCall.SEMCTL,
                SystemCall.MSGGET,
                SystemCall.MSGSND,
                SystemCall.MSGRCV,
                SystemCall.MSGCTL,
                SystemCall.MQ_OPEN,
                SystemCall.MQ_UNLINK,
                SystemCall.MQ_TIMEDSEND,
                SystemCall.MQ_TIMEDRECEIVE,
                SystemCall.MQ_NOTIFY,
                SystemCall.MQ_GETSETATTR,
                SystemCall.PTRACE,
                SystemCall.PROCESS_VM_READV,
                SystemCall.PROCESS_VM_WRITEV,
                SystemCall.PIDFD_GETFD,
                SystemCall.GETDENTS,
                SystemCall.MODIFY_LDT,
                SystemCall.SET_THREAD_AREA,
                SystemCall.GET_THREAD_AREA,
                SystemCall.REMAP_FILE_PAGES,
                SystemCall.RESTART_SYSCALL,
                SystemCall.IO_DESTROY,
                SystemCall.IO_GETEVENTS,
                SystemCall.IO_PGETEVENTS,
                SystemCall.IO_SUBMIT,
                SystemCall.IO_CANCEL,
                SystemCall.IO_URING_ENTER,
                SystemCall.IO_URING_REGISTER,
                SystemCall.FANOTIFY_MARK,
                SystemCall.LANDLOCK_ADD_RULE,
                SystemCall.LANDLOCK_RESTRICT_SELF);
        register(
                partial(
                        "the resolved path must be shorter than `PATH_MAX`; `..` is resolved"
                                + " without looking at the directory before it"),
                SystemCall.OPEN,
                SystemCall.OPENAT);
        register(
                partial("the user owns `/`, and may create files anywhere in the host"),
                SystemCall.MKDIR,
                SystemCall.MKDIRAT);
        register(
                partial("threads switch only at system calls, and in loops that wait"),
                SystemCall.CLONE);
        register(partial("not with a descriptor of `/proc/PID`"), SystemCall.PIDFD_SEND_SIGNAL);
        register(NEWER_CALL_SUPPORT, SystemCall.UNKNOWN);
    }

    private CallSupport() {}

    private static void register(Support support, SystemCall... calls) {
        Stream.of(calls).forEach(call -> SUPPORT_BY_CALL.put(call, support));
    }

    static Feature of(SystemCall call) {
        return Feature.of(call.toString(), SUPPORT_BY_CALL.getOrDefault(call, Support.SUPPORTED));
    }

    /// All calls in the order of their names, for the reference page.
    static List<Feature> features() {
        return Stream.concat(
                        Stream.of(SystemCall.values())
                                .filter(it ->
                                        it != SystemCall.CLOCK_SPIN && it != SystemCall.UNKNOWN)
                                .map(CallSupport::of)
                                .sorted(Comparator.comparing(Feature::name)),
                        Stream.of(Feature.of("syscall:NUMBER", NEWER_CALL_SUPPORT)))
                .toList();
    }
}

package io.faultline.supervisor;

import io.faultline.jdk.Errno;
import io.faultline.supervisor.GuestClock.Deadline;
import io.faultline.supervisor.amd64.Instructions;
import io.faultline.supervisor.amd64.SystemCall;
import io.faultline.supervisor.file.DynamicSymbols;
import io.faultline.supervisor.file.MountTable;
import io.faultline.supervisor.file.OpenFile;
import io.faultline.supervisor.file.OpenFlags;
import io.faultline.supervisor.ptrace.ErrnoException;
import io.faultline.supervisor.ptrace.GuestLauncher;
import io.faultline.supervisor.ptrace.RealSystem;

/// The simulated kernel's handlers for `mmap`, `msync`, `memfd_create` and `futex`. Private
/// anonymous mappings are not intercepted and never reach this class.
record MemoryCalls(Kernel kernel) {
    static final int PROT_READ_WRITE = 3;
    static final int MAP_SHARED = 0x01;

    private static final int PROT_WRITE = 2;
    private static final int PROT_EXEC = 4;
    private static final int MAP_ANONYMOUS = 0x20;
    private static final int MAP_HUGETLB = 0x4_0000;
    private static final int MAP_SYNC = 0x8_0000;
    private static final int MS_SYNC = 4;
    private static final int MFD_CLOEXEC = 1;

    /// How many real descriptors a guest keeps for mapped files.
    private static final int KEPT_DESCRIPTORS = 64;

    private static final int FUTEX_WAIT = 0;
    private static final int FUTEX_WAKE = 1;
    private static final int FUTEX_REQUEUE = 3;
    private static final int FUTEX_CMP_REQUEUE = 4;
    private static final int FUTEX_WAIT_BITSET = 9;
    private static final int FUTEX_WAKE_BITSET = 10;
    private static final int FUTEX_OPERATION = 0x7F;
    private static final int FUTEX_CLOCK_REALTIME = 0x100;

    /// `std::random_device::_M_getval()`. It executes `rdseed`, which cannot be trapped.
    private static final String RANDOM_DEVICE = "_ZNSt13random_device9_M_getvalEv";

    /// The arguments of `mmap(2)`, without the descriptor.
    record Mapping(long address, long length, long protection, long flags, long offset) {}

    long mmap(InterceptedCall call) {
        ErrnoException.failIf(call.hasFlag(3, MAP_HUGETLB), Errno.ENOMEM);
        if (call.hasFlag(3, MAP_ANONYMOUS)) {
            long address = ErrnoException.check(call.executeUnchanged());
            call.process.memory.add(
                    new AddressSpace.Region(address, call.arg(1), new Object(), 0, -1));
            return address;
        }
        ErrnoException.failIf(call.hasFlag(3, MAP_SYNC), Errno.EOPNOTSUPP);
        return map(
                call,
                call.description(4, OpenFile.class, Errno.ENODEV),
                new Mapping(call.arg(0), call.arg(1), call.arg(2), call.arg(3), call.arg(5)));
    }

    /// @return the address
    long map(InterceptedCall call, OpenFile file, Mapping mapping) {
        long address =
                ErrnoException.check(
                        call.thread.tracee.execute(
                                SystemCall.MMAP,
                                mapping.address,
                                mapping.length,
                                mapping.protection,
                                mapping.flags,
                                realDescriptor(call, file),
                                mapping.offset));
        if ((mapping.flags & MAP_SHARED) != 0) {
            boolean writesDisk =
                    file.mount() == MountTable.Mount.DISK && (mapping.protection & PROT_WRITE) != 0;
            long key =
                    writesDisk ? kernel.mappings().add(file, mapping.offset, mapping.length) : -1;
            call.process.memory.add(
                    new AddressSpace.Region(
                            address, mapping.length, file.node(), mapping.offset, key));
        } else if ((mapping.protection & PROT_EXEC) != 0 && file.name().contains("/libstdc++")) {
            long at = DynamicSymbols.fileOffset(file, RANDOM_DEVICE).orElse(-1) - mapping.offset;
            if (at >= 0 && at < mapping.length) {
                call.thread.tracee.patch(address + at, Instructions.randomFunction());
            }
        }
        return address;
    }

    /// Makes the real process open a file that the supervisor holds open for it.
    private long realDescriptor(InterceptedCall call, OpenFile file) {
        var mapped = call.process.mapped;
        var tracee = call.thread.tracee;
        if (!mapped.containsKey(file)) {
            if (mapped.size() == KEPT_DESCRIPTORS) {
                tracee.execute(SystemCall.CLOSE_RANGE, GuestLauncher.FIRST_FREE_DESCRIPTOR, -1, 0);
                mapped.clear();
            }
            int flags = file.flags() & OpenFlags.ACCESS_MODE | OpenFlags.CLOSE_ON_EXEC;
            mapped.put(
                    file,
                    ErrnoException.check(
                            tracee.execute(
                                    SystemCall.OPENAT,
                                    RealSystem.AT_FDCWD,
                                    kernel.shared().path(file.pathForChildren()),
                                    flags)));
        }
        return mapped.get(file);
    }

    long msync(InterceptedCall call) {
        var region = call.process.memory.at(call.arg(0)).filter(it -> it.diskKey() >= 0);
        if (region.isEmpty() || !call.hasFlag(2, MS_SYNC)) {
            return 0;
        }
        long key = region.get().diskKey() + call.arg(0) - region.get().start();
        return kernel.scheduler()
                .awaitDisk(
                        call,
                        done -> kernel.host().disk().force(key, call.arg(1), done),
                        result -> kernel.scheduler().complete(call, result));
    }

    long memfdCreate(InterceptedCall call) {
        return call.process.descriptors.add(
                kernel.files().anonymous(), 0, call.hasFlag(1, MFD_CLOEXEC));
    }

    /// Requeueing wakes the threads instead, which futex users must tolerate.
    long futex(InterceptedCall call) {
        var word = call.process.memory.word(call.arg(0));
        var futexes = kernel.futexes();
        int operation = call.intArg(1) & FUTEX_OPERATION;
        return switch (operation) {
            case FUTEX_WAIT, FUTEX_WAIT_BITSET -> awaitFutex(call, word, operation == FUTEX_WAIT);
            case FUTEX_WAKE -> futexes.wake(word, call.intArg(2), Futexes.ANY);
            case FUTEX_WAKE_BITSET -> futexes.wake(word, call.intArg(2), call.intArg(5));
            case FUTEX_REQUEUE, FUTEX_CMP_REQUEUE -> {
                ErrnoException.failIf(
                        operation == FUTEX_CMP_REQUEUE
                                && call.memory.readInt(call.arg(0)) != call.intArg(5),
                        Errno.EAGAIN);
                yield futexes.wake(word, (long) call.intArg(2) + call.intArg(3), Futexes.ANY);
            }
            default -> throw kernel.unsupported("the futex operation " + operation, Errno.ENOSYS);
        };
    }

    private long awaitFutex(InterceptedCall call, AddressSpace.Word word, boolean isRelative) {
        if (!call.isRetry()) {
            ErrnoException.failIf(call.memory.readInt(call.arg(0)) != call.intArg(2), Errno.EAGAIN);
            long time = call.timespec(call.arg(3));
            if (isRelative || time == InterceptedCall.FOREVER) {
                call.timeout(time);
            } else {
                call.until(new Deadline(call.hasFlag(1, FUTEX_CLOCK_REALTIME), time));
            }
            kernel.futexes().enqueue(call, word, isRelative ? Futexes.ANY : call.intArg(5));
            call.whenInterrupted = () -> kernel.futexes().cancel(call);
        }
        long result =
                call.await(
                        null,
                        call.arg(3) == 0
                                ? InterceptedCall.OnSignal.RESTART
                                : InterceptedCall.OnSignal.FAIL,
                        -Errno.ETIMEDOUT);
        if (result != InterceptedCall.BLOCKED) {
            kernel.futexes().cancel(call);
        }
        return result;
    }
}

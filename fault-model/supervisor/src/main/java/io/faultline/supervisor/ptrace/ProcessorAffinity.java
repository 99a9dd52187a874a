package io.faultline.supervisor.ptrace;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.locks.LockSupport;

/// Keeps the simulation's thread and its guests on one processor. They never run at the same time,
/// and waking another processor would cost more than a system call.
///
/// Ten times a second the thread is unpinned and sleeps briefly. Linux wakes it on an idle
/// processor if its own is busy, so several workers spread over the machine. A call that fails only
/// costs time.
public final class ProcessorAffinity {
    private static final MethodHandle SCHED_GETCPU = RealSystem.downcallHandle("sched_getcpu", 0);
    private static final MethodHandle SCHED_GETAFFINITY =
            RealSystem.downcallHandle("sched_getaffinity", 3);
    private static final MethodHandle SCHED_SETAFFINITY =
            RealSystem.downcallHandle("sched_setaffinity", 3);

    /// The size of `cpu_set_t`.
    private static final long CPU_SET_SIZE = 128;

    private static final long REPIN_PERIOD_NANOS = 100_000_000;
    private static final long SLEEP_WHILE_UNPINNED_NANOS = 20_000;

    private static final ThreadLocal<ProcessorAffinity> PER_THREAD =
            ThreadLocal.withInitial(ProcessorAffinity::new);

    private final MemorySegment allowedCpuSet = Arena.ofAuto().allocate(CPU_SET_SIZE, Long.BYTES);
    private final MemorySegment pinnedCpuSet = Arena.ofAuto().allocate(CPU_SET_SIZE, Long.BYTES);
    private boolean canPin;
    private int userCount;

    /// -1 while the thread is not pinned.
    private int pinnedProcessor = -1;

    private long pinnedAtNanos;

    private ProcessorAffinity() {}

    /// The affinity of the calling thread, which must [#release] it.
    public static ProcessorAffinity acquire() {
        var affinity = PER_THREAD.get();
        if (affinity.userCount++ == 0) {
            affinity.canPin =
                    callAffinityFunction(SCHED_GETAFFINITY, 0, affinity.allowedCpuSet) == 0;
        }
        return affinity;
    }

    /// The last user's release unpins the thread.
    public void release() {
        if (--userCount == 0) {
            unpin();
        }
    }

    /// Moves a guest to the processor of the calling thread, before a step.
    public void pinGuest(Tracee tracee) {
        if (canPin
                && (pinnedProcessor < 0
                        || System.nanoTime() - pinnedAtNanos > REPIN_PERIOD_NANOS)) {
            pin();
        }
        if (tracee.pinnedProcessor != pinnedProcessor) {
            tracee.pinnedProcessor = pinnedProcessor;
            callAffinityFunction(SCHED_SETAFFINITY, tracee.tid(), pinnedCpuSet);
        }
    }

    private void pin() {
        unpin();
        LockSupport.parkNanos(SLEEP_WHILE_UNPINNED_NANOS);
        int current = currentProcessor();
        canPin = current >= 0;
        if (canPin) {
            pinnedProcessor = current;
            pinnedAtNanos = System.nanoTime();
            pinnedCpuSet
                    .fill((byte) 0)
                    .setAtIndex(ValueLayout.JAVA_LONG, current / Long.SIZE, 1L << current);
            callAffinityFunction(SCHED_SETAFFINITY, 0, pinnedCpuSet);
        }
    }

    private void unpin() {
        if (pinnedProcessor >= 0) {
            pinnedProcessor = -1;
            callAffinityFunction(SCHED_SETAFFINITY, 0, allowedCpuSet);
        }
    }

    private static int currentProcessor() {
        try {
            return (int) (long) SCHED_GETCPU.invokeExact();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    private static int callAffinityFunction(MethodHandle function, long tid, MemorySegment set) {
        try {
            return (int) (long) function.invokeExact(tid, CPU_SET_SIZE, set.address());
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}

package io.faultline.supervisor.ptrace;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Keeps the simulation's thread, the tracer thread and the guests on one processor during a step.
/// They never run at the same time, and waking another processor would cost more than a system
/// call.
///
/// Between steps Linux places the simulation's thread freely and the others follow it, so several
/// workers spread over the machine. A call that fails only costs time.
public final class ProcessorAffinity {
    private static final MethodHandle GET_PROCESSOR = RealSystem.function("sched_getcpu", 0);
    private static final MethodHandle GET_AFFINITY = RealSystem.function("sched_getaffinity", 3);
    private static final MethodHandle SET_AFFINITY = RealSystem.function("sched_setaffinity", 3);

    /// The size of `cpu_set_t`.
    private static final long SIZE = 128;

    private final MemorySegment allowed = Arena.ofAuto().allocate(SIZE, Long.BYTES);
    private final MemorySegment chosen = Arena.ofAuto().allocate(SIZE, Long.BYTES);
    private final boolean isUsable;
    private int processor = -1;
    private int tracersProcessor = -1;

    public ProcessorAffinity() {
        isUsable = invoke(GET_AFFINITY, 0, allowed) == 0;
    }

    /// Runs a step, during which the calling thread stays on its processor.
    public void during(Runnable step) {
        int current = currentProcessor();
        if (!isUsable || current < 0) {
            step.run();
            return;
        }
        if (current != processor) {
            processor = current;
            chosen.fill((byte) 0)
                    .setAtIndex(ValueLayout.JAVA_LONG, current / Long.SIZE, 1L << current);
        }
        invoke(SET_AFFINITY, 0, chosen);
        try {
            step.run();
        } finally {
            invoke(SET_AFFINITY, 0, allowed);
        }
    }

    /// Moves the calling tracer thread and a guest to the processor of the step.
    public void follow(Tracee tracee) {
        if (tracersProcessor != processor) {
            tracersProcessor = processor;
            invoke(SET_AFFINITY, 0, chosen);
        }
        if (tracee.processor != processor) {
            tracee.processor = processor;
            invoke(SET_AFFINITY, tracee.tid(), chosen);
        }
    }

    private static int currentProcessor() {
        try {
            return (int) (long) GET_PROCESSOR.invokeExact();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    private static int invoke(MethodHandle function, long tid, MemorySegment set) {
        try {
            return (int) (long) function.invokeExact(tid, SIZE, set.address());
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }
}

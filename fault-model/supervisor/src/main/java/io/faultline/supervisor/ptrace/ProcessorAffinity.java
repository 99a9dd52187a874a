package io.faultline.supervisor.ptrace;

import io.faultline.supervisor.amd64.SystemCall;

import java.lang.invoke.MethodHandle;

/// Keeps the tracer thread and its guests on one processor. They never run at the same time, and
/// waking another processor for each system call would cost more than the call.
///
/// The processor follows the simulation's thread, which Linux places freely, so several workers
/// spread over the machine.
public final class ProcessorAffinity {
    private static final MethodHandle GET_PROCESSOR = RealSystem.function("sched_getcpu", 0);

    /// After so many steps in a row on another processor, the guests move there.
    private static final int PATIENCE = 200;

    /// The size of `cpu_set_t` in words.
    private static final int WORDS = 16;

    private final RealSystem real;
    private int processor = -1;
    private int stepsElsewhere = PATIENCE;

    public ProcessorAffinity(RealSystem real) {
        this.real = real;
    }

    /// The processor of the calling thread.
    public static int current() {
        try {
            return (int) (long) GET_PROCESSOR.invokeExact();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    /// Called on the tracer thread for each step.
    ///
    /// @param caller the processor of the simulation's thread
    public void follow(int caller) {
        stepsElsewhere = caller == processor ? 0 : stepsElsewhere + 1;
        if (stepsElsewhere > PATIENCE && caller >= 0 && caller < WORDS * Long.SIZE) {
            processor = caller;
            stepsElsewhere = 0;
            pin(0);
        }
    }

    /// Moves a thread to the processor, unless it is there.
    public void apply(Tracee tracee) {
        if (tracee.processor != processor) {
            tracee.processor = processor;
            pin(tracee.tid());
        }
    }

    /// A failure only costs time.
    private void pin(int tid) {
        var mask = new long[WORDS];
        mask[processor / Long.SIZE] = 1L << processor;
        real.call(SystemCall.SCHED_SETAFFINITY, tid, WORDS * Long.BYTES, real.words(mask));
    }
}

package io.faultline.jdk;

import java.util.SplittableRandom;
import java.util.function.Supplier;

/// A thread scheduler for a simulated process that preempts the running thread after an
/// exponentially distributed number of preemption points, and pauses it for a random time.
final class RandomScheduler extends PreemptiveScheduler {

    private static final long LONGEST_PAUSE = 50_000;

    private final Supplier<Integer> distance;
    private int untilPreemption;

    RandomScheduler(SimulatedJvm jvm, SplittableRandom random) {
        super(jvm, random);
        this.distance = jvm.platform()::stepsUntilInterruption;
        this.untilPreemption = distance.get();
    }

    @Override
    void ready(Runnable step) {
        jvm.platform().ready(jvm.stretch(step, jvm.platform().nanoTime()));
    }

    @Override
    void paused(Runnable step, long nanos) {
        jvm.platform().after(nanos, jvm.stretch(step, TimeSlice.begun()));
    }

    @Override
    void ended(Runnable step) {
        // It keeps no state for threads.
    }

    @Override
    boolean preemptsAt(int site) {
        if (--untilPreemption >= 0) {
            return false;
        }
        untilPreemption = ProgramThreads.outside(distance);
        return true;
    }

    @Override
    long pause() {
        return 1 + random.nextLong(LONGEST_PAUSE);
    }
}

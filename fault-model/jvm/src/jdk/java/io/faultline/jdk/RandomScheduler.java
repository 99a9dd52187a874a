package io.faultline.jdk;

import java.util.SplittableRandom;
import java.util.function.Supplier;

/// A thread scheduler for a simulated process that preempts the running thread after an
/// exponentially distributed number of preemption points, and pauses it for a random time.
final class RandomScheduler extends PreemptiveScheduler {

    private static final long MAX_PAUSE_NANOS = 50_000;

    private final Supplier<Integer> intervalSampler;
    private int pointsUntilPreemption;

    RandomScheduler(SimulatedJvm jvm, SplittableRandom random) {
        super(jvm, random);
        this.intervalSampler = jvm.platform()::pointsUntilPreemption;
        this.pointsUntilPreemption = intervalSampler.get();
    }

    @Override
    void onRunnable(Runnable step) {
        jvm.platform().scheduleRunnable(jvm.wrapStep(step, jvm.platform().nanoTime()));
    }

    @Override
    void onPaused(Runnable step, long nanos) {
        jvm.platform().after(nanos, jvm.wrapStep(step, TimeSlice.lastBlockedAt()));
    }

    @Override
    void onTerminated(Runnable step) {
        // It keeps no state for threads.
    }

    @Override
    boolean preemptsAt(int site) {
        if (--pointsUntilPreemption >= 0) {
            return false;
        }
        pointsUntilPreemption = ProgramThreads.outside(intervalSampler);
        return true;
    }

    @Override
    long pauseNanos() {
        return 1 + random.nextLong(MAX_PAUSE_NANOS);
    }
}

package io.faultline.jdk;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;

/// Base class of the seeded thread schedulers that look for races in one simulated process, by
/// preempting its threads at instrumented points. It is used when `preemptEvery` is set.
///
/// A step is the task that runs a virtual thread until it next stops. The methods that take a step
/// run on the simulation's thread; the others run on the program's.
abstract sealed class PreemptiveScheduler permits RandomScheduler, PriorityScheduler {

    /// One process in this many has spurious wake-ups, in one of this many waits.
    private static final int SPURIOUS_WAKE_UP_ONE_IN = 4;

    /// A deferred preemption passes fewer than `1 << DEFERRAL_DEPTH_BITS` points inside a call.
    private static final int DEFERRAL_DEPTH_BITS = 5;

    /// A pinned thread skips one more point after this many failed preemptions.
    private static final int FAILURES_PER_SKIP = 8;

    final SimulatedJvm jvm;
    final SplittableRandom random;
    private final boolean wakesSpuriously;
    private final Set<String> reportedLocations = new HashSet<>();
    private int failedPreemptions;
    private int pointsToSkip;

    PreemptiveScheduler(SimulatedJvm jvm, SplittableRandom random) {
        this.jvm = jvm;
        this.random = random;
        this.wakesSpuriously = random.nextInt(SPURIOUS_WAKE_UP_ONE_IN) == 0;
    }

    /// Lets the seed choose the scheduler of a new process.
    ///
    /// @return null without `preemptEvery`; no random number is consumed then
    static PreemptiveScheduler chooseBySeed(SimulatedJvm jvm) {
        int distance = jvm.platform().pointsUntilPreemption();
        if (distance < 0) {
            return null;
        }
        var random = new SplittableRandom(jvm.platform().randomLong());
        return random.nextBoolean()
                ? new RandomScheduler(jvm, random)
                : new PriorityScheduler(jvm, random, distance);
    }

    /// A thread has become runnable.
    abstract void onRunnable(Runnable step);

    /// The running thread has stopped without blocking.
    ///
    /// @param nanos how long it pauses
    abstract void onPaused(Runnable step, long nanos);

    /// A thread has terminated.
    abstract void onTerminated(Runnable step);

    /// Counts a point, and returns whether the running thread is to be preempted there.
    abstract boolean preemptsAt(int site);

    /// How long a preempted thread pauses, in nanoseconds.
    abstract long pauseNanos();

    final boolean isPreemptionDue(int site) {
        if (pointsToSkip > 0) {
            pointsToSkip--;
            return false;
        }
        return preemptsAt(site);
    }

    /// Preempts the running thread. That fails in a static initialiser and under a native frame.
    /// Attempts are expensive, so they become rarer while they fail.
    final void preempt() {
        if (!jvm.pauseCurrentThread(pauseNanos(), false)) {
            pointsToSkip = ++failedPreemptions / FAILURES_PER_SKIP;
        }
    }

    /// Another thread is about to run.
    final void onContextSwitch() {
        failedPreemptions = 0;
        pointsToSkip = 0;
    }

    /// How many points inside a collection to pass before preempting; -1 to preempt before the
    /// call. Small numbers are likelier, since most methods are short.
    final int drawDeferralDepth() {
        int bits = random.nextInt(2, DEFERRAL_DEPTH_BITS + 1);
        return random.nextInt(1 + (1 << bits)) - 1;
    }

    /// Records a spurious wake-up of the running thread, once for each line of the program.
    final void reportSpuriousWakeUp() {
        var location = StuckThreads.topApplicationFrame(Thread.currentThread());
        if (reportedLocations.add(location)) {
            var thread = Thread.currentThread().getName();
            ProgramThreads.outside(() -> {
                jvm.platform().onSpuriousWakeUp(thread, location);
                return null;
            });
        }
    }

    /// Whether the wait that begins now returns spuriously.
    final boolean shouldWakeSpuriously() {
        return wakesSpuriously && random.nextInt(SPURIOUS_WAKE_UP_ONE_IN) == 0;
    }
}

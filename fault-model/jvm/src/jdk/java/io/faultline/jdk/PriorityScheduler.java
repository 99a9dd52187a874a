package io.faultline.jdk;

import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// Probabilistic concurrency testing (PCT; Burckhardt et al., ASPLOS 2010): threads have random
/// priorities, the runnable thread with the highest one runs, and at a change point the running
/// thread drops to the lowest. So one thread can stall while others run for long.
///
/// The paper assumes a short test of known length. For servers, this scheduler differs:
///
/// - Change points are instructions instead of step numbers. The seed selects a fraction of them,
///   drawn from a logarithmic scale, so the length of the run does not matter. Every thread stalls
///   at such an instruction, which also exposes races among many threads that run the same code.
/// - A thread that yields or uses up its [TimeSlice] drops to the lowest priority, and one that has
///   been runnable for [#MAX_STARVATION_NANOS] rises to the highest, so no thread starves.
final class PriorityScheduler extends PreemptiveScheduler {

    /// How long a runnable thread is passed over at most, in nanoseconds. A thread that has not
    /// blocked for as long has no more change points, which bounds their cost in a hot loop.
    private static final long MAX_STARVATION_NANOS = 5_000_000;

    /// The duration of a context switch, in nanoseconds.
    private static final long CONTEXT_SWITCH_NANOS = 1_000;

    /// Change points are up to `1 << CHANGE_POINT_RARITY_BITS` times rarer than `preemptEvery`
    /// specifies.
    private static final int CHANGE_POINT_RARITY_BITS = 7;

    /// Initial priorities are between 0 and this.
    private static final long MAX_INITIAL_PRIORITY = 1L << 62;

    /// The scheduler's record of a thread.
    private static final class Task {
        final Runnable step;
        long priority;

        /// Its place in the order in which threads became runnable.
        long arrivalOrder;

        long runnableSince;
        long lastBlockedAt;

        Task(Runnable step, long priority) {
            this.step = step;
            this.priority = priority;
        }
    }

    private final Map<Runnable, Task> tasks = new IdentityHashMap<>();

    /// The runnable threads. One event that calls [#runNext] is pending for each.
    private final NavigableSet<Task> runnableByArrival =
            new TreeSet<>(Comparator.comparingLong(task -> task.arrivalOrder));

    private final NavigableSet<Task> runnableByPriority =
            new TreeSet<>(
                    Comparator.<Task>comparingLong(task -> task.priority)
                            .thenComparingLong(task -> task.arrivalOrder));

    /// The probability that an instruction is a change point.
    private final double changePointProbability;

    private final long changePointSalt;

    /// Whether a thread that wakes one of higher priority gives way to it, as in the paper.
    /// Otherwise it continues, so that it can start a whole group of threads first.
    private final boolean preemptsOnWakeUp;

    private long arrivalCount;
    private long lowestPriority;
    private long highestPriority = MAX_INITIAL_PRIORITY;

    // The state of the running thread.
    private long runningPriority;
    private boolean hasChangePoints;
    private boolean isRunningThreadOutranked;
    private boolean keepsPriorityWhenPreempted;

    /// @param distance a sample of the number of points between two random preemptions
    PriorityScheduler(SimulatedJvm jvm, SplittableRandom random, int distance) {
        super(jvm, random);
        this.changePointProbability =
                1 / ((distance + 1.0) * (2 << random.nextInt(CHANGE_POINT_RARITY_BITS)));
        this.changePointSalt = random.nextLong();
        this.preemptsOnWakeUp = random.nextBoolean();
    }

    @Override
    void onRunnable(Runnable step) {
        var task =
                tasks.computeIfAbsent(
                        step, _ -> new Task(step, random.nextLong(MAX_INITIAL_PRIORITY)));
        task.lastBlockedAt = jvm.platform().nanoTime();
        isRunningThreadOutranked |= preemptsOnWakeUp && task.priority > runningPriority;
        enqueue(task);
        jvm.platform().scheduleRunnable(jvm.wrapStep(this::runNext, 0));
    }

    @Override
    void onPaused(Runnable step, long nanos) {
        var task = tasks.get(step);
        if (!keepsPriorityWhenPreempted) {
            task.priority = --lowestPriority;
        }
        Runnable resume =
                () -> {
                    enqueue(task);
                    runNext();
                };
        if (nanos <= CONTEXT_SWITCH_NANOS) {
            enqueue(task); // At once, or threads of lower priority could overtake it.
            resume = this::runNext;
        }
        jvm.platform().after(nanos, jvm.wrapStep(resume, 0));
    }

    @Override
    void onTerminated(Runnable step) {
        tasks.remove(step);
    }

    private void enqueue(Task task) {
        task.arrivalOrder = arrivalCount++;
        task.runnableSince = jvm.platform().nanoTime();
        runnableByArrival.add(task);
        runnableByPriority.add(task);
    }

    private void runNext() {
        long now = jvm.platform().nanoTime();
        boolean isStarving = now - runnableByArrival.first().runnableSince > MAX_STARVATION_NANOS;
        var task = isStarving ? runnableByArrival.first() : runnableByPriority.last();
        runnableByArrival.remove(task);
        runnableByPriority.remove(task);
        if (isStarving) {
            task.priority = ++highestPriority;
        }
        runningPriority = task.priority;
        hasChangePoints = now - task.lastBlockedAt < MAX_STARVATION_NANOS;
        isRunningThreadOutranked = false;
        keepsPriorityWhenPreempted = false;
        TimeSlice.begin(task.lastBlockedAt);
        task.step.run();
    }

    @Override
    boolean preemptsAt(int site) {
        boolean changes =
                hasChangePoints
                        && hashToUnitInterval(changePointSalt + site) < changePointProbability
                        && isAnotherRunnable();
        keepsPriorityWhenPreempted = isRunningThreadOutranked && !changes;
        isRunningThreadOutranked = false;
        return changes || keepsPriorityWhenPreempted;
    }

    /// Maps a number to a value in [0, 1), with the mixing function of SplitMix64.
    private static double hashToUnitInterval(long number) {
        long bits = (number ^ number >>> 30) * 0xBF58_476D_1CE4_E5B9L;
        bits = (bits ^ bits >>> 27) * 0x94D0_49BB_1331_11EBL;
        return ((bits ^ bits >>> 31) >>> 11) * 0x1.0p-53;
    }

    /// A thread whose monitor was released becomes runnable only after the current step.
    private boolean isAnotherRunnable() {
        return !runnableByArrival.isEmpty() || jvm.monitorWaiters().hasUnblockableThread();
    }

    @Override
    long pauseNanos() {
        return CONTEXT_SWITCH_NANOS;
    }
}

package io.faultline.model.runtime;

/// The entry of the [LoaderPool] for one program on one host. It holds the program's class loader
/// between processes, and suspends reuse with exponential backoff when reuse fails.
final class LoaderSlot {

    /// The successful reuses after which earlier setbacks no longer count.
    private static final int SUCCESSES_TO_RESET_BACKOFF = 16;

    private static final int MAX_SETBACKS = 10;

    private ProgramLoader loader;
    private int lastRun;

    /// The first run in which the program gets guarded classes.
    private int firstGuardedRun;

    private int setbacks;
    private int successes;

    LoaderSlot(int firstGuardedRun) {
        this.firstGuardedRun = firstGuardedRun;
    }

    int lastRun() {
        return lastRun;
    }

    /// Returns the previous loader if it can be reused, and otherwise the fresh one.
    ProgramLoader lend(ProgramLoader fresh, int run) {
        lastRun = run;
        if (loader != null && loader.reuse().isInUse()) {
            return fresh;
        }
        reclaim();
        if (loader != null && loader.isEquivalentTo(fresh)) {
            loader.relaunch(fresh.launch());
            if (++successes >= SUCCESSES_TO_RESET_BACKOFF) {
                setbacks = 0;
            }
        } else {
            loader = fresh;
            loader.track(new LoaderUse(this, fresh.classes(), run >= firstGuardedRun));
        }
        return loader;
    }

    /// Ends the process, and resets its loader or drops it.
    void reclaim() {
        if (loader != null && !loader.reuse().reset()) {
            loader = null;
        }
    }

    /// Suspends reuse, each time for four times as many runs.
    void backOff() {
        firstGuardedRun = Math.max(firstGuardedRun, lastRun + (1 << 2 * setbacks));
        setbacks = Math.min(setbacks + 1, MAX_SETBACKS);
        successes = 0;
    }

    /// Ends reuse for this program.
    void disableReuse() {
        firstGuardedRun = Integer.MAX_VALUE;
    }
}

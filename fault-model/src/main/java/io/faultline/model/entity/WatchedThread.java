package io.faultline.model.entity;

import java.util.function.Supplier;

/// A thread that makes many runs itself, while the thread that has started it asks their
/// [EntityWatchdog]s from time to time. That saves each run the way to another thread and back.
/// This type is not part of the supported API.
public final class WatchedThread extends Thread {

    /// Null between runs, and once the thread is abandoned.
    private EntityWatchdog current;

    private final Object lock = new Object();

    /// Ends a thread whose step has returned after it was given up.
    @SuppressWarnings("PMD.DoNotExtendJavaLangError") // No handler of a failed run may catch it.
    public static final class Abandoned extends Error {
        private static final long serialVersionUID = 1;
    }

    private WatchedThread(Runnable loop) {
        super(loop, currentThread().getName() + "-entities");
        setDaemon(true);
    }

    /// Runs a loop on a new thread, and waits for its end.
    ///
    /// @throws RunawayException if a step of one of its runs does not end. The loop is then
    ///   abandoned
    public static void supervise(Runnable loop) {
        var thread = new WatchedThread(loop);
        thread.start();
        while (!thread.hasEnded()) {
            thread.check();
        }
    }

    private boolean hasEnded() {
        try {
            return join(EntityWatchdog.PERIOD);
        } catch (InterruptedException _) {
            return false; // Runs are stopped through their handles.
        }
    }

    /// The run cannot end meanwhile, so it is never both reported and finished.
    private void check() {
        synchronized (lock) {
            var watchdog = current;
            current = null;
            if (watchdog != null) {
                watchdog.check();
            }
            current = watchdog;
        }
    }

    <T> T runWatchedBy(EntityWatchdog watchdog, Supplier<T> run) {
        synchronized (lock) {
            current = watchdog;
        }
        try {
            return run.get();
        } finally {
            endRun();
        }
    }

    private void endRun() {
        synchronized (lock) {
            if (current == null) {
                throw new Abandoned();
            }
            current = null;
        }
    }
}

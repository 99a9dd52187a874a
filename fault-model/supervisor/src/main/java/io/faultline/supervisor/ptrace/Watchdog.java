package io.faultline.supervisor.ptrace;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/// A thread that calls checks every 10 ms of real time, for as long as there are any. It can
/// interrupt a guest while the simulation's thread waits for it.
public final class Watchdog {

    private static final long PERIOD_NANOS = 10_000_000;

    private static final List<Runnable> CHECKS = new CopyOnWriteArrayList<>();
    private static boolean isRunning;

    private Watchdog() {}

    /// @return ends the checks
    public static synchronized Runnable addCheck(Runnable check) {
        CHECKS.add(check);
        if (!isRunning) {
            isRunning = true;
            // Where the JDK runs in virtual time, a thread builder would create a simulated thread.
            var thread = new Thread(Watchdog::run, "supervisor watchdog");
            thread.setDaemon(true);
            thread.start();
        }
        return () -> CHECKS.remove(check);
    }

    private static void run() {
        while (continueIfChecksRemain()) {
            LockSupport.parkNanos(PERIOD_NANOS);
            CHECKS.forEach(Runnable::run);
        }
    }

    private static synchronized boolean continueIfChecksRemain() {
        isRunning = !CHECKS.isEmpty();
        return isRunning;
    }
}

package io.faultline.jdk;

import jdk.internal.vm.annotation.Hidden;

import java.util.concurrent.locks.LockSupport;

/// Injects spurious wake-ups into a simulated program's calls of `Object.wait` and
/// `LockSupport.park` when `preemptEvery` is set, as their specifications allow. A call that must
/// throw an exception still does. `Condition.await` is left alone, since the JDK's implementation
/// never returns spuriously.
///
/// The methods are hidden from stack traces.
public final class SpuriousWakeUps {

    private static final int NANOS_PER_MILLI = 1_000_000;

    private SpuriousWakeUps() {}

    private static boolean shouldWakeSpuriously() {
        var scheduler = PreemptionPoints.activeScheduler();
        if (scheduler == null
                || Thread.currentThread().isInterrupted()
                || !scheduler.shouldWakeSpuriously()) {
            return false;
        }
        scheduler.reportSpuriousWakeUp();
        return true;
    }

    @Hidden
    private static boolean wakesOnMonitor(Object monitor) {
        return SharedMonitors.holdsLock(monitor) && shouldWakeSpuriously();
    }

    @Hidden
    public static void wait(Object monitor) throws InterruptedException {
        if (!wakesOnMonitor(monitor)) {
            monitor.wait();
        }
    }

    @Hidden
    public static void wait(Object monitor, long millis) throws InterruptedException {
        if (millis < 0 || !wakesOnMonitor(monitor)) {
            monitor.wait(millis);
        }
    }

    @Hidden
    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        if (millis < 0 || nanos < 0 || nanos >= NANOS_PER_MILLI || !wakesOnMonitor(monitor)) {
            monitor.wait(millis, nanos);
        }
    }

    @Hidden
    public static void park() {
        if (!shouldWakeSpuriously()) {
            LockSupport.park();
        }
    }

    @Hidden
    public static void park(Object blocker) {
        if (!shouldWakeSpuriously()) {
            LockSupport.park(blocker);
        }
    }

    @Hidden
    public static void parkNanos(long nanos) {
        if (!shouldWakeSpuriously()) {
            LockSupport.parkNanos(nanos);
        }
    }

    @Hidden
    public static void parkNanos(Object blocker, long nanos) {
        if (!shouldWakeSpuriously()) {
            LockSupport.parkNanos(blocker, nanos);
        }
    }
}

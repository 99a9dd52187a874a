package io.faultline.jdk;

import jdk.internal.vm.annotation.Hidden;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.AbstractQueuedSynchronizer.ConditionObject;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;

/// Replaces a program's calls of `Object.wait`, `Condition.await` and `LockSupport.park` when it
/// runs with `preemptEvery`. Their specifications allow them to return without a reason, and here
/// they sometimes do so at once. A call that must throw an exception still does.
///
/// The methods are hidden from stack traces.
public final class SpuriousWakeUps {

    private static final int NANOS_PER_MILLI = 1_000_000;

    private SpuriousWakeUps() {}

    private static boolean wakes() {
        var scheduler = PreemptionPoints.scheduler();
        return scheduler != null && !Thread.currentThread().isInterrupted() && scheduler.wakesNow();
    }

    @Hidden
    private static boolean wakesOnMonitor(Object monitor) {
        return Thread.holdsLock(monitor) && wakes();
    }

    /// Other implementations of [Condition] may promise more, so only the JDK's is affected.
    @Hidden
    private static boolean wakesOn(Condition condition) throws InterruptedException {
        if (condition instanceof ConditionObject && wakes()) {
            condition.awaitNanos(0); // Throws unless the thread holds the lock.
            return true;
        }
        return false;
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
    public static void await(Condition condition) throws InterruptedException {
        if (!wakesOn(condition)) {
            condition.await();
        }
    }

    @Hidden
    public static boolean await(Condition condition, long time, TimeUnit unit)
            throws InterruptedException {
        return unit.toNanos(time) > 0 && wakesOn(condition) || condition.await(time, unit);
    }

    @Hidden
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        if (nanos <= 0) {
            return condition.awaitNanos(nanos);
        }
        long start = Clocks.nanoTime();
        return wakesOn(condition)
                ? nanos - (Clocks.nanoTime() - start)
                : condition.awaitNanos(nanos);
    }

    @Hidden
    public static void awaitUninterruptibly(Condition condition) {
        try {
            if (wakesOn(condition)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
        }
        condition.awaitUninterruptibly();
    }

    @Hidden
    public static void park() {
        if (!wakes()) {
            LockSupport.park();
        }
    }

    @Hidden
    public static void park(Object blocker) {
        if (!wakes()) {
            LockSupport.park(blocker);
        }
    }

    @Hidden
    public static void parkNanos(long nanos) {
        if (!wakes()) {
            LockSupport.parkNanos(nanos);
        }
    }

    @Hidden
    public static void parkNanos(Object blocker, long nanos) {
        if (!wakes()) {
            LockSupport.parkNanos(blocker, nanos);
        }
    }
}

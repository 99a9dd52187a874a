package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.MonitorOwners;
import io.faultline.jdk.SharedMonitors;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

/// Lets a thread inside a static initialiser or a class loader wait for monitors in virtual time.
///
/// Such a thread is pinned, so the JVM would block its carrier, and with it the whole simulation.
/// Instead, a new virtual thread does the wait, while the pinned one is parked.
public final class PinnedMonitors {

    private PinnedMonitors() {}

    static void incrementPinCount() {
        if (Thread.currentThread() instanceof VirtualThread thread) {
            thread.faultlinePins++;
        }
    }

    static void decrementPinCount() {
        if (Thread.currentThread() instanceof VirtualThread thread) {
            thread.faultlinePins--;
        }
    }

    @ForceInline
    private static boolean isPinned() {
        return Thread.currentThread() instanceof VirtualThread thread && thread.faultlinePins > 0;
    }

    /// Precedes each `monitorenter` of a program, and returns its argument.
    @Hidden
    @ForceInline
    public static Object await(Object monitor) {
        if (isPinned() && monitor != null) {
            awaitFree(monitor);
        }
        return monitor;
    }

    /// Waits until the calling thread can enter a monitor without blocking.
    ///
    /// @return whether it had to wait
    @Hidden
    @DontInline
    static boolean awaitFree(Object monitor) {
        boolean hasWaited = false;
        while (ProgramThreads.isHere() && MonitorOwners.isHeldByOther(monitor)) {
            var passed = new OwnedLatch();
            passed.setOwner(startHelperThread(new Entrant(monitor, passed)));
            passed.await(null);
            hasWaited = true;
        }
        return hasWaited;
    }

    private record Entrant(Object monitor, OwnedLatch enteredLatch) implements Runnable {
        @Override
        public void run() {
            synchronized (monitor) {
                enteredLatch.open();
            }
        }
    }

    private static Thread startHelperThread(Runnable task) {
        var name = Thread.currentThread().getName();
        var thread = new VirtualThread(null, name, Thread.NO_INHERIT_THREAD_LOCALS, task);
        thread.start();
        return thread;
    }

    /// Backs `Object.wait`.
    @Hidden
    @InPlaceOf(value = Object.class, in = "java.lang.Object")
    public static void wait0(Object operand, long millis) throws InterruptedException {
        var monitor = SharedMonitors.entered(operand);
        if (!isPinned()
                || !ProgramThreads.isHere()
                || !Thread.holdsLock(monitor)
                || Thread.currentThread().isInterrupted()) {
            monitor.wait0(millis);
            return;
        }
        long id = Thread.currentThread().tid;
        if (!MonitorOwners.isRecordedOwner(monitor, id)) {
            inflate(monitor);
        }
        var proxy = new Waiter(monitor, millis, id);
        proxy.done.await(startHelperThread(proxy));
        if (proxy.interruption != null) {
            proxy.interruption.fillInStackTrace();
            throw proxy.interruption;
        }
        if (proxy.isInterruptPending) {
            Thread.currentThread().interrupt();
        }
    }

    /// The JVM inflates a monitor before it finds that the carrier is interrupted. It then clears
    /// that status and throws, without releasing the monitor.
    private static void inflate(Object monitor) {
        ((VirtualThread) Thread.currentThread()).carrierThread.interrupted = true;
        try {
            monitor.wait0(0);
        } catch (InterruptedException _) {
            // Expected.
        }
    }

    /// Calls `Object.wait` for the owner of a monitor. The JVM knows the owner of an inflated
    /// monitor only by its thread id, so a thread with that id releases and reacquires it.
    private static final class Waiter implements Runnable {
        private final Object monitor;
        private final long millis;
        private final long ownerId;
        private final OwnedLatch done = new OwnedLatch();
        private InterruptedException interruption;
        private boolean isInterruptPending;

        Waiter(Object monitor, long millis, long ownerId) {
            this.monitor = monitor;
            this.millis = millis;
            this.ownerId = ownerId;
        }

        @Override
        public void run() {
            long id = Thread.currentThread().tid;
            ProgramThreads.changeId(ownerId);
            try {
                monitor.wait(millis);
                isInterruptPending = Thread.interrupted();
            } catch (InterruptedException e) {
                interruption = e;
            } finally {
                ProgramThreads.changeId(id);
                done.open();
            }
        }
    }
}

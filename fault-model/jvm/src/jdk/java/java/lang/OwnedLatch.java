package java.lang;

import jdk.internal.vm.annotation.Hidden;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;

/// A one-shot latch on which a simulated thread parks where the JVM would otherwise block it, as
/// for class initialisation. Its owner is the thread that must open it, so that [WaitGraph] finds
/// deadlocks through it. It needs no locking, since only one thread runs at a time.
@SuppressWarnings("serial")
final class OwnedLatch extends AbstractOwnableSynchronizer {

    private final List<Thread> waiters = new ArrayList<>(0);
    private boolean isOpen;

    void setOwner(Thread owner) {
        setExclusiveOwnerThread(owner);
    }

    Thread owner() {
        return getExclusiveOwnerThread();
    }

    /// Waits until the gate is open. The thread keeps its interrupt status and its permit.
    ///
    /// @param delegate a thread that receives interrupts instead, or null
    @Hidden
    void await(Thread delegate) {
        var thread = Thread.currentThread();
        boolean isInterrupted = false;
        waiters.add(thread);
        while (!isOpen) {
            LockSupport.park(this);
            if (Thread.interrupted()) {
                if (delegate == null || isOpen) {
                    isInterrupted = true;
                } else {
                    delegate.interrupt();
                }
            }
        }
        if (isInterrupted) {
            thread.interrupt();
        }
        // Parking may have used a permit that was meant for the program. An extra one is allowed.
        LockSupport.unpark(thread);
    }

    void open() {
        isOpen = true;
        for (var waiter : waiters) {
            LockSupport.unpark(waiter);
        }
    }
}

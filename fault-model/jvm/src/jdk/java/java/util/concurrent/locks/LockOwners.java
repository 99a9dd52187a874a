package java.util.concurrent.locks;

/// Finds the owner of the `java.util.concurrent` lock on which a thread is parked, for deadlock
/// detection and thread dumps.
public final class LockOwners {

    private LockOwners() {}

    /// Returns the owner of the lock that a thread waits for; null if it waits for no owned lock.
    public static Thread ownerOfAwaitedLock(Thread waiting) {
        return LockSupport.getBlocker(waiting) instanceof AbstractOwnableSynchronizer lock
                ? lock.getExclusiveOwnerThread()
                : null;
    }
}

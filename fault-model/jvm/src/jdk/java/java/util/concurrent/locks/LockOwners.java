package java.util.concurrent.locks;

/// Who has a lock.
public final class LockOwners {

    private LockOwners() {}

    /// The thread that has what another waits for; null if that is no lock, or a free one.
    public static Thread of(Thread waiting) {
        return LockSupport.getBlocker(waiting) instanceof AbstractOwnableSynchronizer lock
                ? lock.getExclusiveOwnerThread()
                : null;
    }
}

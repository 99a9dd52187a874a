package io.faultline.jdk;

import jdk.internal.misc.Unsafe;

/// Tests whether entering a monitor would block, by reading its owner from HotSpot's object header
/// and `ObjectMonitor`. The simulator needs this for pinned threads, and Java has no `tryLock` for
/// monitors.
public final class MonitorOwners {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private static final int TAG_MASK = 3;
    private static final int UNLOCKED_BITS = 1;
    private static final int INFLATED_BITS = 2;

    /// `ObjectMonitor::NO_OWNER`, `ANONYMOUS_OWNER` and `DEFLATER_MARKER`. Other values are thread
    /// ids.
    private static final long NO_OWNER = 0;

    /// The owner took the monitor before it was inflated, and only its own stack records that.
    public static final long ANONYMOUS_OWNER = 1;

    private static final long DEFLATER_MARKER = 2;

    /// `ObjectMonitor::_owner` follows a padding whose size depends on the processor.
    private static final int MAX_OWNER_OFFSET = 256;

    private static final long OWNER_OFFSET = findOwnerOffset();

    private MonitorOwners() {}

    /// Looks for the word of an inflated monitor that holds this thread's id until it is released.
    private static long findOwnerOffset() {
        var probe = new Object();
        boolean isInterrupted = false;
        long id = ProgramThreads.monitorOwnerId();
        synchronized (probe) {
            try {
                probe.wait(1);
            } catch (InterruptedException _) {
                isInterrupted = true;
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            long header = UNSAFE.getLongVolatile(probe, 0L);
            for (long at = Long.BYTES;
                    (header & TAG_MASK) == INFLATED_BITS && at <= MAX_OWNER_OFFSET;
                    at += Long.BYTES) {
                if (UNSAFE.getLong((header & ~TAG_MASK) + at) == id) {
                    return at;
                }
            }
        }
        return -1;
    }

    /// Whether this JVM keeps the owner where this class can find it.
    static boolean isOwnerOffsetKnown() {
        return OWNER_OFFSET > 0;
    }

    /// Whether entering a monitor would block the calling thread.
    public static boolean isHeldByOther(Object monitor) {
        long owner = owner(monitor);
        return owner != NO_OWNER && owner != DEFLATER_MARKER && !Thread.holdsLock(monitor);
    }

    /// Whether a monitor is inflated, and names a thread as its owner.
    public static boolean isRecordedOwner(Object monitor, long id) {
        return owner(monitor) == id;
    }

    /// Returns the id of the thread that holds a monitor, or one of HotSpot's small marker values.
    public static long owner(Object monitor) {
        while (true) {
            long header = UNSAFE.getLongVolatile(monitor, 0L);
            if ((header & TAG_MASK) != INFLATED_BITS) {
                return (header & TAG_MASK) == UNLOCKED_BITS ? NO_OWNER : ANONYMOUS_OWNER;
            }
            long owner = UNSAFE.getLongVolatile(null, (header & ~TAG_MASK) + OWNER_OFFSET);
            // The JVM may have deflated and freed the monitor meanwhile.
            if (UNSAFE.getLongVolatile(monitor, 0L) == header) {
                return owner;
            }
        }
    }
}

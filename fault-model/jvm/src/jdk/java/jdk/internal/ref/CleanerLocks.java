package jdk.internal.ref;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.Continuation;

/// Pins a simulated thread while it takes the monitors that it shares with the JVM's cleaner and
/// reference handler threads.
///
/// Those threads run after every real garbage collection. A pinned thread that contends with one
/// blocks its carrier, which the simulation does not notice. That is cheaper than the thread
/// snapshots and the polling of `ExternalContention`, which handles all other monitors.
public final class CleanerLocks {

    private CleanerLocks() {}

    @InPlaceOf(value = CleanerImpl.CleanableList.class, forPrograms = true)
    public static void insert(CleanerImpl.CleanableList list, PhantomCleanable<?> cleanable) {
        Continuation.pin();
        try {
            list.insert(cleanable);
        } finally {
            Continuation.unpin();
        }
    }

    @InPlaceOf(value = CleanerImpl.CleanableList.class, forPrograms = true)
    public static boolean remove(CleanerImpl.CleanableList list, PhantomCleanable<?> cleanable) {
        Continuation.pin();
        try {
            return list.remove(cleanable);
        } finally {
            Continuation.unpin();
        }
    }

    @InPlaceOf(value = Cleaner.class, forPrograms = true)
    public static Cleaner add(Cleaner cleaner) {
        Continuation.pin();
        try {
            return Cleaner.add(cleaner);
        } finally {
            Continuation.unpin();
        }
    }

    @InPlaceOf(value = Cleaner.class, forPrograms = true)
    public static boolean remove(Cleaner cleaner) {
        Continuation.pin();
        try {
            return Cleaner.remove(cleaner);
        } finally {
            Continuation.unpin();
        }
    }
}

package jdk.internal.ref;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.Continuation;

/// Pins a simulated thread while it takes the monitors that it shares with the JVM's cleaner and
/// reference handler threads.
///
/// Those threads run after every real garbage collection. A program's thread that contended with
/// one would be descheduled at a point that no seed determines, and might never be woken. A pinned
/// thread blocks its carrier instead, which the simulation does not notice.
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

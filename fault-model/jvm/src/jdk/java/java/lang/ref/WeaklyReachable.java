package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

import java.util.ArrayList;
import java.util.List;

/// Makes the clearing of a simulated program's weak and phantom references deterministic.
///
/// The real garbage collector runs at arbitrary times, which would make two runs differ. So the
/// referents are held strongly, and released for one full collection only when the program calls
/// `System.gc()` or has created many such references.
@SuppressWarnings({
    "PMD.DoNotCallGarbageCollectionExplicitly", // The program does.
    "PMD.SingularField", // The field exists to keep objects reachable.
    "PMD.UnusedPrivateField" // It is used from a static method.
})
public final class WeaklyReachable {

    private static final int MIN_COLLECTION_THRESHOLD = 50_000;

    private List<Kept> trackedReferences = new ArrayList<>();
    private int collectionThreshold = MIN_COLLECTION_THRESHOLD;

    /// Holds a referent strongly for as long as its reference object is alive.
    private static final class Kept extends WeakReference<Reference<Object>> {
        private Object object;
        private ReferenceQueue<? super Object> queue;

        Kept(Reference<Object> reference, Object object) {
            super(reference);
            this.object = object;
        }

        /// Exposes the referent to the collector, and keeps it from enqueueing the reference.
        void release() {
            var reference = get();
            object = null;
            if (reference != null) {
                queue = reference.queue;
                reference.queue = ReferenceQueue.NULL_QUEUE;
            }
        }

        /// Holds the referent again, or enqueues the reference if it was cleared.
        ///
        /// @return whether the referent survived
        boolean restoreOrEnqueue() {
            var reference = get();
            if (reference == null) {
                return false;
            }
            object = reference.referent;
            reference.queue = queue;
            if (object == null) {
                queue.enqueue(reference);
            }
            return object != null;
        }
    }

    /// Registers a reference that the calling program has created.
    @SuppressWarnings("unchecked") // The referent is only held.
    static void register(Reference<?> reference, Object object) {
        var jvm = ProgramThreads.jvm();
        if (jvm != null && object != null) {
            var own = jvm.weaklyReachable();
            own.trackedReferences.add(new Kept((Reference<Object>) reference, object));
            if (own.trackedReferences.size() > own.collectionThreshold) {
                own.collectWeakReferents();
            }
        }
    }

    private void collectWeakReferents() {
        var before = trackedReferences;
        trackedReferences = new ArrayList<>();
        before.forEach(Kept::release);
        ProgramThreads.outside(() -> {
            Runtime.getRuntime().gc();
            waitForCollector();
            return null;
        });
        for (var kept : before) {
            if (kept.restoreOrEnqueue()) {
                trackedReferences.add(kept);
            }
        }
        collectionThreshold = Math.max(MIN_COLLECTION_THRESHOLD, 2 * trackedReferences.size());
    }

    private static void waitForCollector() {
        try {
            boolean isBusy;
            do {
                isBusy = Reference.waitForReferenceProcessing();
            } while (isBusy);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @InPlaceOf(Runtime.class)
    public static void gc(Runtime runtime) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            runtime.gc();
        } else {
            jvm.weaklyReachable().collectWeakReferents();
        }
    }
}

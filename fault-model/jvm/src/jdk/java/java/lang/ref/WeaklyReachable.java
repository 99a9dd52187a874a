package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

import java.util.ArrayList;
import java.util.List;

/// What a program may reach by weak and phantom references alone.
///
/// The collector of the JVM comes at any time, and would make two runs differ. So these objects are
/// kept until the program asks for a collection, or has made many such references.
@SuppressWarnings({
    "PMD.DoNotCallGarbageCollectionExplicitly", // The program does.
    "PMD.SingularField", // To be there is what the objects in it are for.
    "PMD.UnusedPrivateField" // It is used from a static method.
})
public final class WeaklyReachable {

    private static final int MANY = 50_000;

    private List<Kept> all = new ArrayList<>();
    private int limit = MANY;

    /// The object of a reference, for as long as there is that.
    private static final class Kept extends WeakReference<Reference<Object>> {
        private Object object;
        private ReferenceQueue<? super Object> queue;

        Kept(Reference<Object> reference, Object object) {
            super(reference);
            this.object = object;
        }

        /// Leaves the object to the collector, which is to say nothing of it.
        void release() {
            var reference = get();
            object = null;
            if (reference != null) {
                queue = reference.queue;
                reference.queue = ReferenceQueue.NULL_QUEUE;
            }
        }

        /// @return whether the object is still there
        boolean restore() {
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

    /// A program has made a reference.
    @SuppressWarnings("unchecked") // Nothing is asked of the object.
    static void keep(Reference<?> reference, Object object) {
        var jvm = ProgramThreads.jvm();
        if (jvm != null && object != null) {
            var own = jvm.weaklyReachable();
            own.all.add(new Kept((Reference<Object>) reference, object));
            if (own.all.size() > own.limit) {
                own.collect();
            }
        }
    }

    private void collect() {
        var before = all;
        all = new ArrayList<>();
        before.forEach(Kept::release);
        ProgramThreads.outside(() -> {
            Runtime.getRuntime().gc();
            waitForCollector();
            return null;
        });
        for (var kept : before) {
            if (kept.restore()) {
                all.add(kept);
            }
        }
        limit = Math.max(MANY, 2 * all.size());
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
            jvm.weaklyReachable().collect();
        }
    }
}

package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// The replacement for `PhantomReference` in simulated programs. Its referent stays alive until a
/// [deterministic collection][WeaklyReachable], whenever the real garbage collector runs.
@InPlaceOf(value = PhantomReference.class, in = InPlaceOf.PROGRAMS_ONLY)
@InPlaceOf(value = PhantomReference.class, in = "jdk.internal.ref.PhantomCleanable")
@InPlaceOf(value = PhantomReference.class, in = "sun.rmi.transport.")
public class ProgramPhantomReference<T> extends PhantomReference<T> {

    public ProgramPhantomReference(T object, ReferenceQueue<? super T> queue) {
        super(object, queue);
        if (!(queue instanceof CleanerQueue<?> cleaner) || cleaner.isCreatedByProgram()) {
            WeaklyReachable.register(this, object);
        }
    }
}

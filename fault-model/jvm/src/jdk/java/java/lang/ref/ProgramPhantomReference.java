package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// A phantom reference whose object is there until the program [collects][WeaklyReachable].
@InPlaceOf(value = PhantomReference.class, in = InPlaceOf.PROGRAMS)
@InPlaceOf(value = PhantomReference.class, in = "jdk.internal.ref.PhantomCleanable")
@InPlaceOf(value = PhantomReference.class, in = "sun.rmi.transport.")
public class ProgramPhantomReference<T> extends PhantomReference<T> {

    public ProgramPhantomReference(T object, ReferenceQueue<? super T> queue) {
        super(object, queue);
        if (!(queue instanceof CleanerQueue<?> cleaner) || cleaner.isOfProgram()) {
            WeaklyReachable.keep(this, object);
        }
    }
}

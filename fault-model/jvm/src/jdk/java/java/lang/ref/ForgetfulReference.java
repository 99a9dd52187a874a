package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// Replaces the soft reference in the JDK's `MethodHandle.asType` cache with a weak reference.
///
/// A worker JVM practically never clears soft references. The JDK's method handles for Java records
/// are shared by all simulated programs, so their caches would keep the classes of a terminated
/// program in memory.
@InPlaceOf(value = SoftReference.class, in = "java.lang.invoke.MethodHandle")
public class ForgetfulReference<T> extends SoftReference<T> {

    private final WeakReference<T> weakReferent;

    public ForgetfulReference(T weakReferent) {
        super(null);
        this.weakReferent = new WeakReference<>(weakReferent);
    }

    @Override
    public T get() {
        return weakReferent.get();
    }
}

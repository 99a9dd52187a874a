package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// The replacement for `WeakReference` in simulated programs. Its referent stays alive until a
/// [deterministic collection][WeaklyReachable], whenever the real garbage collector runs.
@InPlaceOf(value = WeakReference.class, in = InPlaceOf.PROGRAMS_ONLY)
@InPlaceOf(value = WeakReference.class, in = "java.util.WeakHashMap")
@InPlaceOf(value = WeakReference.class, in = "java.util.logging.")
@InPlaceOf(value = WeakReference.class, in = "jdk.internal.net.http.")
@InPlaceOf(value = WeakReference.class, in = "sun.rmi.transport.")
@InPlaceOf(value = WeakReference.class, in = "com.sun.jndi.ldap.pool.")
public class ProgramWeakReference<T> extends WeakReference<T> {

    public ProgramWeakReference(T object) {
        this(object, null);
    }

    public ProgramWeakReference(T object, ReferenceQueue<? super T> queue) {
        super(object, queue);
        WeaklyReachable.register(this, object);
    }
}

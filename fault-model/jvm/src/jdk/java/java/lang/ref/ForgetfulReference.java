package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// What a handle of a method was last made into. Soft references stay here for as long as the JVM
/// does, and handles that records of all programs use would hold the classes of one that is over.
@InPlaceOf(value = SoftReference.class, in = "java.lang.invoke.MethodHandle")
public class ForgetfulReference<T> extends SoftReference<T> {

    private final WeakReference<T> object;

    public ForgetfulReference(T object) {
        super(null);
        this.object = new WeakReference<>(object);
    }

    @Override
    public T get() {
        return object.get();
    }
}

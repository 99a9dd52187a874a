package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// A soft reference that behaves like a weak one, used for the `asType` cache of method handles.
///
/// Soft references are in practice never cleared here, so a handle that the records of all
/// simulated programs share would retain the classes of a terminated one.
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

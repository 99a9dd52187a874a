package java.io;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

/// Preserves a side effect of Java serialization for classes that are reused across runs: computing
/// the default `serialVersionUID` initialises the class. The JVM does that for an ordinary class;
/// this replacement does it for a guarded one, which Faultline initialises itself.
public final class SerialVersions {

    private SerialVersions() {}

    @Hidden
    @InPlaceOf(ObjectStreamClass.class)
    public static boolean hasStaticInitializer(Class<?> type) {
        ClassInitialisers.await(type);
        if (ClassGuards.isInitialisationPending(type)) {
            NativeFrames.hasStaticInitializer(type);
        }
        return ObjectStreamClass.hasStaticInitializer(type);
    }
}

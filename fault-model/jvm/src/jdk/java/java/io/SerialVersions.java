package java.io;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

/// Initialises a guarded class where the default `serialVersionUID` initialises an ordinary one.
public final class SerialVersions {

    private SerialVersions() {}

    @Hidden
    @InPlaceOf(ObjectStreamClass.class)
    public static boolean hasStaticInitializer(Class<?> type) {
        ClassInitialisers.await(type);
        if (ClassGuards.isPending(type)) {
            NativeFrames.hasStaticInitializer(type);
        }
        return ObjectStreamClass.hasStaticInitializer(type);
    }
}

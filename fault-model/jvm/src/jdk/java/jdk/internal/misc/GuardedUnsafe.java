package jdk.internal.misc;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

/// Replaces the class initialisation methods of `Unsafe`, so that they follow Faultline's own
/// initialisation state for classes that are reused across runs (see [ClassGuards]).
public final class GuardedUnsafe {

    private GuardedUnsafe() {}

    @Hidden
    @InPlaceOf(Unsafe.class)
    public static boolean shouldBeInitialized0(Unsafe unsafe, Class<?> type) {
        return ClassGuards.isInitialisationPending(type) || unsafe.shouldBeInitialized0(type);
    }

    @Hidden
    @InPlaceOf(Unsafe.class)
    public static void ensureClassInitialized0(Unsafe unsafe, Class<?> type) {
        ClassInitialisers.await(type);
        if (ClassGuards.isInitialisationPending(type)) {
            ClassGuards.ensureInitialised(type);
        } else {
            unsafe.ensureClassInitialized0(type);
        }
    }

    /// Performs the JVM's own initialisation.
    @Hidden
    public static void initialiseInJvm(Class<?> type) {
        Unsafe.getUnsafe().ensureClassInitialized0(type);
    }
}

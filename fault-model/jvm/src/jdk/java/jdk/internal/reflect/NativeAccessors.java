package jdk.internal.reflect;

import io.faultline.jdk.InPlaceOf;

import java.lang.reflect.Executable;

/// Invalidates the run when reflection natively calls a member of a reused class that is not yet
/// initialised. Such a call uses no method handle, so it bypasses the initialisation guards.
public final class NativeAccessors {

    private NativeAccessors() {}

    @InPlaceOf(MethodHandleAccessorFactory.class)
    public static boolean useNativeAccessor(Executable member) {
        boolean isNative = MethodHandleAccessorFactory.useNativeAccessor(member);
        if (isNative) {
            ClassGuards.invalidateRunIfUninitialised(member.getDeclaringClass());
        }
        return isNative;
    }
}

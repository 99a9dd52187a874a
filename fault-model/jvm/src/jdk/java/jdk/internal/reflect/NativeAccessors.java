package jdk.internal.reflect;

import io.faultline.jdk.InPlaceOf;

import java.lang.reflect.Executable;

/// Notices when reflection calls a member of a guarded class without a method handle.
public final class NativeAccessors {

    private NativeAccessors() {}

    @InPlaceOf(MethodHandleAccessorFactory.class)
    public static boolean useNativeAccessor(Executable member) {
        boolean isNative = MethodHandleAccessorFactory.useNativeAccessor(member);
        if (isNative) {
            ClassGuards.expectInitialised(member.getDeclaringClass());
        }
        return isNative;
    }
}

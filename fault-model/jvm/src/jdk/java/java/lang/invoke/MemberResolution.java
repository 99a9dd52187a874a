package java.lang.invoke;

import java.lang.invoke.MethodHandleNatives.Constants;
import java.lang.reflect.Modifier;

/// Asks the JVM which class declares a method (JVMS 5.4.3.3). Reflection would load the types of
/// all methods of a class, and fail if an optional dependency is missing.
public final class MemberResolution {

    private MemberResolution() {}

    /// Returns null if the class has no such static method.
    public static Class<?> declarerOfStatic(Class<?> type, String name, String descriptor) {
        return declarer(type, name, descriptor, Modifier.STATIC, Constants.REF_invokeStatic);
    }

    /// Returns null if the class has no such instance method.
    public static Class<?> declarerOfVirtual(Class<?> type, String name, String descriptor) {
        return declarer(type, name, descriptor, 0, Constants.REF_invokeVirtual);
    }

    private static Class<?> declarer(
            Class<?> type, String name, String descriptor, int modifiers, int kind) {
        var member = new MemberName();
        member.clazz = type;
        member.name = name;
        member.type = descriptor;
        member.flags =
                Constants.MN_IS_METHOD | modifiers | kind << Constants.MN_REFERENCE_KIND_SHIFT;
        try {
            var resolved = MethodHandleNatives.resolve(member, null, Constants.LM_TRUSTED, true);
            return resolved == null ? null : resolved.clazz;
        } catch (ClassNotFoundException _) {
            return null;
        }
    }
}

package java.lang.invoke;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

import java.lang.reflect.Modifier;

/// Method handle support for classes that are reused across runs (see [ClassGuards]). It calls
/// their static initialisers directly, and reports static fields as `final` although
/// instrumentation has removed that modifier.
public final class GuardedMembers {

    private GuardedMembers() {}

    /// Returns what [#call] takes, for a static method without parameters or result.
    ///
    /// @param resolved the JVM's handle of the method, from a stack frame
    public static Object resolveStaticMethod(Class<?> type, Object resolved) {
        var member = new MemberName();
        member.clazz = type;
        member.flags =
                MethodHandleNatives.Constants.MN_IS_METHOD
                        | Modifier.STATIC
                        | MethodHandleNatives.Constants.REF_invokeStatic
                                << MethodHandleNatives.Constants.MN_REFERENCE_KIND_SHIFT;
        member.method = (ResolvedMethodName) resolved;
        return member;
    }

    /// Calls a method without adding a visible frame.
    @Hidden
    public static void call(Object method) throws Throwable {
        MethodHandle.linkToStatic((MemberName) method);
    }

    @InPlaceOf(MemberName.class)
    public static int getModifiers(MemberName member) {
        return member.getModifiers() | (wasOriginallyFinal(member) ? Modifier.FINAL : 0);
    }

    @InPlaceOf(MemberName.class)
    public static boolean isFinal(MemberName member) {
        return member.isFinal() || wasOriginallyFinal(member);
    }

    @InPlaceOf(MemberName.class)
    public static boolean isTrustedFinalField(MemberName member) {
        return member.isTrustedFinalField() || wasOriginallyFinal(member);
    }

    private static boolean wasOriginallyFinal(MemberName member) {
        return member.isField()
                && member.isStatic()
                && ClassGuards.wasOriginallyFinal(member.getDeclaringClass(), member.getName());
    }
}

package java.lang.invoke;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

/// Ends the run with an internal error when an `invokedynamic` call site of the JDK or of Faultline
/// fails to link on a simulated program's thread.
///
/// The JVM remembers that failure (JVMS 5.4.3), so every later run in it would fail as well, and a
/// program that catches the error would be blamed for it.
public final class JvmLinkage {

    private JvmLinkage() {}

    @Hidden
    @InPlaceOf(CallSite.class)
    public static CallSite makeSite(
            MethodHandle bootstrap,
            String name,
            MethodType type,
            Object arguments,
            Class<?> caller) {
        try {
            return CallSite.makeSite(bootstrap, name, type, arguments, caller);
        } catch (LinkageError e) {
            if (Redirections.isJdkClass(caller)) {
                ProgramThreads.abortWithInternalError(e);
            }
            throw e;
        }
    }
}

package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.loader.ClassLoaders;

import java.lang.invoke.MemberResolution;
import java.lang.ref.ProgramPhantomReference;
import java.lang.ref.ProgramWeakReference;

/// Replaces the `Class` queries that would be nondeterministic or would reveal the simulation.
///
/// Hash codes of classes and names of hidden classes are the same in every run, and substitutes
/// such as [ProgramThread] appear to programs as the JDK classes that they replace.
public final class ProgramClasses {

    private static final int OVERRIDES_HASH_CODE = 1;
    private static final int INHERITS_HASH_CODE = 2;

    private ProgramClasses() {}

    /// Whether a class inherits `Object.hashCode`. This is hot, so the result is cached in the
    /// class.
    public static boolean inheritsHashCode(Class<?> type) {
        if (type.faultlineHashCode == 0) {
            type.faultlineHashCode =
                    overridesHashCode(type) ? OVERRIDES_HASH_CODE : INHERITS_HASH_CODE;
        }
        return type.faultlineHashCode == INHERITS_HASH_CODE;
    }

    /// Hashes a class by its name, so that the code is the same in every run and JVM.
    public static int hashCode(Class<?> type) {
        if (type.faultlineCode == 0) {
            var name = type.getName();
            // String.hashCode is not usable yet when the JDK calls this during boot.
            int code = 1;
            for (int i = 0; i < name.length() && name.charAt(i) != '/'; i++) {
                code = 31 * code + name.charAt(i);
            }
            type.faultlineCode = code;
        }
        return type.faultlineCode;
    }

    private static boolean overridesHashCode(Class<?> type) {
        return !type.isArray()
                && MemberResolution.declarerOfVirtual(type, "hashCode", "()I") != Object.class;
    }

    /// The JDK caches method handles permanently if their class belongs to the system loader or its
    /// ancestors. Returning the real system loader keeps programs' classes out of that cache.
    @InPlaceOf(value = ClassLoader.class, in = "java.lang.invoke.MethodHandles$Lookup")
    public static ClassLoader getSystemClassLoader() {
        return ClassLoaders.appClassLoader();
    }

    @InPlaceOf(value = Object.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static Class<?> getClass(Object object) {
        return originalClass(object.getClass());
    }

    /// Reflection also lists inherited members along this chain.
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS_ONLY)
    @InPlaceOf(value = Class.class, in = "java.lang.Class")
    public static Class<?> getSuperclass(Class<?> type) {
        return originalClass(type.getSuperclass());
    }

    /// Netty finds virtual threads in this way, and does not recycle objects on them.
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static boolean isInstance(Class<?> type, Object object) {
        return type.isInstance(object)
                && (!isVirtualThread(type) || ProgramThreads.looksVirtual((Thread) object));
    }

    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static boolean isAssignableFrom(Class<?> type, Class<?> other) {
        return type.isAssignableFrom(other)
                && !(isVirtualThread(type) && ProgramThread.class.isAssignableFrom(other));
    }

    private static boolean isVirtualThread(Class<?> type) {
        return type == BaseVirtualThread.class || type == VirtualThread.class;
    }

    /// Returns the JDK's class for one that replaces it, and any other class unchanged.
    private static Class<?> originalClass(Class<?> type) {
        if (type == ProgramThread.class) {
            return Thread.class;
        }
        return type == ProgramWeakReference.class || type == ProgramPhantomReference.class
                ? type.getSuperclass()
                : type;
    }

    /// Replaces the address in a hidden class's name, which differs in every run, with a counter.
    @InPlaceOf(Class.class)
    public static String initClassName(Class<?> type) {
        var name = type.initClassName();
        if (ClassGuards.hasDefinedGuardedClass && type.isArray()) {
            ProxyNames.onArrayNamed(name);
        }
        var jvm = type.isHidden() ? ProgramThreads.jvm() : null;
        if (jvm != null) {
            var common = name.substring(0, name.lastIndexOf('/') + 1);
            name =
                    common
                            + "0x"
                            + Integer.toHexString(0x1000 + 8 * jvm.nextHiddenClassNumber(common));
            type.name = name;
        }
        return name;
    }
}

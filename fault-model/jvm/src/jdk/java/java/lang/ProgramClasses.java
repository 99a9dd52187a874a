package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.loader.ClassLoaders;

import java.lang.invoke.MemberResolution;
import java.lang.ref.ProgramPhantomReference;
import java.lang.ref.ProgramWeakReference;

/// What is said of classes.
public final class ProgramClasses {

    private static final int OWN = 1;
    private static final int INHERITED = 2;

    private ProgramClasses() {}

    /// Whether its objects have the hash code of `Object`. Asked so often that the class keeps the
    /// answer.
    public static boolean inheritsHashCode(Class<?> type) {
        if (type.faultlineHashCode == 0) {
            type.faultlineHashCode = hasHashCode(type) ? OWN : INHERITED;
        }
        return type.faultlineHashCode == INHERITED;
    }

    /// That of its name: a class of the JDK has the same in each run and JVM.
    public static int hashCode(Class<?> type) {
        if (type.faultlineCode == 0) {
            var name = type.getName();
            // String.hashCode comes too early here: the JDK asks for this while it starts.
            int code = 1;
            for (int i = 0; i < name.length() && name.charAt(i) != '/'; i++) {
                code = 31 * code + name.charAt(i);
            }
            type.faultlineCode = code;
        }
        return type.faultlineCode;
    }

    private static boolean hasHashCode(Class<?> type) {
        return !type.isArray()
                && MemberResolution.declarerOfVirtual(type, "hashCode", "()I") != Object.class;
    }

    /// The JDK keeps handles of methods until the JVM ends if their class is of this loader, or of
    /// one above it. Those of programs are not to be kept.
    @InPlaceOf(value = ClassLoader.class, in = "java.lang.invoke.MethodHandles$Lookup")
    public static ClassLoader getSystemClassLoader() {
        return ClassLoaders.appClassLoader();
    }

    @InPlaceOf(value = Object.class, in = InPlaceOf.PROGRAMS)
    public static Class<?> getClass(Object object) {
        return original(object.getClass());
    }

    /// Reflection also lists inherited members along this chain.
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS)
    @InPlaceOf(value = Class.class, in = "java.lang.Class")
    public static Class<?> getSuperclass(Class<?> type) {
        return original(type.getSuperclass());
    }

    /// Netty finds virtual threads in this way, and does not recycle objects on them.
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS)
    public static boolean isInstance(Class<?> type, Object object) {
        return type.isInstance(object)
                && (!isVirtualThread(type) || ProgramThreads.looksVirtual((Thread) object));
    }

    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS)
    public static boolean isAssignableFrom(Class<?> type, Class<?> other) {
        return type.isAssignableFrom(other)
                && !(isVirtualThread(type) && ProgramThread.class.isAssignableFrom(other));
    }

    private static boolean isVirtualThread(Class<?> type) {
        return type == BaseVirtualThread.class || type == VirtualThread.class;
    }

    /// Returns the JDK's class for one that replaces it, and any other class unchanged.
    private static Class<?> original(Class<?> type) {
        if (type == ProgramThread.class) {
            return Thread.class;
        }
        return type == ProgramWeakReference.class || type == ProgramPhantomReference.class
                ? type.getSuperclass()
                : type;
    }

    /// The JVM puts the address of such a class behind the name, which differs in every run.
    @InPlaceOf(Class.class)
    public static String initClassName(Class<?> type) {
        var name = type.initClassName();
        if (ClassGuards.areInUse && type.isArray()) {
            ProxyNames.namesArray(name);
        }
        var jvm = type.isHidden() ? ProgramThreads.jvm() : null;
        if (jvm != null) {
            var common = name.substring(0, name.lastIndexOf('/') + 1);
            name = common + "0x" + Integer.toHexString(0x1000 + 8 * jvm.nextHidden(common));
            type.name = name;
        }
        return name;
    }
}

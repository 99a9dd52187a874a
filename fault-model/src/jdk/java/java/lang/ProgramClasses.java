package java.lang;

import io.faultline.jdk.ClassChanges;
import io.faultline.jdk.InPlaceOf;

import jdk.internal.loader.BuiltinClassLoader;
import jdk.internal.loader.ClassLoaders;

import java.security.ProtectionDomain;
import java.util.Arrays;

/// What is said of classes.
public final class ProgramClasses {

    private static final int OWN = 1;
    private static final int INHERITED = 2;

    /// Where the JDK says that it has a class from that it makes for `Proxy`.
    private static final String PROXY = "__dynamic_proxy__";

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
        for (var at = type; at != Object.class && !at.isArray(); at = at.getSuperclass()) {
            for (var method : at.getDeclaredMethods0(false)) {
                if (method.getName().equals("hashCode") && method.getParameterCount() == 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Classes that a program loads by a loader of its own, as servers of applications do, or that
    /// it makes.
    @InPlaceOf(ClassLoader.class)
    public static Class<?> defineClass1(
            ClassLoader loader,
            String name,
            byte[] bytes,
            int from,
            int length,
            ProtectionDomain domain,
            String source) {
        var jvm = ProgramThreads.jvm();
        ProgramModules.prepare(loader);
        var agents = ProgramAgents.isOfJvm(loader) ? null : ProgramAgents.here();
        if (agents != null && !PROXY.equals(source)) {
            var original = Arrays.copyOfRange(bytes, from, from + length);
            var code = ProgramAgents.transformed(loader, name, domain, original);
            var type = ClassLoader.defineClass1(loader, name, code, 0, code.length, domain, source);
            agents.defined(type);
            return type;
        }
        if (jvm == null
                || loader == jvm.loader()
                || loader instanceof BuiltinClassLoader
                || PROXY.equals(source)
                || !(jvm.loader() instanceof ClassChanges changes)) {
            return GuardedDefinitions.define(loader, name, bytes, from, length, domain, source);
        }
        var changed = changes.apply(Arrays.copyOfRange(bytes, from, from + length));
        return GuardedDefinitions.define(loader, name, changed, 0, changed.length, domain, source);
    }

    /// The JDK keeps handles of methods until the JVM ends if their class is of this loader, or of
    /// one above it. Those of programs are not to be kept.
    @InPlaceOf(value = ClassLoader.class, in = "java.lang.invoke.MethodHandles$Lookup")
    public static ClassLoader getSystemClassLoader() {
        return ClassLoaders.appClassLoader();
    }

    /// A thread is what it looks like.
    @InPlaceOf(value = Object.class, in = InPlaceOf.PROGRAMS)
    public static Class<?> getClass(Object object) {
        var type = object.getClass();
        return type == ProgramThread.class ? Thread.class : type;
    }

    /// The JVM puts the address of such a class behind the name, which differs in every run.
    @InPlaceOf(Class.class)
    public static String initClassName(Class<?> type) {
        var name = type.initClassName();
        var jvm = type.isHidden() ? ProgramThreads.jvm() : null;
        if (jvm != null) {
            var common = name.substring(0, name.lastIndexOf('/') + 1);
            name = common + "0x" + Integer.toHexString(0x1000 + 8 * jvm.nextHidden(common));
            type.name = name;
        }
        return name;
    }
}

package io.faultline.jdk;

import jdk.internal.loader.BuiltinClassLoader;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.Hidden;

import java.util.HashMap;
import java.util.Map;

/// Gives each simulated process its own monitors for the objects that the whole JVM shares:
/// interned strings, the JDK's classes, and cached `Boolean`, `Integer` and `Long` values.
///
/// A killed thread never releases its monitors. If it held a shared one, it would block the
/// restarted program, the other hosts and all later runs in this JVM. A program's `synchronized`
/// block on such an object therefore locks a substitute, and `wait`, `notify` and `holdsLock`
/// follow it there.
public final class SharedMonitors {

    /// By the value of the shared object, since an identity hash code would be a random draw.
    private final Map<Object, Substitute> monitorsByValue = new HashMap<>();

    private final Map<String, Object> monitorsByClassName = new HashMap<>();

    /// @param shared is held strongly, so that no equal string can be interned in its place
    private record Substitute(Object shared, Object monitor) {}

    /// Returns the object that a `synchronized` block locks in place of its operand.
    @Hidden
    public static Object toEnter(Object operand) {
        var jvm = mayBeShared(operand) ? ProgramThreads.jvmEvenInInitialiser() : null;
        return jvm == null ? operand : jvm.sharedMonitors().substitute(operand);
    }

    /// Returns the object whose monitor a thread holds if it has locked the given one. The JDK's
    /// own code locks no substitutes.
    @Hidden
    public static Object entered(Object operand) {
        return mayBeShared(operand) && !Thread.holdsLock(operand) ? toEnter(operand) : operand;
    }

    private static boolean mayBeShared(Object operand) {
        if (operand instanceof Class<?> type) {
            var loader = type.getClassLoader();
            return loader == null || loader instanceof BuiltinClassLoader;
        }
        return operand instanceof String
                || operand instanceof Boolean
                || operand instanceof Integer
                || operand instanceof Long;
    }

    @DontInline
    @SuppressWarnings("PMD.CompareObjectsWithEquals") // An equal object has another monitor.
    private Object substitute(Object operand) {
        if (operand instanceof Class<?> type) {
            monitorsByClassName.putIfAbsent(type.getName(), new Object());
            return monitorsByClassName.get(type.getName());
        }
        var substitute = monitorsByValue.get(operand);
        if (substitute == null) {
            substitute = new Substitute(internedInstance(operand), new Object());
            monitorsByValue.put(operand, substitute);
        }
        return substitute.shared == operand ? substitute.monitor : operand;
    }

    private static Object internedInstance(Object value) {
        if (value instanceof String text) {
            return text.intern();
        }
        if (value instanceof Integer number) {
            return Integer.valueOf(number.intValue());
        }
        if (value instanceof Long number) {
            return Long.valueOf(number.longValue());
        }
        return Boolean.valueOf(Boolean.TRUE.equals(value));
    }

    @Hidden
    @InPlaceOf(value = Object.class, in = InPlaceOf.PROGRAMS_ONLY)
    @SuppressWarnings("PMD.UseNotifyAllInsteadOfNotify") // It is the program's choice.
    public static void notify(Object operand) {
        entered(operand).notify();
    }

    @Hidden
    @InPlaceOf(value = Object.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static void notifyAll(Object operand) {
        entered(operand).notifyAll();
    }

    @Hidden
    @InPlaceOf(value = Thread.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static boolean holdsLock(Object operand) {
        return Thread.holdsLock(entered(operand));
    }
}

package io.faultline.jdk;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads and writes a simulated program's private copies of [static JDK fields][OwnField]. The
/// patcher redirects every access to such a field here. A copy is created on first read.
public final class Own {

    private Own() {}

    /// The factory methods for the initial values. This is a holder class, because the JDK reads
    /// such fields before it can use reflection.
    private static final class Makers {

        private static final SortedMap<String, Method> FACTORIES_BY_FIELD = findFactories();

        /// Sorted by field name.
        private static final Method[] FACTORIES =
                FACTORIES_BY_FIELD.values().toArray(Method[]::new);

        /// Stands for a null value, since an empty slot means that the field is not initialised.
        private static final Object NULL_SENTINEL = new Object();

        private static SortedMap<String, Method> findFactories() {
            var makers = new TreeMap<String, Method>();
            for (var method : OwnFields.class.getDeclaredMethods()) {
                for (var field : method.getAnnotationsByType(OwnField.class)) {
                    makers.put(field.value(), method);
                }
            }
            return makers;
        }
    }

    /// Allocates the slots for one program. This also initialises the factory table, which must
    /// happen outside any program.
    static Object[] allocateSlots() {
        var fields = new Object[Makers.FACTORIES.length + 1];
        fields[Makers.FACTORIES.length] = new ProcessStatics();
        return fields;
    }

    /// Returns the fields that a process initialises with the JDK's own code.
    static ProcessStatics processStaticsOf(SimulatedJvm jvm) {
        var fields = jvm.staticFieldCopies();
        return (ProcessStatics) fields[fields.length - 1];
    }

    /// Returns the slot index of a field, given its full name.
    static int slotOf(String field) {
        return Makers.FACTORIES_BY_FIELD.headMap(field).size();
    }

    /// Returns the calling program's value of a field, or the JVM's value outside a program.
    public static Object get(Object ofJvm, int field) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return ofJvm;
        }
        var values = jvm.staticFieldCopies();
        if (values[field] == null) {
            var made = createInitialValue(ofJvm, Makers.FACTORIES[field]);
            if (values[field] == null) { // The factory may have set the field.
                values[field] = made == null ? Makers.NULL_SENTINEL : made;
            }
        }
        return values[field] == Makers.NULL_SENTINEL ? null : values[field];
    }

    private static Object createInitialValue(Object ofJvm, Method maker) {
        try {
            return maker.invoke(null, ofJvm);
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /// Writes the calling program's copy of a field.
    ///
    /// @return false outside a program, where the caller writes the JVM's field
    public static boolean put(Object value, int field) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return false;
        }
        jvm.staticFieldCopies()[field] = value == null ? Makers.NULL_SENTINEL : value;
        return true;
    }
}

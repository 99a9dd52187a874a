package io.faultline.jdk;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.SortedMap;
import java.util.TreeMap;

/// Reads and writes the [static fields][OwnField] that each program has for itself. The code of the
/// JDK calls it wherever it names one of them.
public final class Own {

    private Own() {}

    /// What makes the first values. A class of its own, since the JDK reads such fields before it
    /// can make this.
    private static final class Makers {

        private static final SortedMap<String, Method> BY_FIELD = all();

        /// In the order of the names of the fields.
        private static final Method[] ALL = BY_FIELD.values().toArray(Method[]::new);

        /// In the place of null, which means that there is no value yet.
        private static final Object NULL = new Object();

        private static SortedMap<String, Method> all() {
            var makers = new TreeMap<String, Method>();
            for (var method : OwnFields.class.getDeclaredMethods()) {
                for (var field : method.getAnnotationsByType(OwnField.class)) {
                    makers.put(field.value(), method);
                }
            }
            return makers;
        }
    }

    /// Has the classes initialised that have such fields: what they do then is a part of no
    /// program.
    ///
    /// @return room for the fields of one
    static Object[] fields() {
        var fields = new Object[Makers.ALL.length + 1];
        fields[Makers.ALL.length] = new ProcessStatics();
        return fields;
    }

    /// Returns the fields that a process initialises with the JDK's own code.
    static ProcessStatics statics(SimulatedJvm jvm) {
        var fields = jvm.fields();
        return (ProcessStatics) fields[fields.length - 1];
    }

    /// Returns the number of a field, by its full name.
    static int indexOf(String field) {
        return Makers.BY_FIELD.headMap(field).size();
    }

    /// What a program has in a field; outside of programs, what the JVM has there.
    public static Object get(Object ofJvm, int field) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return ofJvm;
        }
        var values = jvm.fields();
        if (values[field] == null) {
            var made = make(ofJvm, Makers.ALL[field]);
            if (values[field] == null) { // Making it may have done that.
                values[field] = made == null ? Makers.NULL : made;
            }
        }
        return values[field] == Makers.NULL ? null : values[field];
    }

    private static Object make(Object ofJvm, Method maker) {
        try {
            return maker.invoke(null, ofJvm);
        } catch (InvocationTargetException e) {
            throw new AssertionError(e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /// Writes a field of the program that runs.
    ///
    /// @return whether one does; if not, the JVM's is meant
    public static boolean put(Object value, int field) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return false;
        }
        jvm.fields()[field] = value == null ? Makers.NULL : value;
        return true;
    }
}

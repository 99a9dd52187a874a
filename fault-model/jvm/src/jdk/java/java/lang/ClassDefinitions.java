package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.InstrumentingLoader;

import jdk.internal.vm.annotation.Hidden;

import java.lang.invoke.MethodHandles.Lookup;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;

/// Instruments the classes that a simulated program defines at run time, through a class loader or
/// a `Lookup`, in the same way as those on its class path.
public final class ClassDefinitions {

    /// The source that the JDK gives for the class of a `Proxy`.
    static final String PROXY_SOURCE = "__dynamic_proxy__";

    /// `MethodHandleNatives.Constants.HIDDEN_CLASS`.
    private static final int HIDDEN_CLASS_FLAG = 2;

    private ClassDefinitions() {}

    /// Backs `ClassLoader.defineClass` with an array.
    @InPlaceOf(ClassLoader.class)
    public static Class<?> defineClass1(
            ClassLoader loader,
            String name,
            byte[] bytes,
            int from,
            int length,
            ProtectionDomain domain,
            String source) {
        ProgramModules.grantAccessToUnnamedModule(loader);
        var changes = instrumenterFor(loader);
        if (changes == null || PROXY_SOURCE.equals(source) || !isValidRange(bytes, from, length)) {
            return GuardedDefinitions.define(loader, name, bytes, from, length, domain, source);
        }
        var code = Arrays.copyOfRange(bytes, from, from + length);
        var agents = ProgramAgents.here();
        if (agents != null) {
            code = ProgramAgents.applyAgentsAndInstrument(loader, name, domain, code);
            var type = ClassLoader.defineClass1(loader, name, code, 0, code.length, domain, source);
            agents.onClassDefined(type);
            return type;
        }
        if (!(loader instanceof InstrumentingLoader own && own.isAlreadyInstrumented(bytes))) {
            code = changes.instrument(code);
        }
        return GuardedDefinitions.define(loader, name, code, 0, code.length, domain, source);
    }

    /// Backs `ClassLoader.defineClass` with a direct buffer.
    @Hidden
    @InPlaceOf(ClassLoader.class)
    public static Class<?> defineClass2(
            ClassLoader loader,
            String name,
            ByteBuffer buffer,
            int from,
            int length,
            ProtectionDomain domain,
            String source) {
        if (instrumenterFor(loader) == null) {
            return ClassLoader.defineClass2(loader, name, buffer, from, length, domain, source);
        }
        var bytes = new byte[length];
        buffer.get(from, bytes);
        return defineClass1(loader, name, bytes, 0, length, domain, source);
    }

    /// Backs `Lookup.defineClass` and the definition of all hidden classes. The JDK generates most
    /// hidden classes, and agents see none.
    @Hidden
    @InPlaceOf(ClassLoader.class)
    public static Class<?> defineClass0(
            ClassLoader loader,
            Class<?> lookup,
            String name,
            byte[] bytes,
            int from,
            int length,
            ProtectionDomain domain,
            boolean initialise,
            int flags,
            Object data) {
        var changes = (flags & HIDDEN_CLASS_FLAG) == 0 ? instrumenterFor(loader) : null;
        if (changes == null) {
            return GuardedDefinitions.define(
                    loader, lookup, name, bytes, from, length, domain, initialise, flags, data);
        }
        var code = Arrays.copyOfRange(bytes, from, from + length);
        var agents = ProgramAgents.here();
        code =
                agents == null
                        ? changes.instrument(code)
                        : ProgramAgents.applyAgentsAndInstrument(loader, name, domain, code);
        var type =
                GuardedDefinitions.define(
                        loader,
                        lookup,
                        name,
                        code,
                        0,
                        code.length,
                        domain,
                        initialise,
                        flags,
                        data);
        if (agents != null) {
            agents.onClassDefined(type);
        }
        return type;
    }

    @Hidden
    @InPlaceOf(value = Lookup.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static Lookup defineHiddenClass(
            Lookup lookup, byte[] bytes, boolean initialise, Lookup.ClassOption... options)
            throws IllegalAccessException {
        return lookup.defineHiddenClass(instrument(lookup, bytes), initialise, options);
    }

    @Hidden
    @InPlaceOf(value = Lookup.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static Lookup defineHiddenClassWithClassData(
            Lookup lookup,
            byte[] bytes,
            Object data,
            boolean initialise,
            Lookup.ClassOption... options)
            throws IllegalAccessException {
        return lookup.defineHiddenClassWithClassData(
                instrument(lookup, bytes), data, initialise, options);
    }

    private static byte[] instrument(Lookup lookup, byte[] bytes) {
        var changes = instrumenterFor(lookup.lookupClass().getClassLoader());
        return changes == null || bytes == null ? bytes : changes.instrument(bytes.clone());
    }

    /// Returns null outside a program, or if all processes share the loader.
    private static InstrumentingLoader instrumenterFor(ClassLoader loader) {
        var jvm = ProgramAgents.isSharedLoader(loader) ? null : ProgramThreads.jvm();
        return jvm != null && jvm.loader() instanceof InstrumentingLoader changes ? changes : null;
    }

    /// The JVM reports invalid arguments.
    private static boolean isValidRange(byte[] bytes, int from, int length) {
        return bytes != null && from >= 0 && length >= 0 && length <= bytes.length - from;
    }
}

package java.lang;

import io.faultline.jdk.Agents;
import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.InstrumentingLoader;
import io.faultline.jdk.TimeSlice;

import jdk.internal.loader.BootLoader;
import jdk.internal.loader.BuiltinClassLoader;
import jdk.internal.loader.ClassLoaders;
import jdk.internal.misc.Unsafe;
import jdk.internal.module.Modules;
import jdk.internal.vm.annotation.Hidden;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;

/// Hooks the Java agents of a simulated process ([Agents]) into its class loading. Without agents,
/// each method behaves like the JDK's, and stays out of stack traces.
public final class ProgramAgents implements Agents.Internals {

    private static final int OBJECT_HEADER_BYTES = 12;
    private static final int OBJECT_ALIGNMENT = 8;

    /// The agents of the calling process; null if it has none.
    public static Agents here() {
        var launch = ProgramProcess.launch();
        return launch == null ? null : launch.agents();
    }

    /// Returns a class file after the agents' transformations and then Faultline's own. The JVM
    /// decides when classes are loaded, so the transformers take no virtual time.
    static byte[] applyAgentsAndInstrument(
            ClassLoader loader, String name, ProtectionDomain domain, byte[] original) {
        int slice = TimeSlice.suspend();
        try {
            var changes = (InstrumentingLoader) ProgramThreads.jvm().loader();
            return changes.instrument(here().transform(loader, name, domain, original));
        } finally {
            TimeSlice.resume(slice);
        }
    }

    /// Whether all processes share a loader.
    public static boolean isSharedLoader(ClassLoader loader) {
        return loader == null || loader instanceof BuiltinClassLoader;
    }

    /// Called when the JVM asks a loader for a class, or a loader asks its parent.
    @Hidden
    static Class<?> loadClass(ClassLoader loader, String name, boolean resolve) throws Throwable {
        var agents = loader == ClassLoaders.appClassLoader() ? null : here();
        if (agents == null || loader instanceof Agents.Bootstrap) {
            return loader.loadClass(name, resolve);
        }
        if (isSharedLoader(loader)) {
            var added = agents.bootstrapLoader().findInAddedJars(name);
            return added == null ? loader.loadClass(name, resolve) : added;
        }
        var transformed = agents.transformedLoadClass();
        int slice = TimeSlice.suspend();
        try {
            return transformed == null
                    ? loader.loadClass(name, resolve)
                    : (Class<?>) transformed.invokeExact(loader, name, resolve);
        } finally {
            TimeSlice.resume(slice);
        }
    }

    /// The original body of [Agents#transformedLoadClass].
    @Hidden
    public static Class<?> loadClassUntransformed(ClassLoader loader, String name, boolean resolve)
            throws ClassNotFoundException {
        return loader.loadClass(name, resolve);
    }

    @InPlaceOf(value = ClassLoader.class, in = "java.lang.ClassLoader")
    public static Class<?> findBootstrapClassOrNull(String name) {
        var type = ClassLoader.findBootstrapClassOrNull(name);
        var agents = type == null ? here() : null;
        return agents == null ? type : agents.bootstrapLoader().findInAddedJars(name);
    }

    @InPlaceOf(value = BootLoader.class, in = "java.lang.ClassLoader")
    public static URL findResource(String name) {
        var found = BootLoader.findResource(name);
        var agents = found == null ? here() : null;
        return agents == null ? found : agents.bootstrapLoader().findResource(name);
    }

    @InPlaceOf(value = BootLoader.class, in = "java.lang.ClassLoader")
    public static Enumeration<URL> findResources(String name) throws IOException {
        var agents = here();
        if (agents == null) {
            return BootLoader.findResources(name);
        }
        var all = Collections.list(BootLoader.findResources(name));
        all.addAll(Collections.list(agents.bootstrapLoader().findResources(name)));
        return Collections.enumeration(all);
    }

    @Hidden
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static Class<?> forName(String name, boolean initialize, ClassLoader loader)
            throws ClassNotFoundException {
        var agents = isSharedLoader(loader) ? here() : null;
        var added = agents == null ? null : agents.bootstrapLoader().findInAddedJars(name);
        return Class.forName(name, initialize, added == null ? loader : added.getClassLoader());
    }

    @Hidden
    @InPlaceOf(value = Class.class, in = InPlaceOf.PROGRAMS_ONLY)
    public static ClassLoader getClassLoader(Class<?> type) {
        var loader = type.getClassLoader();
        return loader instanceof Agents.Bootstrap ? null : loader;
    }

    @Override
    public void exportOrOpen(Module module, String name, Module to, boolean isOpen) {
        ProgramModules.exportOrOpen(module, name, to, isOpen);
    }

    @Override
    public void addReads(Module module, Module other) {
        ProgramThreads.outside(() -> {
            Modules.addReads(module, other);
            return null;
        });
    }

    @Override
    public void addUses(Module module, Class<?> service) {
        Modules.addUses(module, service);
    }

    @Override
    public void addProvides(Module module, Class<?> service, Class<?> provider) {
        Modules.addProvides(module, service, provider);
    }

    @Override
    public long sizeOf(Object object) {
        var unsafe = Unsafe.getUnsafe();
        var type = object.getClass();
        long end = OBJECT_HEADER_BYTES;
        if (type.isArray()) {
            end =
                    unsafe.arrayBaseOffset(type)
                            + (long) unsafe.arrayIndexScale(type) * Array.getLength(object);
        }
        for (; type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields0(false)) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    int size = unsafe.arrayIndexScale(field.getType().arrayType());
                    end = Math.max(end, unsafe.objectFieldOffset(field) + size);
                }
            }
        }
        return Math.ceilDiv(end, OBJECT_ALIGNMENT) * OBJECT_ALIGNMENT;
    }
}

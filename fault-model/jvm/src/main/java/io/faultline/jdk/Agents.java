package io.faultline.jdk;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.net.URL;
import java.security.ProtectionDomain;
import java.util.Enumeration;

/// The Java agents (`-javaagent`) of one simulated process. The patched JDK calls this interface to
/// apply their transformers when the process loads a class.
public interface Agents {

    /// The class loader that stands in for the process's additions to the bootstrap class path.
    /// Programs see null in its place.
    interface Bootstrap {

        /// Returns the class from the added jars; null if they have none of that name.
        Class<?> findInAddedJars(String name);

        URL findResource(String name);

        Enumeration<URL> findResources(String name) throws IOException;
    }

    /// The private operations of the JDK that `Instrumentation` needs.
    interface Internals {

        /// The class that implements them in the patched JDK.
        String IMPLEMENTATION_CLASS = "java.lang.ProgramAgents";

        static Internals create() throws ReflectiveOperationException {
            return (Internals) Class.forName(IMPLEMENTATION_CLASS).getConstructor().newInstance();
        }

        /// Exports or opens a package of one module to another.
        void exportOrOpen(Module module, String name, Module to, boolean isOpen);

        void addReads(Module module, Module other);

        void addUses(Module module, Class<?> service);

        void addProvides(Module module, Class<?> service, Class<?> provider);

        /// The shallow size of an object in bytes.
        long sizeOf(Object object);
    }

    /// Passes a class file through all transformers.
    ///
    /// @param name its binary name; null if the loader did not give it
    byte[] transform(ClassLoader loader, String name, ProtectionDomain domain, byte[] bytes);

    /// The process has defined a class.
    void onClassDefined(Class<?> type);

    Bootstrap bootstrapLoader();

    /// `ClassLoader.loadClass(String, boolean)` as the agents have transformed it, with the loader
    /// as its first argument; null if they have not.
    MethodHandle transformedLoadClass();

    /// The constructor of the `HttpURLConnection` that the agents have transformed, which takes the
    /// URL, the proxy and the handler; null if they have not.
    MethodHandle transformedHttpConnectionConstructor();
}

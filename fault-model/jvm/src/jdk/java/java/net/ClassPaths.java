package java.net;

/// Releases the jar files that the class loader of a terminated simulated program holds open.
public final class ClassPaths {

    private ClassPaths() {}

    /// Closes the jars of a terminated program, without waiting for its loader to be collected.
    /// Jars from which it has read resources may be shared with other programs, and stay open.
    public static void close(ClassLoader loader) {
        if (loader instanceof URLClassLoader own) {
            own.ucp.closeLoaders();
        }
    }

    /// Forgets the jars from which a process has read resources, before its loader is reused.
    public static void forgetResourceJars(ClassLoader loader) {
        if (loader instanceof URLClassLoader own) {
            own.closeables.clear();
        }
    }
}

package java.net;

/// Where programs load classes from.
public final class ClassPaths {

    private ClassPaths() {}

    /// Closes the jars of a program that is over. It is not known when its loader is garbage. Those
    /// from which it has read anything but classes may be open for others, too, and stay so.
    public static void close(ClassLoader loader) {
        if (loader instanceof URLClassLoader own) {
            own.ucp.closeLoaders();
        }
    }

    /// Forgets the jars from which a process has read resources, before its loader is reused.
    public static void forgetResources(ClassLoader loader) {
        if (loader instanceof URLClassLoader own) {
            own.closeables.clear();
        }
    }
}

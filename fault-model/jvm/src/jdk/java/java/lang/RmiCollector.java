package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.InnocuousThread;

/// Runs RMI's daemon for periodic garbage collections as a thread of the simulated program, and
/// keeps it from requesting real collections.
public final class RmiCollector {

    private static final String DAEMON_CLASS = "sun.rmi.transport.GC";

    private RmiCollector() {}

    @InPlaceOf(value = InnocuousThread.class, in = DAEMON_CLASS, forPrograms = true)
    public static Thread newSystemThread(String name, Runnable task) {
        return ProgramThreads.newSystemThread(name, task);
    }

    /// The time since the real JVM's last full collection would differ between runs. With 0, the
    /// daemon never requests one.
    @InPlaceOf(type = DAEMON_CLASS, forPrograms = true)
    public static long maxObjectInspectionAge() {
        return 0;
    }
}

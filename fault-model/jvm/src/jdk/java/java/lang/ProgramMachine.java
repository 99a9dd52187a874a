package java.lang;

import io.faultline.jdk.InPlaceOf;

/// Reports fixed memory sizes and descriptor limits to simulated programs through the operating
/// system MXBean. Programs size their caches and pools from these values, so none may be 0.
public final class ProgramMachine {

    private static final String OS_BEAN_CLASS = "com.sun.management.internal.OperatingSystemImpl";

    private ProgramMachine() {}

    /// Four times the maximum heap, matching the JVM's default ratio.
    @InPlaceOf(type = OS_BEAN_CLASS, forPrograms = true)
    public static long getTotalMemorySize0(Object system) {
        return 4 * ProgramRuntime.maxMemory(null);
    }

    @InPlaceOf(type = OS_BEAN_CLASS, forPrograms = true)
    public static long getFreeMemorySize0(Object system) {
        return getTotalMemorySize0(system) - ProgramRuntime.totalMemory(null);
    }

    /// The limit that systemd sets for services.
    @InPlaceOf(type = OS_BEAN_CLASS, forPrograms = true)
    public static long getMaxFileDescriptorCount0(Object system) {
        return 524_288;
    }
}

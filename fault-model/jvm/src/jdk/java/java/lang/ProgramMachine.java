package java.lang;

import io.faultline.jdk.InPlaceOf;

/// What the operating system says of a program's machine. Programs take the sizes of their caches
/// and pools from it, so none of it may be 0.
public final class ProgramMachine {

    private static final String BEAN = "com.sun.management.internal.OperatingSystemImpl";

    private ProgramMachine() {}

    /// Four times the largest heap, as the JVM has it by default.
    @InPlaceOf(type = BEAN, forPrograms = true)
    public static long getTotalMemorySize0(Object system) {
        return 4 * ProgramRuntime.maxMemory(null);
    }

    @InPlaceOf(type = BEAN, forPrograms = true)
    public static long getFreeMemorySize0(Object system) {
        return getTotalMemorySize0(system) - ProgramRuntime.totalMemory(null);
    }

    /// The limit that systemd sets for services.
    @InPlaceOf(type = BEAN, forPrograms = true)
    public static long getMaxFileDescriptorCount0(Object system) {
        return 524_288;
    }
}

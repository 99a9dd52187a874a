package java.lang;

import io.faultline.jdk.InPlaceOf;

/// Gives a simulated process deterministic thread, class and compiler counters in the platform
/// MXBeans. The real counters include other processes and earlier runs.
public final class ProgramCounters {

    private static final String VM_MANAGEMENT_CLASS = "sun.management.VMManagement";

    private ProgramCounters() {}

    /// The JVM decides when classes are loaded and compiled, so those counters stay at 0.
    @InPlaceOf(type = VM_MANAGEMENT_CLASS, member = "getTotalClassCount", forPrograms = true)
    @InPlaceOf(type = VM_MANAGEMENT_CLASS, member = "getUnloadedClassCount", forPrograms = true)
    @InPlaceOf(type = VM_MANAGEMENT_CLASS, member = "getTotalCompileTime", forPrograms = true)
    public static long zero(Object jvm) {
        return 0;
    }

    @InPlaceOf(type = VM_MANAGEMENT_CLASS, forPrograms = true)
    public static int getAvailableProcessors(Object jvm) {
        return ProgramRuntime.availableProcessors(null);
    }

    @InPlaceOf(type = VM_MANAGEMENT_CLASS, forPrograms = true)
    public static int getLiveThreadCount(Object jvm) {
        return ProgramThreads.jvm().threads().length;
    }

    @InPlaceOf(type = VM_MANAGEMENT_CLASS, forPrograms = true)
    public static int getDaemonThreadCount(Object jvm) {
        int count = 0;
        for (var thread : ProgramThreads.jvm().threads()) {
            count += thread.isDaemon() ? 1 : 0;
        }
        return count;
    }

    @InPlaceOf(type = VM_MANAGEMENT_CLASS, forPrograms = true)
    public static int getPeakThreadCount(Object jvm) {
        return ProgramThreads.jvm().peakThreadCount();
    }

    @InPlaceOf(type = "sun.management.ThreadImpl", forPrograms = true)
    public static void resetPeakThreadCount0() {
        ProgramThreads.jvm().resetPeakThreads();
    }

    @InPlaceOf(type = VM_MANAGEMENT_CLASS, forPrograms = true)
    public static long getTotalThreadCount(Object jvm) {
        return ProgramThreads.jvm().startedThreadCount();
    }

    /// As in a JVM that has not collected yet.
    @InPlaceOf(type = "com.sun.management.internal.GcInfoBuilder", forPrograms = true)
    public static Object getLastGcInfo(Object builder) {
        return null;
    }
}

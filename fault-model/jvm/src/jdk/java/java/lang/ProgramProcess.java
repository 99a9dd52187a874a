package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.InstrumentingLoader;
import io.faultline.jdk.Launch;

import java.lang.reflect.JdkReflection;
import java.util.Map;

/// Answers a simulated program's queries about its own process, from `ProcessHandle` and the
/// runtime and memory MXBeans: pid, uptime, environment, JVM arguments and memory usage.
public final class ProgramProcess {

    private static final String MEMORY_POOL_CLASS = "sun.management.MemoryPoolImpl";
    private static final long NON_HEAP_BYTES = 64L << 20;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private ProgramProcess() {}

    /// The launch settings of the calling process; null outside programs, and in an adapter.
    public static Launch launch() {
        var jvm = ProgramThreads.jvm();
        return jvm != null && jvm.loader() instanceof InstrumentingLoader loader
                ? loader.launch()
                : null;
    }

    /// The seconds by which the calling process's start date is after the default one.
    public static long startDateOffsetSeconds() {
        var launch = launch();
        return launch == null ? 0 : launch.startDateOffsetSeconds();
    }

    @InPlaceOf(value = ProcessHandleImpl.class, forPrograms = true)
    public static ProcessHandleImpl current() {
        return new ProcessHandleImpl(ProgramThreads.jvm().pid(), 0);
    }

    /// The initial environment of a `ProcessBuilder`: a copy of the program's, not the real JVM's.
    @InPlaceOf(value = ProcessEnvironment.class, forPrograms = true)
    public static Map<String, String> environment() {
        var copy = ProcessEnvironment.emptyEnvironment(0);
        copy.putAll(System.getenv());
        return copy;
    }

    // A program sees only its own process.

    /// @return 0 (start time unknown) for the program's own pid; -1 for any other
    @InPlaceOf(value = ProcessHandleImpl.class, forPrograms = true)
    public static long isAlive0(long pid) {
        return pid == ProgramThreads.jvm().pid() ? 0 : -1;
    }

    @InPlaceOf(value = ProcessHandleImpl.class, forPrograms = true)
    public static long parent0(long pid, long start) {
        return -1;
    }

    @InPlaceOf(value = ProcessHandleImpl.class, forPrograms = true)
    public static int getProcessPids0(long parent, long[] pids, long[] parents, long[] starts) {
        return 0;
    }

    @InPlaceOf(value = ProcessHandleImpl.Info.class, forPrograms = true)
    public static void info0(ProcessHandleImpl.Info info, long pid) {}

    /// The pid also appears in the name that the runtime MXBean reports.
    @InPlaceOf(type = "sun.management.VMManagementImpl", forPrograms = true)
    public static int getProcessId(Object management) {
        return (int) ProgramThreads.jvm().pid();
    }

    @InPlaceOf(type = "sun.management.VMManagementImpl", forPrograms = true)
    public static long getUptime0(Object management) {
        return ProgramThreads.jvm().uptimeNanos() / NANOS_PER_MILLI;
    }

    @InPlaceOf(type = "sun.management.VMManagement", forPrograms = true)
    public static long getStartupTime(Object management) {
        var jvm = ProgramThreads.jvm();
        return (jvm.epochNanos() - jvm.uptimeNanos()) / NANOS_PER_MILLI;
    }

    /// Returns the program's JVM arguments. The real ones have machine-specific paths and sizes.
    @InPlaceOf(type = "sun.management.VMManagementImpl", forPrograms = true)
    public static String[] getVmArguments0(Object management) {
        var launch = launch();
        return launch == null ? new String[0] : launch.jvmArguments().toArray(new String[0]);
    }

    /// The old generation holds the whole heap, and the metaspace all other memory, so that the
    /// pools add up to the totals.
    @InPlaceOf(type = MEMORY_POOL_CLASS, forPrograms = true)
    @InPlaceOf(type = MEMORY_POOL_CLASS, member = "getPeakUsage0", forPrograms = true)
    public static Object getUsage0(Object pool) {
        var name = (String) JdkReflection.callOn(pool, "getName");
        if (name.endsWith("Old Gen") || "Tenured Gen".equals(name)) {
            return getMemoryUsage0(null, true);
        }
        return "Metaspace".equals(name) ? getMemoryUsage0(null, false) : memoryUsage(0, 0, -1);
    }

    @InPlaceOf(type = MEMORY_POOL_CLASS, forPrograms = true)
    public static Object getCollectionUsage0(Object pool) {
        boolean isCollected =
                (Boolean) JdkReflection.callOn(pool, "isCollectionUsageThresholdSupported");
        return isCollected ? getUsage0(pool) : null;
    }

    /// The heap is as [ProgramRuntime] reports it.
    @InPlaceOf(type = "sun.management.MemoryImpl", forPrograms = true)
    public static Object getMemoryUsage0(Object memory, boolean isHeap) {
        long total = ProgramRuntime.totalMemory(null);
        return isHeap
                ? memoryUsage(
                        total - ProgramRuntime.freeMemory(null),
                        total,
                        ProgramRuntime.maxMemory(null))
                : memoryUsage(NON_HEAP_BYTES, NON_HEAP_BYTES, -1);
    }

    private static Object memoryUsage(long used, long committed, long max) {
        return JdkReflection.newInstance(
                JdkReflection.type("java.lang.management.MemoryUsage"), 0L, used, committed, max);
    }
}

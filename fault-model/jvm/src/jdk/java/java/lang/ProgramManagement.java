package java.lang;

import io.faultline.jdk.AddedTo;
import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.Monitors;

import java.lang.reflect.Array;
import java.lang.reflect.JdkReflection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockOwners;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/// Implements thread listing, thread dumps and deadlock detection (`ThreadMXBean`) for a simulated
/// process. A process sees only its own threads, and of those only the ones that it created as
/// platform threads.
public final class ProgramManagement {

    private static final String THREAD_BEAN_CLASS = "sun.management.ThreadImpl";

    private static final String JFR_MODULE = "jdk.management.jfr";

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private ProgramManagement() {}

    /// Clears the Flight Recorder MXBean, which the JDK shares among the MBean servers of all
    /// programs and which retains the last of those servers.
    public static void clearFlightRecorderBean() {
        var module = ModuleLayer.boot().findModule(JFR_MODULE).orElse(null);
        var type =
                module == null
                        ? null
                        : Class.forName(
                                module, JFR_MODULE + ".internal.FlightRecorderMXBeanProvider");
        if (type == null || UNSAFE.shouldBeInitialized(type)) {
            return;
        }
        for (var field : type.getDeclaredFields0(false)) {
            if (field.getName().equals("flightRecorderMXBean")) {
                UNSAFE.putReference(
                        UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field), null);
            }
        }
    }

    @InPlaceOf(value = Thread.class, forPrograms = true)
    @InPlaceOf(type = THREAD_BEAN_CLASS, forPrograms = true)
    public static Thread[] getThreads() {
        return ProgramThreads.jvm().threads();
    }

    @InPlaceOf(value = Thread.class, forPrograms = true)
    public static StackTraceElement[][] dumpThreads(Thread[] threads) {
        return Arrays.stream(threads)
                .map(Thread::getStackTrace)
                .toArray(StackTraceElement[][]::new);
    }

    @InPlaceOf(type = THREAD_BEAN_CLASS, forPrograms = true)
    public static void getThreadInfo1(long[] ids, int depth, Object infos) {
        for (int i = 0; i < ids.length; i++) {
            for (var thread : getThreads()) {
                if (ProgramThreads.threadId(thread) == ids[i]) {
                    Array.set(infos, i, threadInfo(thread, depth));
                }
            }
        }
    }

    private static Object threadInfo(Thread thread, int depth) {
        var trace = thread.getStackTrace();
        return JdkReflection.newInstance(
                JdkReflection.type("java.lang.management.ThreadInfo"),
                thread,
                jvmtiState(thread.getState()),
                null,
                null,
                0L,
                0L,
                0L,
                0L,
                depth < 0 ? trace : Arrays.copyOf(trace, Math.min(depth, trace.length)));
    }

    /// Lists no `jcmd` commands: they describe the real JVM, and are slow to enumerate.
    @InPlaceOf(type = "com.sun.management.internal.DiagnosticCommandImpl", forPrograms = true)
    public static String[] getDiagnosticCommands(Object commands) {
        return new String[0];
    }

    /// Converts a thread state to its JVMTI code.
    private static int jvmtiState(Thread.State state) {
        return switch (state) {
            case NEW -> 0;
            case TERMINATED -> 0x2;
            case RUNNABLE -> 0x4;
            case WAITING -> 0x10;
            case TIMED_WAITING -> 0x20;
            case BLOCKED -> 0x400;
        };
    }

    @InPlaceOf(type = THREAD_BEAN_CLASS, forPrograms = true)
    public static Object dumpThreads0(long[] ids, boolean monitors, boolean locks, int depth) {
        var all = ids;
        if (all == null) {
            all = Arrays.stream(getThreads()).mapToLong(ProgramThreads::threadId).toArray();
        }
        var infos =
                Array.newInstance(
                        JdkReflection.type("java.lang.management.ThreadInfo"), all.length);
        getThreadInfo1(all, depth, infos);
        return infos;
    }

    /// To a program, a platform thread that waits in a system call is `RUNNABLE`.
    @AddedTo(Thread.class)
    public static Thread.State getState(Thread thread) {
        var state = thread.threadState();
        boolean waits = state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
        if (waits && ProgramThreads.isHere() && !ProgramThreads.looksVirtual(thread)) {
            var blocker = LockSupport.getBlocker(thread);
            if (blocker != null && blocker.getClass().getPackageName().equals("sun.nio.ch")) {
                return Thread.State.RUNNABLE;
            }
        }
        return state;
    }

    /// Finds the threads that wait for each other's monitors or locks.
    @InPlaceOf(type = THREAD_BEAN_CLASS, forPrograms = true)
    public static Thread[] findDeadlockedThreads0() {
        return findDeadlockedThreads(thread ->
                isBlockedOnMonitor(thread) || LockOwners.ownerOfAwaitedLock(thread) != null);
    }

    /// Finds the threads that wait for each other's monitors.
    @InPlaceOf(type = THREAD_BEAN_CLASS, forPrograms = true)
    public static Thread[] findMonitorDeadlockedThreads0() {
        return findDeadlockedThreads(ProgramManagement::isBlockedOnMonitor);
    }

    private static boolean isBlockedOnMonitor(Thread thread) {
        return thread.threadState() == Thread.State.BLOCKED;
    }

    @SuppressWarnings("PMD.ReturnEmptyCollectionRatherThanNull") // as the JVM does
    private static Thread[] findDeadlockedThreads(Predicate<Thread> waits) {
        var waiting = Arrays.stream(getThreads()).filter(waits).toList();
        int[] owners = lockOwnerIndexes(waiting);
        var found = new ArrayList<Thread>();
        for (int start = 0; start < owners.length; start++) {
            int at = owners[start];
            for (int i = 0; i < owners.length && at >= 0 && at != start; i++) {
                at = owners[at];
            }
            if (at == start) {
                found.add(waiting.get(start));
            }
        }
        return found.isEmpty() ? null : found.toArray(Thread[]::new);
    }

    /// For each waiting thread, the index of the one that holds its monitor or lock, or -1.
    private static int[] lockOwnerIndexes(List<Thread> waiting) {
        var monitors =
                waiting.stream().anyMatch(ProgramManagement::isBlockedOnMonitor)
                        ? ProgramThreads.outside(() -> waiting.stream().map(Monitors::of).toList())
                        : List.<Monitors>of();
        int[] owners = new int[waiting.size()];
        Arrays.fill(owners, -1);
        for (int i = 0; i < owners.length; i++) {
            for (int other = 0; other < owners.length; other++) {
                if (isBlockedOnMonitor(waiting.get(i))
                        ? monitors.get(other).owns(monitors.get(i).awaitedMonitor())
                        : LockOwners.ownerOfAwaitedLock(waiting.get(i)) == waiting.get(other)) {
                    owners[i] = other;
                }
            }
        }
        return owners;
    }
}

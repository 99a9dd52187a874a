package java.lang;

import io.faultline.jdk.MonitorOwners;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.vm.Monitors;

import java.util.concurrent.locks.LockSupport;

/// Waits in real time when a program's thread blocks on a monitor that a thread outside the
/// simulation holds, such as the JVM's cleaner.
///
/// No seed determines such contention, so it must take no virtual time and cause no event. Nor
/// would any event wake the blocked thread, since no step of the program releases the monitor.
final class ExternalContention {

    private static final long POLL_INTERVAL_NANOS = 100_000;

    /// Bounds the wait to about a second, since the owner may itself be waiting for the program.
    /// Counting polls leaves out the pauses of the garbage collector.
    private static final int MAX_POLLS = 7_000;

    private ExternalContention() {}

    /// Waits until the JVM lets a thread retry, unless a program holds the monitor. No program may
    /// have run since the thread blocked.
    ///
    /// @return whether the thread is on the JVM's list of threads to unblock
    static boolean awaitRelease(VirtualThread thread, SimulatedJvm jvm) {
        if (!thread.onWaitingList && isBlockedByExternalThread(Monitors.of(thread), jvm)) {
            for (int i = 0; i < MAX_POLLS && !thread.onWaitingList; i++) {
                LockSupport.parkNanos(POLL_INTERVAL_NANOS);
            }
        }
        return thread.onWaitingList;
    }

    private static boolean isBlockedByExternalThread(Monitors blocked, SimulatedJvm jvm) {
        var monitor = blocked.awaitedMonitor();
        // Programs reach the monitors of other threads only through the JDK's code.
        if (monitor == null || !blocked.isTopFrameInNamedModule()) {
            return false;
        }
        long owner = MonitorOwners.owner(monitor);
        if (owner != MonitorOwners.ANONYMOUS_OWNER) {
            return !SimulatedJvm.isProgramThreadId(owner);
        }
        for (var other : jvm.waitGraph().threads()) {
            if (Monitors.of(other).owns(monitor)) {
                return false;
            }
        }
        return true;
    }
}

package java.lang;

import io.faultline.jdk.SimulatedJvm;

import java.util.ArrayList;
import java.util.List;

/// The threads of one program that wait for a monitor, and their deterministic wake-up.
///
/// The JVM puts a virtual thread that may retry on a list, which the JDK's unblocker thread drains
/// at arbitrary times. That thread is never started; the list is drained here after each step of a
/// program. Taking an empty list blocks, so this class first checks whether one of the waiting
/// threads is on it.
public final class MonitorWaiters {

    private final List<VirtualThread> threads = new ArrayList<>();

    /// The threads taken from the JVM's list during this step, in its order: newest first.
    private final List<VirtualThread> unblockedThreads = new ArrayList<>();

    /// The thread whose step was cut short by [ExternalContention]; null if there is none.
    private VirtualThread externallyBlockedThread;

    /// Whether a thread that has just unmounted only had to wait for a thread outside the
    /// simulation. If so, that wait is over, and [#unblockWaiters] continues its step.
    boolean continuesAfterExternalWait(VirtualThread thread, SimulatedJvm jvm) {
        if (thread.state != VirtualThread.BLOCKING || jvm.hasTerminated()) {
            return false;
        }
        thread.state = VirtualThread.BLOCKED; // Only then does the JVM report the monitor.
        if (!ExternalContention.awaitRelease(thread, jvm)) {
            thread.state = VirtualThread.BLOCKING;
            return false;
        }
        while (thread.onWaitingList) { // The JVM sets the flag before it adds the thread.
            drainUnblockedThreads();
        }
        unblockedThreads.removeIf(other -> other == thread);
        externallyBlockedThread = thread;
        return true;
    }

    void onPaused(VirtualThread thread) {
        if (isWaitingForMonitor(thread)) {
            threads.add(thread);
        }
    }

    private static boolean isWaitingForMonitor(VirtualThread thread) {
        int state = thread.state;
        return state == VirtualThread.BLOCKED
                || state == VirtualThread.WAIT
                || state == VirtualThread.TIMED_WAIT;
    }

    /// Whether [#unblockWaiters] will make a thread runnable.
    public boolean hasUnblockableThread() {
        for (var thread : threads) {
            if (thread.onWaitingList) {
                return true;
            }
        }
        return !unblockedThreads.isEmpty();
    }

    /// Completes the current step, and unblocks the threads whose monitors it has released.
    public void unblockWaiters() {
        while (externallyBlockedThread != null) {
            var thread = externallyBlockedThread;
            externallyBlockedThread = null;
            thread.state = VirtualThread.UNBLOCKED;
            thread.runContinuation.run();
        }
        boolean isAnyListed = false;
        for (int i = threads.size(); --i >= 0; ) {
            var thread = threads.get(i);
            isAnyListed |= thread.onWaitingList;
            if (!isWaitingForMonitor(thread)) {
                threads.set(i, threads.getLast());
                threads.removeLast();
            }
        }
        if (isAnyListed) {
            drainUnblockedThreads();
        }
        while (!unblockedThreads.isEmpty()) {
            unblockedThreads.removeFirst().unblock();
        }
    }

    private void drainUnblockedThreads() {
        int position = 0;
        for (var thread = VirtualThread.takeVirtualThreadListToUnblock(); thread != null; ) {
            var next = thread.next;
            thread.next = null;
            thread.onWaitingList = false;
            unblockedThreads.add(position++, thread);
            thread = next;
        }
    }
}

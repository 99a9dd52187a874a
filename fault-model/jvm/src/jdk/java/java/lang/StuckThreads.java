package java.lang;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockOwners;
import java.util.stream.Stream;

/// Finds the threads of a simulated program that make no progress: those that stay blocked on a
/// lock, and those that spin without ever blocking. It compares each thread's count of pauses
/// between two calls of [#find].
public final class StuckThreads {

    private static final String BUSY_DESCRIPTION = "works on and on without waiting for anything";

    /// The pause count of each thread at the last check, by thread id.
    private Map<Long, Integer> previousPauseCounts = Map.of();

    /// Returns the threads that have not moved since the last call.
    ///
    /// @return a human-readable description, by thread name
    public SortedMap<String, String> find(Thread... threads) {
        var now = new HashMap<Long, Integer>();
        var found = new TreeMap<String, String>();
        for (var thread : threads) {
            int pauses = ((VirtualThread) thread).faultlinePauses;
            now.put(thread.threadId(), pauses);
            if (previousPauseCounts.getOrDefault(thread.threadId(), -1) == pauses) {
                var what = describeStall(thread);
                if (what != null) {
                    found.put(thread.getName(), what + ", at " + topApplicationFrame(thread));
                }
            }
        }
        previousPauseCounts = now;
        return found;
    }

    /// Describes how a thread is stuck; null if its state is normal for an idle thread.
    private static String describeStall(Thread thread) {
        return switch (thread.getState()) {
            case RUNNABLE -> BUSY_DESCRIPTION;
            case BLOCKED -> "waits for a monitor that another thread has";
            case WAITING ->
                    LockOwners.ownerOfAwaitedLock(thread) instanceof Thread owner
                                    && !isAccepting(thread)
                            ? "waits for a lock that thread '"
                                    + owner.getName()
                                    + (owner.isAlive() ? "' has" : "' had when it ended")
                            : null;
            default -> null;
        };
    }

    /// The threads that accept on one socket take turns under its lock, so all of them are idle.
    private static boolean isAccepting(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .takeWhile(it -> !isApplicationFrame(it))
                .anyMatch(it ->
                        it.getClassName().startsWith("sun.nio.ch.")
                                && "accept".equals(it.getMethodName()));
    }

    /// Whether a frame is application code. JMX calls its beans through a JDK class in an unnamed
    /// module, which does not count.
    public static boolean isApplicationFrame(StackTraceElement frame) {
        return frame.getModuleName() == null && !frame.getClassName().startsWith("sun.reflect.");
    }

    /// Returns the innermost frame of application code on a thread's stack.
    public static String topApplicationFrame(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .filter(StuckThreads::isApplicationFrame)
                .findFirst()
                .map(StackTraceElement::toString)
                .orElse("no line of its own");
    }
}

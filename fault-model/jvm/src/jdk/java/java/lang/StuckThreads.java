package java.lang;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockOwners;
import java.util.stream.Stream;

/// Finds the threads of a program that do not get on: those that wait for a lock, and those that
/// work and never wait.
public final class StuckThreads {

    static final String BUSY = "works on and on without waiting for anything";

    /// How often each has paused, by the number of the thread.
    private Map<Long, Integer> before = Map.of();

    /// Those that do what they did when this was last asked.
    ///
    /// @return what that is, for people, by the names of the threads
    public SortedMap<String, String> find(Thread... threads) {
        var now = new HashMap<Long, Integer>();
        var found = new TreeMap<String, String>();
        for (var thread : threads) {
            int pauses = ((VirtualThread) thread).faultlinePauses;
            now.put(thread.threadId(), pauses);
            if (before.getOrDefault(thread.threadId(), -1) == pauses) {
                var what = what(thread);
                if (what != null) {
                    found.put(thread.getName(), what + ", at " + line(thread));
                }
            }
        }
        before = now;
        return found;
    }

    /// What it does; null if it may well do that for long.
    private static String what(Thread thread) {
        return switch (thread.getState()) {
            case RUNNABLE -> BUSY;
            case BLOCKED -> "waits for a monitor that another thread has";
            case WAITING ->
                    LockOwners.of(thread) instanceof Thread owner
                            ? "waits for a lock that thread '"
                                    + owner.getName()
                                    + (owner.isAlive() ? "' has" : "' had when it ended")
                            : null;
            default -> null;
        };
    }

    /// JMX calls its beans through a class of the JDK that it defines in an unnamed module.
    public static boolean isOfProgram(StackTraceElement frame) {
        return frame.getModuleName() == null && !frame.getClassName().startsWith("sun.reflect.");
    }

    /// Where the code of the program stands.
    public static String line(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .filter(StuckThreads::isOfProgram)
                .findFirst()
                .map(StackTraceElement::toString)
                .orElse("no line of its own");
    }
}

package java.lang;

import io.faultline.jdk.InPlaceOf;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reports a simulated program's uncaught exceptions and failed assertions to the simulator, with
/// stack traces trimmed to be deterministic.
public final class ProgramFailures {

    private static final int MAX_FRAMES = 64;
    private static final int MAX_CAUSES = 8;
    private static final int MAX_MESSAGE_LENGTH = 2_000;

    /// A frame that a stack overflow has this often is part of the recursion.
    private static final int RECURSION_THRESHOLD = 8;

    /// The last exception reported by each thread, since handlers pass one on to other handlers.
    private final Map<Long, Throwable> lastReportedByThread = new HashMap<>();

    /// Called when a thread dies, and by pools and libraries whose threads outlive a failed task.
    @InPlaceOf(Thread.UncaughtExceptionHandler.class)
    public static void uncaughtException(
            Thread.UncaughtExceptionHandler handler, Thread thread, Throwable thrown) {
        if (thread != null && thrown != null) {
            report(thread, thrown);
        }
        handler.uncaughtException(thread, thrown);
    }

    /// Called by an `assert` statement before it throws, so the failure counts even if a future or
    /// a framework swallows the error.
    public static void assertionFailed(AssertionError error) {
        report(Thread.currentThread(), error);
    }

    private static void report(Thread thread, Throwable thrown) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null
                || jvm.failures().lastReportedByThread.put(Thread.currentThread().tid, thrown)
                        == thrown) {
            return;
        }
        jvm.limitations().onUncaughtException(thrown);
        var name = thread.getName().isEmpty() ? "#" + (int) thread.tid : thread.getName();
        var exception = describe(thrown);
        var stack = formatStackTrace(thrown);
        ProgramThreads.outside(() -> {
            jvm.platform()
                    .onThreadFailure(name, exception, stack, thrown instanceof AssertionError);
            return null;
        });
    }

    void forgetThread(Thread terminated) {
        lastReportedByThread.remove(terminated.tid);
    }

    private static String describe(Throwable thrown) {
        try {
            var text = thrown.toString();
            return text.length() > MAX_MESSAGE_LENGTH
                    ? text.substring(0, MAX_MESSAGE_LENGTH) + " …"
                    : text;
        } catch (RuntimeException e) {
            return thrown.getClass().getName();
        }
    }

    private static String formatStackTrace(Throwable thrown) {
        var lines = new ArrayList<>(frameLines(thrown));
        var cause = thrown.getCause();
        for (int i = 0; i < MAX_CAUSES && cause != null; i++, cause = cause.getCause()) {
            lines.add("Caused by: " + describe(cause));
            lines.addAll(frameLines(cause));
        }
        return String.join("\n", lines);
    }

    /// Where a stack overflows depends on the JIT compiler, so only the recursion is reported.
    private static List<String> frameLines(Throwable thrown) {
        if (!(thrown instanceof StackOverflowError)) {
            return frameLines(thrown.getStackTrace());
        }
        var counts = new TreeMap<String, Integer>();
        for (var frame : thrown.getStackTrace()) {
            counts.merge("\tat " + frame, 1, Integer::sum);
        }
        counts.values().removeIf(count -> count < RECURSION_THRESHOLD);
        return counts.keySet().stream().limit(MAX_FRAMES).toList();
    }

    /// The lines of a stack trace, without the frames with which the simulation runs a thread.
    static List<String> frameLines(StackTraceElement... stack) {
        int end = stack.length;
        while (end > 0 && isSimulatorFrame(stack[end - 1])) {
            end--;
        }
        return Arrays.stream(stack, 0, end == 0 ? stack.length : end)
                .filter(frame -> !frame.getClassName().startsWith("java.lang.VirtualThread"))
                .filter(frame -> !frame.getClassName().startsWith("java.lang.Program"))
                .limit(MAX_FRAMES)
                .map(frame -> "\tat " + frame)
                .toList();
    }

    private static boolean isSimulatorFrame(StackTraceElement frame) {
        return frame.getModuleName() != null
                || frame.getClassName().startsWith("io.faultline.model.runtime.JavaProcess")
                || frame.getClassName().equals("io.faultline.model.runtime.MainMethod");
    }
}

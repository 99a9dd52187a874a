package io.faultline.model.runtime.crash;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// Reads Python's tracebacks. Programs print caught exceptions in the same form, so one counts as
/// uncaught only if it has unwound the whole stack of a thread, and no logger has printed it.
///
/// An `AssertionError` counts wherever its traceback is printed.
final class PythonTracebackReader implements CrashReader {

    private static final String HEADER = "Traceback (most recent call last):";
    private static final Pattern FRAME = Pattern.compile(" {2}File \"(.*)\", line (\\d+), in (.*)");
    private static final Pattern THREAD = Pattern.compile("(?:Exception in thread|Process) (.+):");

    /// The margin of the lines of an exception group.
    private static final Pattern MARGIN = Pattern.compile("^ +[+|] (Exception Group )?");

    /// The outermost functions of `threading` and `multiprocessing`.
    private static final Set<String> THREAD_ROOTS = Set.of("_bootstrap_inner", "_bootstrap");

    private static final Set<String> MAIN_ROOTS = Set.of("<module>", "_run_module_as_main");

    /// The nanoseconds within which the interpreter exits after it has printed an exception.
    private static final long MAX_SHUTDOWN_NANOS = 1_000_000_000;

    private final Consumer<CrashReport> onReport;
    private final LongSupplier clock;
    private final Parser out = new Parser(false);
    private final Parser err = new Parser(true);

    /// An exception of the main thread that was uncaught if the process now fails.
    private Optional<CrashReport> suspected = Optional.empty();

    private long suspectedAt;

    PythonTracebackReader(Consumer<CrashReport> onReport, LongSupplier clock) {
        this.onReport = onReport;
        this.clock = clock;
    }

    @Override
    public void read(String text, boolean isError) {
        (isError ? err : out).lines.add(text);
    }

    @Override
    public void onProcessFailed(int code) {
        suspected
                .filter(_ -> code == 1 && clock.getAsLong() - suspectedAt <= MAX_SHUTDOWN_NANOS)
                .ifPresent(onReport);
    }

    /// Follows the lines of one output stream.
    private final class Parser {

        private final WrittenLines lines = new WrittenLines(this::readLine);
        private final boolean isError;
        private final Deque<String> frames = new ArrayDeque<>();
        private String thread = "";
        private String root = "";
        private boolean isInTraceback;

        /// A logger writes its message and the traceback at once.
        private boolean isLogged;

        Parser(boolean isError) {
            this.isError = isError;
        }

        private void readLine(WrittenLines.Line written) {
            var line =
                    written.text().startsWith(" ")
                            ? MARGIN.matcher(written.text()).replaceFirst("")
                            : written.text();
            if (line.endsWith(HEADER)) {
                isInTraceback = true;
                isLogged = !isError || !written.beginsWrite() || !HEADER.equals(line);
                frames.clear();
                root = "";
            } else if (!isInTraceback) {
                var name = THREAD.matcher(line);
                thread = name.matches() ? name.group(1) : thread;
            } else if (line.startsWith(" ")) {
                readFrame(line);
            } else if (!line.isEmpty()) {
                isInTraceback = false;
                readException(line, written.isFragmented());
            }
        }

        private void readFrame(String line) {
            var frame = FRAME.matcher(line);
            if (frame.matches()) {
                root = root.isEmpty() ? frame.group(3) : root;
                frames.addFirst(
                        "%s (%s:%s)".formatted(frame.group(3), frame.group(1), frame.group(2)));
                if (frames.size() > MAX_FRAMES) {
                    frames.removeLast();
                }
            }
        }

        /// @param isFragmented only the interpreter itself, up to Python 3.12, writes the type and
        ///   the message of an exception separately
        private void readException(String line, boolean isFragmented) {
            boolean isOfThread = isError && THREAD_ROOTS.contains(root) && !thread.isEmpty();
            boolean isOfMain = !isLogged && MAIN_ROOTS.contains(root);
            boolean isAssertion = "AssertionError".equals(line.split(":", 2)[0]);
            var report =
                    new CrashReport(
                            isOfThread ? thread : CrashReport.MAIN_THREAD,
                            line,
                            List.copyOf(frames),
                            isAssertion);
            if (isAssertion || isOfThread || isOfMain && isFragmented) {
                onReport.accept(report);
                thread = isOfThread ? "" : thread;
            } else if (isOfMain) {
                suspected = Optional.of(report);
                suspectedAt = clock.getAsLong();
            }
        }
    }
}

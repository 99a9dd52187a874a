package io.faultline.model.runtime.crash;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ProgramObserved.FatalSignal;
import io.faultline.supervisor.ProcessObserver;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Records the uncaught exceptions, failed assertions and fatal signal of one native process in the
/// trace.
public final class CrashObserver implements ProcessObserver {

    /// The signals that report an error of the process itself, by their numbers in `signal(7)`.
    private static final Map<Integer, String> FATAL =
            Map.of(
                    4, "SIGILL", 5, "SIGTRAP", 6, "SIGABRT", 7, "SIGBUS", 8, "SIGFPE", 11,
                    "SIGSEGV", 31, "SIGSYS");

    private static final int SIGNALLED = 128;

    /// The message of `assert(3)` in glibc and musl, which then abort the process.
    private static final Pattern C_ASSERTION =
            Pattern.compile("(?m)Assertion `.*' failed\\.$|^Assertion failed: .*");

    private final String executable;
    private final LanguageRuntime runtime;
    private final Consumer<Executables> used;
    private final CrashReader reader;
    private byte[] lastError = {};
    private boolean hasOpenedSocket;

    /// @param file the real path of the executable
    /// @param used receives what the process adds to the executables of its host
    public CrashObserver(Path file, Consumer<Executables> used) {
        this(file.getFileName().toString(), LanguageRuntime.of(file), used);
        if (runtime != LanguageRuntime.OTHER) {
            used.accept(new Executables(Set.of(runtime), Set.of()));
        }
    }

    private CrashObserver(String executable, LanguageRuntime runtime, Consumer<Executables> used) {
        this.executable = executable;
        this.runtime = runtime;
        this.used = used;
        reader = runtime.reader(report -> Kronos.observe(report.observation()));
    }

    @Override
    public ProcessObserver forked() {
        return new CrashObserver(executable, runtime, used);
    }

    @Override
    public void wrote(byte[] text, boolean isError) {
        if (runtime != LanguageRuntime.OTHER) {
            reader.read(new String(text, StandardCharsets.UTF_8), isError);
        }
        if (isError) {
            lastError = text;
        }
    }

    @Override
    public void openedSocket() {
        if (runtime == LanguageRuntime.OTHER && !hasOpenedSocket) {
            hasOpenedSocket = true;
            used.accept(new Executables(Set.of(), Set.of(executable)));
        }
    }

    @Override
    public void exited(int code) {
        if (code != 0) {
            reader.failed(code);
        }
    }

    @Override
    public void killed(int signal) {
        if (!FATAL.containsKey(signal)) {
            return;
        }
        reader.failed(SIGNALLED + signal);
        new String(lastError, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> C_ASSERTION.matcher(line).find())
                .findFirst()
                .map(line -> new CrashReport(CrashReport.MAIN_THREAD, line, List.of(), true))
                .ifPresent(report -> Kronos.observe(report.observation()));
        Kronos.observe(new FatalSignal(executable, FATAL.get(signal)));
    }
}

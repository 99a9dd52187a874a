package io.faultline.model.runtime;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ProgramObserved.Printed;

import java.util.function.Predicate;

/// Splits a simulated program's standard output and standard error into lines, and records each
/// line in the trace.
public final class OutputObserver {

    private final LineBuffer out;
    private final LineBuffer err = new LineBuffer(line -> Kronos.observe(new Printed(line, true)));

    public OutputObserver() {
        this(_ -> false);
    }

    /// @param diversion returns true for lines of standard output that it consumes, which are then
    ///   not recorded
    OutputObserver(Predicate<String> diversion) {
        out =
                new LineBuffer(line -> {
                    if (!diversion.test(line)) {
                        Kronos.observe(new Printed(line, false));
                    }
                });
    }

    /// Adds a chunk of output.
    public void add(byte[] text, boolean isError) {
        (isError ? err : out).add(text);
    }

    /// Records any unfinished lines, at the end of the process.
    public void end() {
        out.flush();
        err.flush();
    }
}

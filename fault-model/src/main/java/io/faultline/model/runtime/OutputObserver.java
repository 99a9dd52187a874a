package io.faultline.model.runtime;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ProgramObserved.Printed;

/// Splits a simulated program's standard output and standard error into lines, and records each
/// line in the trace.
public final class OutputObserver {

    private final LineBuffer out = new LineBuffer(line -> Kronos.observe(new Printed(line, false)));
    private final LineBuffer err = new LineBuffer(line -> Kronos.observe(new Printed(line, true)));

    /// Adds a chunk of output.
    public void addOutput(byte[] text, boolean isError) {
        (isError ? err : out).add(text);
    }

    /// Records any unfinished lines, at the end of the process.
    public void flushUnfinishedLines() {
        out.flush();
        err.flush();
    }
}

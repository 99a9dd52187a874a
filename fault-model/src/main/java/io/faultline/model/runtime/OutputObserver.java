package io.faultline.model.runtime;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ProgramObserved.Printed;

/// Observes what a program prints, line by line.
public final class OutputObserver {

    private final LineBuffer out = new LineBuffer(line -> Kronos.observe(new Printed(line, false)));
    private final LineBuffer err = new LineBuffer(line -> Kronos.observe(new Printed(line, true)));

    /// It has printed something.
    public void add(byte[] text, boolean isError) {
        (isError ? err : out).add(text);
    }

    /// It prints nothing more.
    public void end() {
        out.flush();
        err.flush();
    }
}

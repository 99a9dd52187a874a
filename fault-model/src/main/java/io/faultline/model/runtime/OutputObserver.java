package io.faultline.model.runtime;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.ProgramObserved.Printed;

import java.util.function.Predicate;

/// Observes what a program prints, line by line.
public final class OutputObserver {

    private final LineBuffer out;
    private final LineBuffer err = new LineBuffer(line -> Kronos.observe(new Printed(line, true)));

    public OutputObserver() {
        this(_ -> false);
    }

    /// @param diversion takes the lines of standard output that are no observations
    OutputObserver(Predicate<String> diversion) {
        out =
                new LineBuffer(line -> {
                    if (!diversion.test(line)) {
                        Kronos.observe(new Printed(line, false));
                    }
                });
    }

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

package io.faultline.scenario.log;

import io.faultline.report.program.LogClassifier.Part;
import io.faultline.report.text.Quantity;

import java.util.function.Consumer;

/// Folds each run of stack frames into one line: its first frame, and the number of the others.
public final class FoldedLog {

    private final Consumer<HostLine> reader;
    private HostLine firstFrame;
    private int others;

    public FoldedLog(Consumer<HostLine> reader) {
        this.reader = reader;
    }

    /// Passes a line on, or holds it back if it is a frame.
    public void add(HostLine line, Part part) {
        if (part == Part.FRAME && firstFrame != null && firstFrame.host().equals(line.host())) {
            others++;
            return;
        }
        flush();
        if (part == Part.FRAME) {
            firstFrame = line;
        } else {
            reader.accept(line);
        }
    }

    /// Passes on the frames that are held back.
    public void flush() {
        if (firstFrame != null) {
            var more = others == 0 ? "" : " (and " + Quantity.count(others, "more line") + ")";
            reader.accept(
                    new HostLine(
                            firstFrame.time(),
                            firstFrame.host(),
                            firstFrame.start(),
                            firstFrame.origin(),
                            firstFrame.text() + more));
        }
        firstFrame = null;
        others = 0;
    }
}

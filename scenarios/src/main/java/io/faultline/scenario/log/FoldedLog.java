package io.faultline.scenario.log;

import io.faultline.report.program.HostLine;
import io.faultline.report.program.LogClassifier.Part;
import io.faultline.report.text.Quantity;

import java.util.function.Consumer;

/// A filter for the merged log of a run that collapses stack traces. Consecutive stack frames from
/// one host become a single line: the first frame, followed by the number of omitted frames.
public final class FoldedLog {

    private final Consumer<HostLine> downstream;
    private HostLine firstFrame;
    private int omittedFrames;

    public FoldedLog(Consumer<HostLine> downstream) {
        this.downstream = downstream;
    }

    /// Forwards a line, or buffers the line if it is a stack frame.
    public void forwardOrBuffer(HostLine line, Part part) {
        if (part == Part.FRAME && firstFrame != null && firstFrame.host().equals(line.host())) {
            omittedFrames++;
            return;
        }
        flush();
        if (part == Part.FRAME) {
            firstFrame = line;
        } else {
            downstream.accept(line);
        }
    }

    /// Forwards the buffered stack frames as one line.
    public void flush() {
        if (firstFrame != null) {
            var more =
                    omittedFrames == 0
                            ? ""
                            : " (and " + Quantity.count(omittedFrames, "more line") + ")";
            downstream.accept(
                    new HostLine(
                            firstFrame.time(),
                            firstFrame.host(),
                            firstFrame.start(),
                            firstFrame.origin(),
                            firstFrame.text() + more));
        }
        firstFrame = null;
        omittedFrames = 0;
    }
}

package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.SocketObserved.AddressChanged;
import io.faultline.model.observation.SocketObserved.AliasMoved;
import io.faultline.model.observation.SocketObserved.ConnectionDisrupted;
import io.faultline.model.observation.SocketObserved.ConnectionFailed;
import io.faultline.report.text.LogLevel;
import io.faultline.report.timeline.HostReader;

/// One line in the merged log of all simulated hosts: either program output, or an event such as a
/// crash or the start of a fault.
///
/// @param entryIndex its index in the trace
/// @param host empty for a fault
/// @param text the full text, not yet sanitized for display
record LogLine(
        int entryIndex, SimTime time, String host, LogLevel level, Source source, String text) {

    enum Source {
        OUTPUT,
        /// Output that belongs to the line before it, such as a stack frame.
        CONTINUATION,
        EVENT
    }

    /// Whether it begins the report of a warning or an error.
    boolean beginsWarningOrError() {
        return level.isWarningOrError() && source != Source.CONTINUATION;
    }

    /// Its printable form, shortened around a position if it is long.
    Evidence.Line excerptAround(int position) {
        return new Evidence.Line(entryIndex, time, host, Excerpts.excerptAround(text, position));
    }

    /// The excerpt without the logger's prefix.
    Evidence.Line messageExcerptAround(int position) {
        var excerpt = excerptAround(position);
        return excerpt.withText(LogMessage.stripPrefix(excerpt.text()));
    }

    /// The host on which something was observed; empty for a fault.
    static String host(Trace.Entry entry) {
        return switch (entry.what()) {
            case AddressChanged(var node, _) -> node.name();
            case AliasMoved(_, var node) -> node.name();
            case ConnectionDisrupted hit -> hit.node().name();
            case ConnectionFailed failed -> failed.node().name();
            case FileCallStalled stalled -> stalled.node().name();
            case FaultInjected _, FaultHealed _ -> "";
            default -> HostReader.hostOf(entry);
        };
    }
}

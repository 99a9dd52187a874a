package io.faultline.report.invariant.history;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.ProgramObserved.Printed;
import io.faultline.report.TraceBuilder;

/// Builds traces from steps separated by `;`. A step is a printed line, a whole call as in `read x
/// > 3`, or `crash`. It belongs to the program `c`, unless it starts with another, as in `@d
/// > crash`.
final class Transcript {

    private Transcript() {}

    static Trace parseTrace(String steps) {
        var trace = new TraceBuilder();
        int millis = 0;
        for (var text : steps.split(";\\s+")) {
            millis++;
            var program = text.startsWith("@") ? text.substring(1, text.indexOf(' ')) : "c";
            var step = text.startsWith("@") ? text.substring(text.indexOf(' ') + 1) : text;
            var parts = step.split(" >", 2);
            if (step.equals("crash")) {
                trace.by("faults", millis, new NodeCrashed(new NodeId(program)));
            } else if (parts.length == 1) {
                trace.by(program, millis, new Printed(step, false));
            } else {
                var call = "call " + (100 + millis);
                trace.by(
                        program,
                        millis,
                        new Printed(call + ": " + parts[0], false),
                        new Printed(call + " returned" + parts[1], false));
            }
        }
        return trace.build();
    }

    static ClientHistory parseHistory(String steps) {
        return ClientHistory.of(parseTrace(steps));
    }

    /// The verdict, a colon and the sentence.
    static String formatVerdict(HistoryCheckResult outcome) {
        if (!outcome.anomalies().isEmpty()) {
            return "violated: " + outcome.anomalies().getFirst().sentence();
        }
        return (outcome.isConclusive() ? "held: " : "inconclusive: ")
                + outcome.summaryIfNoAnomalies();
    }
}

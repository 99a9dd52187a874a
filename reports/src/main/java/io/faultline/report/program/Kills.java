package io.faultline.report.program;

import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Kill;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.report.timeline.InjectionId;

import java.util.Optional;

/// Distinguishes a killed process from a power failure when reports describe a crash. The trace
/// records both as `node-crashed`, so this looks up the fault that caused the event.
public final class Kills {

    private Kills() {}

    /// The sentence for an entry that a `kill` fault caused; empty for any other.
    public static Optional<String> describeKill(Trace.Entry entry, Trace trace) {
        if (!(entry.what() instanceof NodeCrashed(var node))) {
            return Optional.empty();
        }
        return InjectionId.rootCauseOf(entry, trace)
                .filter(strike ->
                        trace.all(FaultInjected.class)
                                .anyMatch(it -> InjectionId.of(it).equals(strike) && isKill(it)))
                .map(_ -> describeKill(node));
    }

    static String describeKill(NodeId node) {
        return "the process on " + node.name() + " is killed";
    }

    static boolean isKill(FaultInjected fault) {
        return fault.kind().equals(Kind.name(Kill.class));
    }
}

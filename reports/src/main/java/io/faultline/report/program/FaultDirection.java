package io.faultline.report.program;

import io.faultline.model.observation.Observed.FaultInjected;

/// Names a network partition so that a reader sees when it cuts only one direction. The trace has
/// the direction only in the fault's description, which fingerprints keep stable.
public final class FaultDirection {

    private FaultDirection() {}

    /// The kind of a fault, as in `crash`, `one-way network-split` or `outbound isolation`.
    public static String kind(FaultInjected fault) {
        var detail = fault.detail();
        var direction =
                switch (fault.kind()) {
                    case "network-split" -> detail.contains(", oneWay=true") ? "one-way " : "";
                    case "isolation" ->
                            detail.contains(", direction=IN")
                                    ? "inbound "
                                    : detail.contains(", direction=OUT") ? "outbound " : "";
                    default -> "";
                };
        return direction + fault.kind();
    }
}

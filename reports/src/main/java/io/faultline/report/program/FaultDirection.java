package io.faultline.report.program;

import io.faultline.model.observation.Observed.FaultInjected;

/// Labels a network partition in reports as one-way, inbound or outbound. The direction is parsed
/// from the fault's description, the only place where the trace records it; run fingerprints keep
/// that text stable.
public final class FaultDirection {

    private FaultDirection() {}

    /// The kind of a fault, as in `crash`, `one-way network-split` or `outbound isolation`.
    public static String kindWithDirection(FaultInjected fault) {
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

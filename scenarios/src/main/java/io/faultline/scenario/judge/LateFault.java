package io.faultline.scenario.judge;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.scenario.Scenario;

import java.util.Optional;

/// The last fault of a run to heal, if it healed after the chaos phase. Liveness deadlines then
/// count from its healing instead of from the end of chaos.
///
/// @param faultIndex its position in the scenario
record LateFault(int faultIndex, SimTime healedAt) {

    static Optional<LateFault> in(Scenario scenario, Trace trace) {
        var chaosEnds = scenario.phases().parts().quiet();
        LateFault last = null;
        for (var entry : trace.only(FaultHealed.class)) {
            if (entry.time().isAfter(chaosEnds)) {
                last = new LateFault(((FaultHealed) entry.what()).fault(), entry.time());
            }
        }
        return Optional.ofNullable(last);
    }

    String description() {
        return "fault %s lasted until %s, after the end of chaos".formatted(faultIndex, healedAt);
    }
}

package io.faultline.scenario.explain;

import io.faultline.kernel.Observation;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.report.Narration;
import io.faultline.report.program.FaultDirection;

import java.util.Optional;

/// Formats a trace observation as a sentence for a failure explanation. The text is the same as in
/// reports, except that an injected fault also states its direction.
final class ObservationText {

    private ObservationText() {}

    /// Empty if the observation has no sentence.
    static Optional<String> of(Observation what) {
        var shown =
                what instanceof FaultInjected it
                        ? new FaultInjected(
                                it.fault(),
                                FaultDirection.kindWithDirection(it),
                                it.detail(),
                                it.targets(),
                                it.occurrence())
                        : what;
        return Narration.of(shown).map(Narration::text);
    }
}

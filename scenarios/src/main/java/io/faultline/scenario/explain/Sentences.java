package io.faultline.scenario.explain;

import io.faultline.kernel.Observation;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.report.Narration;
import io.faultline.report.program.FaultDirection;

import java.util.Optional;

/// Describes observations in explanations: as a report does, but with the direction of a fault.
final class Sentences {

    private Sentences() {}

    /// Empty if the observation has no sentence.
    static Optional<String> of(Observation what) {
        var shown =
                what instanceof FaultInjected it
                        ? new FaultInjected(
                                it.fault(),
                                FaultDirection.kind(it),
                                it.detail(),
                                it.targets(),
                                it.occurrence())
                        : what;
        return Narration.of(shown).map(Narration::text);
    }
}

package io.faultline.scenario.estimate;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.Outcome.Ending;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.entity.Kronos;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Alteration.Reroll;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.InProcessRunner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A run that is known by its seed, and by where it left earlier ones: from then on it has other
/// chances. It is made from the beginning, since a run cannot be copied.
///
/// @param rerolls where it left them, in order of time
record Branch(long seed, List<Reroll> rerolls) {

    /// One that leaves this one after a time.
    Branch leaving(SimTime after, long chances) {
        var all = new ArrayList<>(rerolls);
        all.add(new Reroll(after, chances));
        return new Branch(seed, List.copyOf(all));
    }

    /// Makes the run, up to a step of a peril.
    ///
    /// @return when it was reached, if it was
    Optional<SimTime> climb(Scenario scenario, Peril peril, int step) {
        var simulation = InProcessRunner.ready(scenario.withSeed(seed), rerolls);
        var climb = new Climb(peril, step);
        simulation.within(() -> Kronos.onObservation(climb::see));
        for (var reroll : rerolls) {
            if (climb.reached().isEmpty()) {
                check(simulation.runUntil(reroll.at()));
                simulation.reseed(reroll.seed());
            }
        }
        if (climb.reached().isEmpty()) {
            check(simulation.runUntil(scenario.phases().end()));
        }
        return climb.reached();
    }

    private static void check(Outcome outcome) {
        if (outcome.ending() == Ending.BUDGET) {
            throw new IllegalArgumentException(
                    "a run did not finish within %s; raise limits.events"
                            .formatted(Quantity.count(outcome.events(), "event")));
        }
    }
}

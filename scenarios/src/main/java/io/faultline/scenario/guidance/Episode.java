package io.faultline.scenario.guidance;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;
import io.faultline.scenario.definition.After;
import io.faultline.scenario.definition.PlannedFault;

import java.util.Optional;
import java.util.stream.Stream;

/// An episode that a search has generated.
///
/// @param number as in the `episode` of its faults
/// @param prelude provokes the recovery in which the call of the trial occurs
/// @param trial empty for the fault that is injected even if no call occurs
public record Episode(int number, Optional<Trial> prelude, Optional<Trial> trial) {
    public boolean strikesFirstStart() {
        return trial.filter(it -> it.action().isAtFirstStart()).isPresent();
    }

    /// A fault at the first start has no number, so its call identifies it.
    public boolean includes(PlannedFault fault) {
        if (!strikesFirstStart()) {
            return fault.episode().equals(Optional.of(number));
        }
        var route = trial.orElseThrow().route();
        var from = new NodeId(route.from());
        var to = new NodeId(route.to());
        return fault.includesWarmup()
                && Stream.of(
                                new CallSent(from, to, route.call(), Access.WRITE),
                                new CallAnswered(from, to, route.call(), Access.WRITE, false))
                        .anyMatch(((After) fault.schedule()).pattern()::matches);
    }
}

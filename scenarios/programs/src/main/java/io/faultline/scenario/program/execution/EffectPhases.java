package io.faultline.scenario.program.execution;

import io.faultline.kernel.Simulation;
import io.faultline.model.World;
import io.faultline.model.fault.Episodes;
import io.faultline.model.runtime.ClientPrograms;
import io.faultline.model.runtime.EffectComparison;
import io.faultline.model.runtime.effect.EffectSettings;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.ErrorResponses;
import io.faultline.scenario.client.WatchedDatabases;
import io.faultline.scenario.definition.ComparedEffects;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Runs the comparison of effects during chaos, and prolongs chaos until its episodes are done.
final class EffectPhases {

    private final Scenario planned;
    private final Simulation simulation;
    private final EffectComparison comparison;
    private Episodes episodes;

    /// If the comparison gives up, the episodes still get the planned time.
    private Duration chaosWithoutComparison = Duration.ZERO;

    private EffectPhases(Scenario planned, Simulation simulation, EffectComparison comparison) {
        this.planned = planned;
        this.simulation = simulation;
        this.comparison = comparison;
    }

    /// Empty if the scenario compares no effects.
    static Optional<WatchedDatabases> databasesOf(Scenario scenario) {
        return Optional.of(new ComparedEffects(scenario))
                .filter(ComparedEffects::isEnabled)
                .map(_ -> WatchedDatabases.in(scenario));
    }

    static Optional<EffectPhases> of(
            Scenario scenario, Simulation simulation, World world, ClientPrograms programs) {
        return databasesOf(scenario)
                .map(it ->
                        new EffectSettings(
                                List.copyOf(it.byHost().keySet()),
                                List.copyOf(it.redisByHost().keySet()),
                                scenario.system().serviceNames(),
                                it.clients().maxSettleTime(true),
                                ErrorResponses.reader()))
                .map(it ->
                        new EffectPhases(scenario, simulation, programs.compareEffects(world, it)));
    }

    void beginChaos(Episodes all, boolean hasTestTemplates) {
        episodes = all;
        comparison.begin(hasTestTemplates);
    }

    /// Whether chaos must go on.
    ///
    /// @param chaos its length so far
    boolean needsTime(Duration chaos) {
        if (comparison.isLearning()) {
            chaosWithoutComparison = chaos.plus(planned.phases().chaos());
        }
        return comparison.needsTime(episodes.hasWaiting())
                || episodes.hasFaultAfter(simulation.now())
                || episodes.hasWaiting() && chaos.compareTo(chaosWithoutComparison) < 0;
    }

    void endChaos() {
        comparison.end();
    }
}

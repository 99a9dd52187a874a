package io.faultline.scenario.definition;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.effect.EffectReport;
import io.faultline.report.verdict.CheckKind;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Parameters;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.format.YamlWriter;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Decides whether the runs of a scenario compare the effects of its tests.
public record ComparedEffects(Scenario scenario) {

    /// How many steps of each test may wait for the whole `clients.settleWithin`, for each fault.
    private static final int MAX_WAITS_PER_FAULT = 8;

    /// The setting under `expect` that accepts a difference.
    public static String yamlToTolerate(String label) {
        return "tolerates: " + YamlWriter.flow(Parameters.protect(Unbinder.any(List.of(label))));
    }

    /// What a run has left out, and why.
    public List<String> describeGaps(EffectReport report) {
        return report.describeGaps(scenario.expect().tolerates(), ComparedEffects::yamlToTolerate);
    }

    /// Whether a fault at a call between two hosts may have changed something that was left out.
    public boolean mayHideEffectsOf(String from, String to, String call, EffectReport report) {
        var services = scenario.system().serviceNames();
        return report.mayHideEffectsOf(
                new EffectReport.CallKind(services.apply(from), services.apply(to), call),
                scenario.expect().tolerates());
    }

    public boolean isRequired() {
        return scenario.expect().always().contains(CheckKind.SAME_EFFECTS);
    }

    /// Whether it has a test, and does not turn the comparison off.
    public boolean isWanted() {
        return scenario.clients().filter(it -> !it.programHosts().isEmpty()).isPresent()
                && !scenario.expect().tolerates().contains(CheckKind.SAME_EFFECTS);
    }

    public boolean isEnabled() {
        return isWanted() && new NeededEvents(scenario).hasEpisodes() && obstacle().isEmpty();
    }

    /// Why its episodes cannot compare effects, although that [is wanted][#isWanted].
    public Optional<String> obstacle() {
        if (scenario.clients().filter(it -> !it.names().isEmpty()).isPresent()) {
            return Optional.of("a declared client runs beside the test");
        }
        if (serverCount() < 2) {
            return Optional.of("the only server has no database or other service");
        }
        if (!scenario.thresholds().isEmpty() || scenario.expect().failover().isPresent()) {
            return Optional.of(
                    "suspending the test would distort the thresholds or expect.failover");
        }
        return new ProlongedChaos(scenario).canWait()
                ? Optional.empty()
                : Optional.of(
                        "a fault or an action has a fixed time; give each fault an 'episode', and"
                                + " no 'within'");
    }

    private long serverCount() {
        var clients = scenario.clients().orElseThrow();
        return scenario.system().hosts().stream()
                .filter(it ->
                        !clients.hosts().contains(it)
                                && !clients.checkHosts().contains(new NodeId(it)))
                .count();
    }

    /// The most by which the comparison prolongs chaos.
    public Duration maxExtraChaos() {
        return scenario.clients()
                .filter(_ -> isEnabled())
                .map(it ->
                        it.maxSettleTime(true)
                                .multipliedBy((long) MAX_WAITS_PER_FAULT * scenario.faults().size())
                                .plusHours(2)
                                .multipliedBy(it.programHosts().size()))
                .orElse(Duration.ZERO);
    }
}

package io.faultline.scenario.definition;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.format.Span;

import java.time.Duration;
import java.util.Optional;

/// How long chaos may go on until the episodes of a scenario are done.
public record ProlongedChaos(Scenario scenario) {
    /// Beyond a lease, for a worker to look for expired ones and to do their work.
    private static final Duration LEASE_MARGIN = Duration.ofMinutes(2);

    /// A fault or an action with a fixed time would tie the run to its planned phases.
    boolean canWait() {
        return scenario.script().isEmpty() && scenario.faults().stream().allMatch(this::canWait);
    }

    private boolean canWait(PlannedFault fault) {
        return fault.includesWarmup()
                || fault.episode().isPresent()
                        && fault.within()
                                .filter(it -> it.to().compareTo(scenario.phases().chaos()) < 0)
                                .isEmpty();
    }

    /// Thresholds presume the planned phases.
    public boolean isPossible() {
        return scenario.clients().isPresent()
                && new NeededEvents(scenario).hasEpisodes()
                && scenario.thresholds().isEmpty()
                && canWait();
    }

    /// After a fault, for the system to work again and to have every acknowledged write.
    public Duration patience() {
        return leaseWait().orElse(LEASE_MARGIN);
    }

    /// From the last fault until every job that it has interrupted has been done again.
    public Optional<Duration> leaseWait() {
        return scenario.clients().flatMap(ClientSection::lease).map(LEASE_MARGIN::plus);
    }

    public Duration maxExtraChaos() {
        var effects = new ComparedEffects(scenario);
        if (effects.isEnabled()) {
            return effects.maxExtraChaos();
        }
        return isPossible()
                ? patience().plus(scenario.phases().chaos()).multipliedBy(scenario.faults().size())
                : Duration.ZERO;
    }

    /// The scenario by which faults are scheduled: their windows last as long as chaos may.
    public Scenario withLongestChaos() {
        if (maxExtraChaos().isZero()) {
            return scenario;
        }
        var chaos = scenario.phases().chaos().plus(maxExtraChaos());
        return RecordCopier.in(
                scenario,
                "phases",
                RecordCopier.in(scenario.phases(), "chaos", chaos),
                "faults",
                scenario.faults().stream()
                        .map(it ->
                                it.with(
                                        it.schedule(),
                                        it.within().map(span -> new Span(span.from(), chaos))))
                        .toList());
    }
}

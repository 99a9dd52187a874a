package io.faultline.scenario.judge;

import io.faultline.model.fault.FaultTarget;
import io.faultline.report.timeline.RunTimeline;

import java.util.HashSet;
import java.util.Optional;

/// Tells whether the faults of a run were beyond what its system must survive. What is pending then
/// makes the run inconclusive.
record ExcessiveFaults(FinishedRun run, LastingFaults lasting) {

    /// Why the system need not recover, and how to state that it must.
    Optional<String> reason() {
        if (!lasting.active().isEmpty() && !areWithinBudget()) {
            return Optional.of(
                    "the %s is still active; end it, or state a budget that allows it"
                            .formatted(lasting.active().getFirst().describe()));
        }
        for (var fault : run.system().harmfulFaults(run)) {
            if (fault.damagesData() && run.expectations().statedProgress().isEmpty()) {
                return Optional.of(
                        "the %s may need an operator; if it does not, set expect.progress"
                                .formatted(fault.describe()));
            }
        }
        for (var peak : DeclaredLoad.peaksIn(run.scenario(), run.endTime().nanos())) {
            if (peak.to() == RunTimeline.NEVER) {
                return Optional.of(
                        "the load is higher than at first; let it return to its first rate");
            }
        }
        return Optional.empty();
    }

    private boolean areWithinBudget() {
        var budget = run.scenario().budget();
        if (budget.isEmpty()
                || lasting.active().stream()
                        .anyMatch(it ->
                                it.hosts().isEmpty()
                                        && !(it.target()
                                                instanceof FaultTarget.NetworkPartition))) {
            return false;
        }
        if (run.hasShards()) {
            var core = run.history().circumstances().core();
            return core.total() - core.size() <= budget.get().allowed(core.total());
        }
        var others = new HashSet<>(lasting.out());
        others.removeIf(
                it -> run.history().programs().filter(hosts -> hosts.isClient(it)).isPresent());
        for (var group : run.scenario().system().replicaGroups()) {
            long lost = group.stream().filter(lasting::keepOut).count();
            if (lost < group.size() && lost <= budget.get().allowed(group.size())) {
                group.forEach(others::remove);
            }
        }
        return others.isEmpty();
    }
}

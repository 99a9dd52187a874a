package io.faultline.scenario.program.execution;

import io.faultline.driver.ClientDriver;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.model.Kind;
import io.faultline.model.World;
import io.faultline.model.history.RequestLog;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.invariant.history.HistoryCheck;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.client.FinalReads;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/// Extends a run beyond its verify phase while acknowledged writes are missing that may only be
/// late. The declared clients repeat their final reads meanwhile.
///
/// @param scenario with the actual warm-up
record Settling(Scenario scenario, Simulation simulation, World world) {

    /// Runs until no write is missing or `clients.settleWithin` has passed.
    ///
    /// @param verified how the verify phase ended
    /// @param runUntil advances the simulation to a time
    Outcome run(Outcome verified, Function<SimTime, Outcome> runUntil) {
        var clients = Clients.in(scenario).orElseThrow();
        if (!ranToEnd(verified)
                || !checksDelivery() && !checksConvergence()
                || clients.maxSettleTime(true).isZero()) {
            return verified;
        }
        var history = history();
        boolean isDeferred =
                history.requests().defersWrites()
                        || FinalReads.in(history, clients).stream()
                                .anyMatch(it -> !it.lateArrivals().isEmpty());
        var deadline = verified.clock().plus(clients.maxSettleTime(isDeferred));
        var period = scenario.phases().verify().dividedBy(ClientDriver.FINAL_READ_ROUNDS);
        var step = Collections.max(List.of(period, Clients.WARMUP_STEP));
        var outcome = verified;
        while (ranToEnd(outcome)
                && outcome.clock().isBefore(deadline)
                && mayHaveLateWrites(history, clients)) {
            outcome =
                    runUntil.apply(Collections.min(List.of(deadline, outcome.clock().plus(step))));
            history = history();
        }
        return outcome;
    }

    private static boolean ranToEnd(Outcome outcome) {
        return outcome.ending() == Outcome.Ending.END_TIME;
    }

    private ClientHistory history() {
        return ClientHistory.of(
                simulation.trace(),
                Judge.servers(scenario),
                RequestLog.of(world).snapshot(List.of()));
    }

    private boolean checksDelivery() {
        return isCheckEnabled(HistoryCheck.AT_LEAST_ONCE)
                || isCheckEnabled(HistoryCheck.EXACTLY_ONCE);
    }

    private boolean checksConvergence() {
        return isCheckEnabled(HistoryCheck.CONVERGENCE);
    }

    private boolean isCheckEnabled(HistoryCheck check) {
        return scenario.expect().always().contains(Kind.name(check));
    }

    private boolean mayHaveLateWrites(ClientHistory history, Clients clients) {
        var reads = FinalReads.in(history, clients);
        if (reads.stream().anyMatch(FinalReads::hasLostStoredWrite)) {
            return false;
        }
        return checksDelivery() && reads.stream().anyMatch(it -> !it.missingWrites().isEmpty())
                || checksConvergence()
                        && !HistoryCheck.CONVERGENCE.check(history).anomalies().isEmpty();
    }
}

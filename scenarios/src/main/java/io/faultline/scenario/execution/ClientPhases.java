package io.faultline.scenario.execution;

import io.faultline.driver.RunPhase;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.Outcome.Ending;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.model.Part;
import io.faultline.model.World;
import io.faultline.scenario.Programs;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.ClientProcess;
import io.faultline.scenario.client.ClientServers;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.execution.AbortWatch.Ended;
import io.faultline.scenario.format.OptionalLimit;
import io.faultline.scenario.program.ProgramDirectories;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Drives a simulation through its phases when the scenario declares clients. It extends the
/// warm-up until the clients are ready, then schedules the faults, and notifies the clients of each
/// new phase. All of this happens between events. Without clients, the faults are scheduled
/// immediately and the simulation simply runs.
final class ClientPhases {

    private final Simulation simulation;
    private final List<Path> clientDirectories = new ArrayList<>();
    private Scenario scenario;
    private Consumer<Scenario> faultScheduler = _ -> {};
    private RunPhase phase = RunPhase.WARMUP;
    private Outcome lastOutcome;

    /// When the next phase may begin; empty if none will.
    private Optional<SimTime> nextPhaseAt;

    ClientPhases(Scenario scenario, Simulation simulation) {
        this.scenario = scenario;
        this.simulation = simulation;
        nextPhaseAt = scenario.clients().map(_ -> scenario.phases().start());
    }

    /// The processes of the clients.
    List<Part> clientProcesses(ProgramDirectories roots) {
        var parts = new ArrayList<Part>();
        var load = scenario.system().loadProfile(scenario.phases(), scenario.seed());
        boolean probes =
                load.isPresent()
                        || !scenario.expect().progress().equals(Optional.of(OptionalLimit.OFF));
        scenario.clients()
                .ifPresent(all ->
                        all.clients()
                                .forEach((name, client) -> {
                                    var directory = roots.createRoot(name, Optional.empty());
                                    phase.writePhaseFile(directory);
                                    clientDirectories.add(directory);
                                    parts.add(
                                            ClientProcess.of(
                                                    name,
                                                    List.copyOf(all.names()).indexOf(name),
                                                    client,
                                                    new ClientServers(
                                                            ((Programs) scenario.system())
                                                                    ::resolvedSettings),
                                                    directory,
                                                    scenario.phases().verify(),
                                                    load,
                                                    probes));
                                }));
        return parts;
    }

    /// @param plan schedules the faults and actions, given the scenario with its actual warm-up
    void scheduleFaultsWith(Consumer<Scenario> plan) {
        if (scenario.clients().isPresent()) {
            faultScheduler = plan;
        } else {
            plan.accept(scenario);
        }
    }

    /// Runs to the end, or until the clients miss their deadline to become ready.
    ///
    /// @param advance runs the simulation until a time
    Ended run(World world, Function<SimTime, Outcome> advance) {
        if (scenario.clients().isEmpty()) {
            return AbortWatch.of(scenario).run(simulation, advance);
        }
        while (phase == RunPhase.WARMUP && nextPhaseAt.isPresent() && !isCutShort()) {
            runUntil(nextPhaseAt.get(), advance);
        }
        if (phase == RunPhase.WARMUP) {
            return Ended.byItself(lastOutcome);
        }
        var ended = AbortWatch.of(scenario).run(simulation, end -> runUntil(end, advance));
        return new Ended(
                new Settling(scenario, simulation, world).run(ended.outcome(), advance),
                ended.failed());
    }

    /// Runs until a time, unless the run ends before or has passed it.
    Outcome runUntil(SimTime end, Function<SimTime, Outcome> advance) {
        if (scenario.clients().isEmpty()) {
            return advance.apply(end);
        }
        while (nextPhaseAt.isPresent() && !nextPhaseAt.get().isAfter(end) && !isCutShort()) {
            lastOutcome = advance.apply(nextPhaseAt.get());
            if (!isCutShort()) {
                tryNextPhase(scenario.clients().get());
            }
        }
        boolean hasGivenUp = phase == RunPhase.WARMUP && nextPhaseAt.isEmpty();
        if (!hasGivenUp && !isCutShort() && !end.isBefore(simulation.now())) {
            lastOutcome = advance.apply(end);
        }
        return lastOutcome;
    }

    private boolean isCutShort() {
        return lastOutcome != null
                && lastOutcome.ending() != Ending.END_TIME
                && lastOutcome.ending() != Ending.EXHAUSTED;
    }

    private void tryNextPhase(Clients clients) {
        if (phase == RunPhase.WARMUP) {
            var least = scenario.phases().warmup();
            if (clients.actualWarmup(least, simulation.trace()).isEmpty()) {
                var limit = SimTime.of(clients.longestWarmup(least));
                nextPhaseAt =
                        nextPhaseAt
                                .map(now -> now.plus(Clients.WARMUP_STEP))
                                .filter(time -> !time.isAfter(limit));
                return;
            }
            scenario = scenario.asRun(simulation.trace());
            simulation.within(() -> faultScheduler.accept(scenario));
        }
        phase = RunPhase.values()[phase.ordinal() + 1];
        clientDirectories.forEach(phase::writePhaseFile);
        var parts = scenario.phases().parts();
        nextPhaseAt =
                switch (phase) {
                    case CHAOS -> Optional.of(parts.quiet());
                    case QUIET -> Optional.of(parts.verify());
                    default -> Optional.empty();
                };
    }
}

package io.faultline.scenario.program.execution;

import io.faultline.driver.RunPhase;
import io.faultline.driver.WatchPolicy;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.model.Part;
import io.faultline.model.World;
import io.faultline.model.fault.Episodes;
import io.faultline.model.history.RequestLog;
import io.faultline.model.observation.Observed.FaultHealed;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.runtime.ClientPrograms;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.runtime.effect.EffectSettings;
import io.faultline.model.runtime.template.TemplateStatus;
import io.faultline.report.diagnosis.Metastable;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.ClientProcess;
import io.faultline.scenario.client.ClientServers;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.client.DeclaredClient;
import io.faultline.scenario.definition.ActualPhases;
import io.faultline.scenario.definition.NeededEvents;
import io.faultline.scenario.definition.ProlongedChaos;
import io.faultline.scenario.execution.AbortWatch;
import io.faultline.scenario.execution.AbortWatch.Ended;
import io.faultline.scenario.execution.PhaseDriver;
import io.faultline.scenario.execution.RunExtension;
import io.faultline.scenario.program.ProgramDirectories;
import io.faultline.scenario.program.Programs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/// Drives programs through their phases. It extends the warm-up until the clients and test
/// templates are ready, then schedules the faults, and notifies the clients of each new phase. All
/// of this happens between events. Without either, the faults are scheduled immediately.
final class ClientPhases extends PhaseDriver {
    private static final Duration CHAOS_STEP = Duration.ofSeconds(1);

    private final List<Path> clientDirectories = new ArrayList<>();
    private final ClientPrograms programs;
    private final ClientAudits audits;

    /// With the warm-up and the chaos phase so far.
    private Scenario scenario;

    private Duration extraQuiet = Duration.ZERO;
    private Consumer<Scenario> faultScheduler = _ -> {};
    private RunPhase phase = RunPhase.WARMUP;
    private Optional<EffectPhases> effects = Optional.empty();
    private Optional<Episodes> episodes = Optional.empty();
    private Outcome lastOutcome;
    private Optional<TemplatePhases> templates = Optional.empty();

    /// `phases.warmup`, or the end of the step in which the last fault of the warm-up ended. The
    /// clients get their whole time to become ready from then on.
    private Duration leastWarmup;

    private long healedWarmupFaults;

    /// When the next phase may begin; empty if none will.
    private Optional<SimTime> nextPhaseAt = Optional.empty();

    ClientPhases(Scenario scenario, Simulation simulation) {
        super(scenario, simulation);
        leastWarmup = scenario.phases().warmup();
        this.scenario = scenario;

        programs =
                Clients.in(scenario)
                        .map(it ->
                                new ClientPrograms(
                                        it.fromPrograms().orElse(List.of()),
                                        it.checkHosts(),
                                        SimTime.of(it.longestWarmup(scenario.phases().warmup())),
                                        it.readyWithin().dividedBy(2)))
                        .orElseGet(ClientPrograms::none);
        audits = new ClientAudits(scenario, programs);
    }

    /// The processes of the clients.
    List<Part> clientProcesses(ProgramDirectories roots, ClientServers servers) {
        var parts = new ArrayList<Part>(List.of(programs));
        var load =
                Programs.in(scenario).orElseThrow().loadProfile(scenario.phases(), scenario.seed());
        boolean probes = load.isPresent() || scenario.expect().checksProgress();
        var clients = Clients.in(scenario);
        if (clients.isPresent()) {
            var all = clients.get();
            for (var entry : all.clients().entrySet()) {
                var name = entry.getKey();
                var client = entry.getValue();
                var directory = roots.createRoot(name, Optional.empty());
                phase.writePhaseFile(directory);
                clientDirectories.add(directory);
                parts.add(
                        ClientProcess.of(
                                name,
                                List.copyOf(all.names()).indexOf(name),
                                client,
                                servers,
                                directory,
                                scenario.phases().verify(),
                                load,
                                probes,
                                audits.enrol(name, client, directory),
                                watchPolicy(all, client)));
            }
        }
        Function<String, Path> emptyRoot = name -> roots.createRoot(name, Optional.empty());
        for (var it : clients.map(Clients::byName).orElse(Map.of()).entrySet()) {
            ClientProcess.ofQueries(it.getKey(), it.getValue(), servers, emptyRoot)
                    .ifPresent(parts::add);
        }
        EffectPhases.databasesOf(scenario)
                .filter(it -> !it.isEmpty())
                .map(it ->
                        ClientProcess.ofTableWatcher(
                                it, emptyRoot.apply(EffectSettings.HOST.name())))
                .ifPresent(parts::add);
        return parts;
    }

    private WatchPolicy watchPolicy(Clients clients, DeclaredClient client) {
        if (scenario.thresholds().keySet().stream()
                .anyMatch(it -> Judge.part(it).metric() == ProgramMetrics.VISIBILITY_LATENCY)) {
            return WatchPolicy.CLOSELY;
        }
        // Sessions stop before the final reads, which would miss a backlog that drains meanwhile.
        var never = scenario.expect().never();
        boolean needsBacklog =
                !client.isOpenLoop()
                        && (never.contains(new Metastable().name())
                                || never.contains(Judge.ANYTHING));
        return needsBacklog || clients.maxSettleTime(false).isPositive()
                ? WatchPolicy.ALWAYS
                : WatchPolicy.IF_DEFERRED;
    }

    /// @param plan schedules the faults and actions, given the scenario with its actual warm-up
    @Override
    public void attachTo(World built, Consumer<Scenario> plan) {
        super.attachTo(built, _ -> {});
        effects = EffectPhases.of(scenario, simulation, world, programs);
        programs.observeCalls(world);

        templates = TemplatePhases.of(scenario, simulation, world);
        if (awaitsReadiness()) {
            nextPhaseAt = Optional.of(scenario.phases().start());
            faultScheduler = plan;
        } else {
            plan.accept(scenario);
        }
    }

    private boolean awaitsReadiness() {
        return Clients.in(scenario).isPresent()
                || templates.filter(TemplatePhases::hasWorkload).isPresent();
    }

    /// Orders the episodes of the run, once the length of its warm-up is known; empty if it has
    /// none.
    @Override
    public Optional<Episodes> createEpisodes() {
        if (!new NeededEvents(scenario).hasEpisodes()) {
            return Optional.empty();
        }

        var services = scenario.system().serviceNames();
        var phases = new ProlongedChaos(scenario).withLongestChaos().phases();
        var episodes =
                new Episodes(
                        phases.start(),
                        phases.at(phases.chaos()),
                        (one, other) -> services.apply(one).equals(services.apply(other)),
                        audits.answeredIn(RequestLog.of(world)));
        this.episodes = Optional.of(episodes);
        effects.ifPresent(it ->
                it.beginChaos(episodes, templates.filter(TemplatePhases::hasWorkload).isPresent()));
        return Optional.of(episodes);
    }

    /// Runs to the end, or until the clients miss their deadline to become ready.
    ///
    /// @param advance runs the simulation until a time
    @Override
    public Ended run(Function<SimTime, Outcome> advance) {
        while (phase == RunPhase.WARMUP && nextPhaseAt.isPresent() && !isCutShort()) {
            runUntil(nextPhaseAt.get(), advance);
        }
        if (phase == RunPhase.WARMUP && awaitsReadiness()) {
            return Ended.byItself(lastOutcome);
        }
        var ended = AbortWatch.of(scenario).run(simulation, end -> runUntil(end, advance));
        var last =
                Clients.in(scenario).isPresent()
                        ? finishClients(ended.outcome(), advance)
                        : extension.prolongEnd(ended.outcome(), advance);
        return new Ended(templates.map(it -> it.close(last, advance)).orElse(last), ended.failed());
    }

    private Outcome finishClients(Outcome planned, Function<SimTime, Outcome> advance) {
        var outcome = planned;
        while ((extraQuiet.isPositive() || episodes.isPresent())
                && RunExtension.ranToEnd(outcome)
                && outcome.clock().isBefore(endOfVerify())) {
            outcome = runUntil(endOfVerify(), advance);
        }
        var settling = new Settling(scenario, simulation, world);
        var settled = settling.run(outcome, advance);
        var decided = extension.prolongEnd(settled, advance);
        var last = decided.equals(settled) ? settled : settling.run(decided, advance);
        return runChecks(last, advance);
    }

    /// The checks come last, because they need a system without load.
    private Outcome runChecks(Outcome decided, Function<SimTime, Outcome> advance) {
        var clients = Clients.in(scenario).orElseThrow();
        if (clients.checkHosts().isEmpty() || !RunExtension.ranToEnd(decided)) {
            return decided;
        }
        simulation.within(() -> programs.beginFinalChecks(world, clients.maxSettleTime(true)));
        var limit = decided.clock().plus(clients.maxCheckTime());
        var outcome = decided;
        var time = decided.clock();
        while (!programs.haveChecksEnded()
                && RunExtension.ranToEnd(outcome)
                && time.isBefore(limit)) {
            time = time.plus(Clients.WARMUP_STEP);
            outcome = advance.apply(time);
        }
        return outcome;
    }

    @Override
    public ActualPhases actualPhases() {
        var warmup = phase == RunPhase.WARMUP ? warmupSoFar() : scenario.phases().warmup();
        return new ActualPhases(warmup, scenario.phases().chaos(), extraQuiet);
    }

    private Duration warmupSoFar() {
        var trace = simulation.trace();
        var least =
                TemplateStatus.in(trace)
                        .map(it -> Duration.ofNanos(it.warmupNanos()))
                        .filter(it -> it.compareTo(leastWarmup) > 0)
                        .orElse(leastWarmup);
        return Clients.in(planned)
                .map(it -> it.actualWarmup(least, trace).orElseGet(() -> it.longestWarmup(least)))
                .orElse(least);
    }

    private SimTime endOfVerify() {
        return scenario.phases().end().plus(extraQuiet);
    }

    /// Runs until a time, unless the run ends before or has passed it.
    @Override
    public Outcome runUntil(SimTime end, Function<SimTime, Outcome> advance) {
        if (!awaitsReadiness()) {
            return advance.apply(end);
        }
        while (nextPhaseAt.isPresent() && !nextPhaseAt.get().isAfter(end) && !isCutShort()) {
            lastOutcome = advance.apply(nextPhaseAt.get());
            if (!isCutShort()) {
                tryNextPhase();
            }
        }
        boolean hasGivenUp = phase == RunPhase.WARMUP && nextPhaseAt.isEmpty();
        if (!hasGivenUp && !isCutShort() && !end.isBefore(simulation.now())) {
            lastOutcome = advance.apply(end);
        }
        return lastOutcome;
    }

    private boolean isCutShort() {
        return lastOutcome != null && !RunExtension.ranToEnd(lastOutcome);
    }

    /// If the warm-up is not over, plans its next step or gives up.
    private boolean tryEndWarmup() {
        var next =
                nextPhaseAt
                        .map(it -> it.plus(Clients.WARMUP_STEP))
                        .filter(_ -> !programs.hasAnyGivenUp());
        boolean isStruck = trackWarmupFaults();
        if (templates.filter(TemplatePhases::prolongWarmup).isPresent() || isStruck) {
            nextPhaseAt = next;
            return false;
        }
        if (templates.filter(TemplatePhases::hasGivenUp).isPresent()) {
            nextPhaseAt = Optional.empty();
            return false;
        }
        var unready =
                Clients.in(scenario)
                        .filter(it -> it.actualWarmup(leastWarmup, simulation.trace()).isEmpty());
        if (unready.isEmpty()) {
            return true;
        }
        var limit = SimTime.of(unready.get().longestWarmup(leastWarmup));
        nextPhaseAt = next.filter(it -> !it.isAfter(limit));
        if (healedWarmupFaults > 0 && nextPhaseAt.equals(Optional.of(limit))) {
            // The deadline that the programs know has come too early.
            simulation.within(() -> programs.endWarmup(world));
        }
        return false;
    }

    /// Called after each step of the warm-up.
    ///
    /// @return whether a fault is still active
    private boolean trackWarmupFaults() {
        var trace = simulation.trace();
        if (!trace.has(FaultInjected.class)) {
            return false;
        }
        long healed = trace.all(FaultHealed.class).count();
        boolean isActive = trace.all(FaultInjected.class).count() > healed;
        if (isActive || healed > healedWarmupFaults) {
            leastWarmup = Duration.ofNanos(nextPhaseAt.orElseThrow().nanos());
        }
        healedWarmupFaults = healed;
        return isActive;
    }

    /// Called at the end of chaos.
    private boolean prolongChaos() {
        var limits = new ProlongedChaos(planned);
        if (episodes.isEmpty() || limits.maxExtraChaos().isZero()) {
            return false;
        }
        var chaos = scenario.phases().chaos();
        boolean needsTime =
                effects.isPresent()
                        ? effects.get().needsTime(chaos)
                        : episodesNeedTime(limits.patience());
        if (!needsTime
                || chaos.minus(planned.phases().chaos()).compareTo(limits.maxExtraChaos()) >= 0) {
            simulation.within(() -> {
                effects.ifPresent(EffectPhases::endChaos);
                episodes.get().endChaos();
            });
            extension.checkHangsAt(endOfVerify());
            return false;
        }
        scenario =
                new ActualPhases(scenario.phases().warmup(), chaos.plus(CHAOS_STEP), extraQuiet)
                        .applyTo(planned);
        nextPhaseAt = Optional.of(scenario.phases().parts().quiet());
        return true;
    }

    private boolean episodesNeedTime(Duration patience) {
        var answer = new AtomicBoolean();
        simulation.within(
                () -> answer.set(episodes.orElseThrow().needsTime(simulation.now(), patience)));
        return answer.get();
    }

    /// The quiet phase lasts until a stated lease has expired.
    private void awaitLease() {
        var wait =
                new ProlongedChaos(planned)
                        .leaseWait()
                        .orElse(Duration.ZERO)
                        .minus(scenario.phases().quiet());
        if (wait.isPositive() && simulation.trace().has(FaultTookEffect.class)) {
            extraQuiet = wait;
        }
    }

    private boolean prolongQuiet() {
        var before = extraQuiet;
        extraQuiet = extension.prolongQuiet(extraQuiet, lastOutcome);
        return !extraQuiet.equals(before);
    }

    private void tryNextPhase() {
        if (phase == RunPhase.WARMUP) {
            if (!tryEndWarmup()) {
                return;
            }
            scenario = actualPhases().applyTo(planned);
            simulation.within(() -> faultScheduler.accept(scenario));
            templates.ifPresent(TemplatePhases::beginChaos);
        }
        if (phase == RunPhase.CHAOS) {
            if (prolongChaos()) {
                return;
            }
            awaitLease();
        }
        phase =
                switch (phase) {
                    case WARMUP -> RunPhase.CHAOS;
                    case CHAOS -> RunPhase.QUIET;
                    default -> prolongQuiet() ? RunPhase.EXTENDED_LOAD : RunPhase.VERIFY;
                };
        if (phase == RunPhase.VERIFY && extraQuiet.isPositive()) {
            extension.checkHangsAt(endOfVerify());
        }
        if (phase == RunPhase.VERIFY) {
            simulation.within(() -> ProcessSpec.catchUpOnHealthChecks(world));
        }
        clientDirectories.forEach(phase::writePhaseFile);
        simulation.within(
                phase == RunPhase.QUIET || phase == RunPhase.VERIFY
                        ? programs::repeatUntilPassed
                        : programs::repeat);
        var parts = scenario.phases().parts();
        nextPhaseAt =
                switch (phase) {
                    case CHAOS -> Clients.in(scenario).map(_ -> parts.quiet());
                    case QUIET, EXTENDED_LOAD -> Optional.of(parts.verify().plus(extraQuiet));
                    default -> Optional.empty();
                };
    }
}

package io.faultline.scenario.execution;

import io.faultline.kernel.Agenda;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.ModelSettings;
import io.faultline.model.World;
import io.faultline.model.entity.Deployment;
import io.faultline.model.entity.GuestAudit;
import io.faultline.model.fault.Episodes;
import io.faultline.model.fault.FaultPlan;
import io.faultline.model.history.DependencyTraffic;
import io.faultline.model.history.RequestLog;
import io.faultline.model.runtime.HostPolicies;
import io.faultline.model.runtime.NativeSpec;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.runtime.SetupResult;
import io.faultline.model.runtime.UnsupportedInSimulation;
import io.faultline.model.runtime.disk.HostDisks;
import io.faultline.model.runtime.net.NameService;
import io.faultline.model.script.Script;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.verdict.Threshold;
import io.faultline.scenario.Alteration;
import io.faultline.scenario.Alteration.Reroll;
import io.faultline.scenario.ComparedEffects;
import io.faultline.scenario.NeededEvents;
import io.faultline.scenario.Programs;
import io.faultline.scenario.ReplicaGroups;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.client.Clients;
import io.faultline.scenario.compose.ComposeSettings;
import io.faultline.scenario.execution.AbortWatch.Ended;
import io.faultline.scenario.program.ProgramDirectories;
import io.faultline.scenario.worker.SimulationHandle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// Executes simulations in this JVM: builds the world, plans the faults and actions, and runs the
/// events. A worker JVM uses it too, to run programs.
public final class InProcessRunner implements SimulationRunner {

    private final Map<String, SetupResult> setupResultsByHost;
    private final boolean extendsRuns;

    public InProcessRunner() {
        this(Map.of());
    }

    /// @param setupResultsByHost the results of cached steps, by host
    InProcessRunner(Map<String, SetupResult> setupResultsByHost) {
        this(setupResultsByHost, true);
    }

    private InProcessRunner(Map<String, SetupResult> setupResultsByHost, boolean extendsRuns) {
        this.setupResultsByHost = setupResultsByHost;
        this.extendsRuns = extendsRuns;
    }

    /// A runner for scenarios without declared clients that ends each run as planned, even if a
    /// check is undecided.
    public static InProcessRunner withoutExtension() {
        return new InProcessRunner(Map.of(), false);
    }

    @Override
    public SimulationOutput run(Scenario scenario, Run.Options options) {
        return run(scenario, options, InspectionPoints.none(), false);
    }

    /// @param tracesCalls whether the trace has every system call of native programs
    SimulationOutput run(
            Scenario scenario, Run.Options options, InspectionPoints stops, boolean tracesCalls) {
        var ready =
                prepareSimulation(
                        scenario,
                        options.alteration(),
                        options.replay(),
                        options.agenda(),
                        setupResultsByHost);
        if (!(scenario.system() instanceof Programs programs)) {
            return run(scenario, options, ready, stops);
        }
        CrashLoop.stopOnCrashLoop(scenario, programs, ready.simulation);
        if (tracesCalls) {
            NativeSpec.traceSystemCalls(ready.world);
        }
        try (var memory = new ProgramMemory(ready.simulation)) {
            return memory.truncateIfOutOfMemory(run(scenario, options, ready, stops));
        } finally {
            NativeSpec.discardProcesses(ready.world);
        }
    }

    private SimulationOutput run(
            Scenario scenario, Run.Options options, Ready ready, InspectionPoints stops) {
        var alteration = options.alteration();
        var simulation = ready.simulation;
        var memory = new MemoryWatch(simulation);
        var hangs = new HangWatch(scenario, simulation, ready.world);
        var output =
                Optional.of(scenario)
                        .filter(Inspection::isInspectable)
                        .map(_ -> new OutputLimit(simulation, scenario.limits()));
        var audit = new GuestAudit(ready.world);
        var failure = Optional.<SimulationException>empty();
        var refusal = Optional.<String>empty();
        Ended ended;
        try {
            options.watcher()
                    .runs(
                            scenario.system() instanceof Programs programs
                                    ? SimulationHandle.of(
                                            simulation,
                                            new StartupProgress(programs.hosts(), simulation)
                                                    ::describe)
                                    : SimulationHandle.of(simulation));
            alteration.reroll().ifPresent(reroll -> runAndReseed(ready, reroll));
            var advance =
                    hangs.withDeadlineStop(end -> stops.runUntil(end, simulation, ready.world));
            ended =
                    extendsRuns
                            ? ready.clients.run(advance)
                            : AbortWatch.of(scenario).run(simulation, advance);
        } catch (SimulationException broken) {
            if (broken.getCause() instanceof UnsupportedInSimulation unsupported) {
                refusal = Optional.of(unsupported.getMessage());
            } else if (!memory.recordIfOutOfMemory(broken)) {
                failure = Optional.of(broken);
            }
            ended =
                    Ended.byItself(
                            new Outcome(
                                    Outcome.Ending.STOPPED,
                                    simulation.now(),
                                    simulation.executed()));
        }
        return new SimulationOutput(
                simulation.trace(),
                simulation.fingerprint(),
                simulation.eventHash(),
                simulation.drawn(),
                ended.outcome(),
                ready.clients.extraQuiet(),
                ended.failed().stream().map(Threshold::toString).toList(),
                failure,
                refusal,
                memory.shortage(),
                output.flatMap(OutputLimit::exceededMessage),
                ready.world.truth().partings(),
                HostDisks.of(ready.world).losses(),
                RequestLog.of(ready.world)
                        .snapshot(collectDependencyTraffic(scenario, ready.world)),
                scenario.system().isBlackBox()
                        ? NameService.of(ready.world).unreachedAddresses()
                        : List.of(),
                hangs.collectDumps(ended.outcome()),
                scenario.system() instanceof Programs
                        ? HostPolicies.cpuUsageByHost(ready.world)
                        : List.of(),
                scenario.system() instanceof Programs
                        ? MachineInputs.of(ready.world)
                        : Optional.empty(),
                Deployment.of(ready.world).map(Deployment::invariantResults).orElse(List.of()),
                audit.escapes());
    }

    static List<DependencyTraffic> collectDependencyTraffic(Scenario scenario, World world) {
        if (!(scenario.system() instanceof Programs programs)) {
            return Deployment.of(world).map(Deployment::dependencies).orElse(List.of());
        }
        var groups = ReplicaGroups.of(programs);
        var timeouts = scenario.clients().map(Clients::attemptTimeouts).orElse(Map.of());
        return NameService.of(world).attemptSeries().stream()
                .map(it ->
                        new DependencyTraffic(
                                programs.programOn(it.caller()).orElse(it.caller()),
                                programs.programOn(it.callee()).orElse(it.callee()),
                                groups.stream()
                                        .anyMatch(group ->
                                                group.contains(it.caller())
                                                        && group.contains(it.callee())),
                                Optional.ofNullable(timeouts.get(it.caller())),
                                it))
                .toList();
    }

    @Override
    public Trace traceUntil(Scenario scenario, SimTime until) {
        var simulation = prepareSimulation(scenario, "", Agenda.LADDER);
        simulation.runUntil(until);
        return simulation.trace();
    }

    @Override
    public DeterminismCheck checkDeterminism(Scenario scenario, String replay) {
        return DeterminismCheck.of(
                agenda -> prepareSimulation(scenario, replay, agenda),
                simulation -> runToEnd(scenario, simulation));
    }

    @Override
    public Optional<ClusterMap> initialPlacement(Scenario scenario) {
        if (scenario.topology().partitions() == 0) {
            return Optional.empty();
        }
        var ready = prepareSimulation(scenario, Alteration.NONE, "", Agenda.LADDER, Map.of());
        return ClusterMap.atStart(
                ready.simulation.trace(),
                scenario.topology().places(),
                ready.world.truth().doMembersLead());
    }

    @Override
    public void expectManyRuns() {
        // The classes of a model are loaded only once anyway.
    }

    @Override
    public Optional<Run.Options> isolatedRerunOptions(Run.Options options) {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> defaultTimeout(Optional<Duration> budget) {
        return Optional.empty();
    }

    @Override
    public boolean runsShareHeap() {
        return true;
    }

    /// Runs a simulation that is [prepared][#prepareSimulation] to its end.
    static void runToEnd(Scenario scenario, Simulation simulation) {
        AbortWatch.of(scenario).run(simulation);
    }

    /// Returns a prepared simulation that has not run any event.
    static Simulation prepareSimulation(Scenario scenario, String replay, Agenda agenda) {
        return prepareSimulation(scenario, Alteration.NONE, replay, agenda, Map.of()).simulation;
    }

    /// Returns a prepared simulation whose random fault times change at the given instants. The
    /// caller [reseeds][Simulation#reseed] it at those instants.
    ///
    /// @param rerolls in order of time
    public static Simulation prepareSimulation(Scenario scenario, List<Reroll> rerolls) {
        var simulation =
                new Simulation(
                        new Simulation.Settings(
                                scenario.seed(), scenario.limits().events(), "", Agenda.LADDER));
        var drawn = scenario.drawn();
        simulation.within(() ->
                buildWorld(
                        drawn,
                        Alteration.NONE,
                        rerolls,
                        new ClientPhases(drawn, simulation),
                        Map.of()));
        return simulation;
    }

    /// Returns the world of a prepared simulation that has not run any event.
    public static World prepareWorld(Scenario scenario, Alteration alteration) {
        return prepareSimulation(scenario, alteration, "", Agenda.LADDER, Map.of()).world;
    }

    private record Ready(Simulation simulation, World world, ClientPhases clients) {}

    private static Ready prepareSimulation(
            Scenario scenario,
            Alteration alteration,
            String replay,
            Agenda agenda,
            Map<String, SetupResult> setups) {
        var simulation =
                new Simulation(
                        new Simulation.Settings(
                                scenario.seed(), scenario.limits().events(), replay, agenda));
        var world = new AtomicReference<World>();
        var drawn = scenario.drawn();
        var clients = new ClientPhases(drawn, simulation);
        simulation.within(
                () -> world.set(buildWorld(drawn, alteration, List.of(), clients, setups)));
        return new Ready(simulation, world.get(), clients);
    }

    /// Runs until the instant of a reroll, and changes the seed there.
    private static void runAndReseed(Ready ready, Reroll reroll) {
        var simulation = ready.simulation;
        if (reroll.at().isAfter(SimTime.ZERO)) {
            ready.clients.runUntil(new SimTime(reroll.at().nanos() - 1), simulation::runUntil);
        }
        simulation.reseed(reroll.seed());
    }

    private static World buildWorld(
            Scenario scenario,
            Alteration alteration,
            List<Reroll> rerolls,
            ClientPhases clients,
            Map<String, SetupResult> setups) {
        var parts = new ArrayList<>(scenario.protocol().parts());
        if (scenario.system() instanceof Programs programs) {
            var roots = ProgramDirectories.forNewRun();
            parts.addAll(
                    new ProgramProcesses(
                                    programs,
                                    programs.containers(scenario.topology()),
                                    scenario.phases(),
                                    scenario.seed(),
                                    roots,
                                    setups)
                            .createProcesses(new NeededEvents(scenario).includeHealth()));
            parts.addAll(clients.clientProcesses(roots));
        }
        scenario.roles().ifPresent(parts::add);
        var world =
                new World(
                        new ModelSettings(
                                scenario.topology(),
                                scenario.protocol(),
                                scenario.workload()
                                        .map(asked -> asked.later(scenario.phases().warmup())),
                                scenario.observe().messages()),
                        parts);
        if (scenario.system() instanceof Programs programs) {
            ProgramNames.install(
                    programs,
                    scenario.compose()
                            .flatMap(ComposeSettings::resolved)
                            .map(ComposeSettings.Resolved::containers)
                            .orElse(Map.of()),
                    world);
        }
        scenario.entities()
                .ifPresent(it ->
                        new Deployment(it.groups(), world)
                                .checkEventualInvariantsAt(scenario.phases().end()));
        var sizes = scenario.sizes();
        if (!sizes.isEmpty()) {
            NameService.of(world).observeReceivedSizes(sizes);
        }
        if (new NeededEvents(scenario).includeCalls()) {
            NameService.of(world).observeCalls();
        }
        if (scenario.observesSystemCalls()) {
            NameService.of(world).observeConnections();
            HostDisks.of(world).observeFileCalls();
        }
        if (scenario.clients().isPresent()) {
            RequestLog.of(world).enableTransactionRecording();
        }
        world.coordinator().prevent(alteration.prevented());
        clients.attachTo(
                world,
                asRun -> {
                    scheduleFaultsAndScript(
                            new ComparedEffects(asRun).withLongestChaos(),
                            world,
                            alteration,
                            rerolls,
                            clients.createEpisodes());
                    if (asRun.phases().end().isAfter(scenario.phases().end())) {
                        ProcessSpec.scheduleFinalHangCheck(world, asRun.phases().end().nanos());
                    }
                });
        world.start();
        return world;
    }

    /// Schedules the faults and the script, at the start of the run or of its chaos phase.
    private static void scheduleFaultsAndScript(
            Scenario scenario,
            World world,
            Alteration alteration,
            List<Reroll> rerolls,
            Optional<Episodes> episodes) {
        var phases = scenario.phases();
        var faults = new FaultPlan(world, scenario.budget());

        for (int i = 0; i < scenario.faults().size(); i++) {
            var planned = scenario.faults().get(i);
            var fault = faults.next(planned.fault());
            if (!alteration.without().contains(i)) {
                planned.plan(
                        fault,
                        phases,
                        rerolls,
                        episodes.flatMap(it -> planned.episode().map(it::add)));
            }
        }
        var script = new Script(world);
        for (int i = 0; i < scenario.script().size(); i++) {
            var planned = scenario.script().get(i);
            if (alteration.unscripted().contains(i)) {
                script.skip();
            } else {
                script.plan(
                        planned.action(),
                        planned.at().plus(phases.warmup()).minusNanos(Kronos.currentTime()));
            }
        }
    }
}

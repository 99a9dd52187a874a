package io.faultline.scenario.execution;

import io.faultline.kernel.Agenda;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Trace;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.ModelSettings;
import io.faultline.model.RecordCopier;
import io.faultline.model.World;
import io.faultline.model.fault.Episodes;
import io.faultline.model.fault.FaultPlan;
import io.faultline.model.history.RequestLog;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.runtime.SetupResult;
import io.faultline.model.runtime.disk.HostDisks;
import io.faultline.model.runtime.net.NameService;
import io.faultline.model.script.Script;
import io.faultline.report.chart.ClusterMap;
import io.faultline.scenario.Alteration;
import io.faultline.scenario.Alteration.Reroll;
import io.faultline.scenario.ComparedEffects;
import io.faultline.scenario.NeededEvents;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// Executes simulations in this JVM: builds the world, plans the faults and actions, and runs the
/// events. A worker JVM uses it too, to run programs.
public final class InProcessRunner implements SimulationRunner {

    private final Map<String, SetupResult> setupResultsByHost;

    public InProcessRunner() {
        this(Map.of());
    }

    /// @param setupResultsByHost the results of cached steps, by host
    InProcessRunner(Map<String, SetupResult> setupResultsByHost) {
        this.setupResultsByHost = setupResultsByHost;
    }

    @Override
    public SimulationOutput run(Scenario scenario, Run.Options options) {
        return run(scenario, options, InspectionPoints.none(), false);
    }

    @Override
    public Stage start(Scenario scenario, Run.Options options) {
        var execution = prepare(scenario, options, InspectionPoints.none());
        var planned = execution.runAsPlanned();
        if (!RunExtension.ranToEnd(planned.outcome())) {
            return new Stage(planned, Optional.empty());
        }
        return new Stage(planned, Optional.of(() -> execution.extend(planned.outcome())));
    }

    /// @param tracesCalls whether the trace has every system call of native programs
    SimulationOutput run(
            Scenario scenario, Run.Options options, InspectionPoints stops, boolean tracesCalls) {
        return prepare(scenario, options, stops).run(tracesCalls);
    }

    private Execution prepare(Scenario scenario, Run.Options options, InspectionPoints stops) {
        var ready =
                prepareSimulation(
                        scenario,
                        options.alteration(),
                        options.replay(),
                        options.agenda(),
                        setupResultsByHost);
        return new Execution(scenario, options, ready.world, ready.phases, stops);
    }

    @Override
    public Trace traceUntil(Scenario scenario, SimTime until) {
        var simulation = prepareSimulation(scenario, "", Agenda.LADDER);
        simulation.runUntil(until);
        return simulation.trace();
    }

    @Override
    public DeterminismCheck checkDeterminism(Scenario scenario, String replay) {
        var worlds = new ConcurrentHashMap<Simulation, World>(); // looked up, never iterated
        var system = SystemRuntime.of(scenario);
        var end = new AtomicReference<SimTime>();
        var check =
                DeterminismCheck.of(
                        agenda -> {
                            var ready =
                                    prepareSimulation(
                                            scenario, Alteration.NONE, replay, agenda, Map.of());
                            worlds.put(ready.simulation, ready.world);
                            return ready.simulation;
                        },
                        simulation ->
                                system.contain(
                                        worlds.remove(simulation),
                                        () -> {
                                            runToEnd(scenario, simulation);
                                            end.set(simulation.now());
                                            return simulation;
                                        }));
        if (!check.isSame() || check.first().failure().isPresent()) {
            return check;
        }
        return system.repeatInFreshJvm(end.get(), check.first().events(), _ -> {})
                .map(it -> RecordCopier.in(check, "second", it))
                .orElse(check);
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
                        new PhaseDriver(drawn, simulation),
                        Map.of()));
        return simulation;
    }

    /// Returns the world of a prepared simulation that has not run any event.
    public static World prepareWorld(Scenario scenario, Alteration alteration) {
        return prepareSimulation(scenario, alteration, "", Agenda.LADDER, Map.of()).world;
    }

    private record Ready(Simulation simulation, World world, PhaseDriver phases) {}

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
        SystemRuntime.of(scenario).prepare(simulation);
        var world = new AtomicReference<World>();
        var drawn = scenario.drawn();
        var phases = new PhaseDriver(drawn, simulation);
        simulation.within(
                () -> world.set(buildWorld(drawn, alteration, List.of(), phases, setups)));
        return new Ready(simulation, world.get(), phases);
    }

    private static World buildWorld(
            Scenario scenario,
            Alteration alteration,
            List<Reroll> rerolls,
            PhaseDriver phases,
            Map<String, SetupResult> setups) {
        var system = SystemRuntime.of(scenario);
        var parts = new ArrayList<>(scenario.protocol().parts());
        parts.addAll(system.parts(phases, setups));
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
        system.install(world);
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
        phases.attachTo(
                world,
                alteration,
                asRun -> {
                    scheduleFaultsAndScript(
                            new ComparedEffects(asRun).withLongestChaos(),
                            world,
                            alteration,
                            rerolls,
                            phases.createEpisodes());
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

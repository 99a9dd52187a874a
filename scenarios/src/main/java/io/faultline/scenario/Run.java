package io.faultline.scenario;

import io.faultline.kernel.Agenda;
import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.SimulationException;
import io.faultline.model.ModelSettings;
import io.faultline.model.World;
import io.faultline.model.fault.FaultPlan;
import io.faultline.model.program.Program;
import io.faultline.model.script.Script;
import io.faultline.model.socket.NameService;
import io.faultline.report.Result;
import io.faultline.report.TextSummary;
import io.faultline.report.chart.ClusterMap;
import io.faultline.report.course.Authority;
import io.faultline.report.course.Course;
import io.faultline.report.diagnosis.History;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Threshold;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.AbortWatch.Ended;
import io.faultline.scenario.Alteration.Reroll;
import io.faultline.scenario.jvm.Running;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/// A scenario and what became of it.
///
/// This is the whole of it on one screen: a world is built inside a simulation, faults and actions
/// are planned, the simulation runs, and what it leaves behind, the trace, is judged.
///
/// @param result what was observed and measured, and the verdict
/// @param remains what the simulation left behind
public record Run(Result result, Remains remains) {

    /// The name of the judgement on a run that was ended early since memory was full. Campaigns
    /// call a run by that of its open judgements whose name comes first, which is to be this one.
    public static final String FITS_INTO_MEMORY = "a run fits into memory";

    /// An observer of a run.
    @FunctionalInterface
    public interface Watcher {

        /// The simulation begins, and may be followed, and perhaps interrupted, from another
        /// thread.
        void runs(Running simulation);

        /// The simulation is over, and what happened is judged.
        default void judges() {}
    }

    /// How a scenario is run, beside what it says itself.
    ///
    /// @param alteration what is other in the run than its scenario and its seed say
    /// @param replay the command that repeats the run
    /// @param version the version of the product
    /// @param agenda the agenda of events, which changes nothing but the speed
    /// @param watcher is told before it runs, and when that is over
    /// @param isFresh whether programs run in a JVM that has done no other run
    public record Options(
            Alteration alteration,
            String replay,
            String version,
            Agenda agenda,
            Watcher watcher,
            boolean isFresh) {

        /// A run in whichever JVM is free.
        public Options(
                Alteration alteration,
                String replay,
                String version,
                Agenda agenda,
                Watcher watcher) {
            this(alteration, replay, version, agenda, watcher, false);
        }

        /// The same in a JVM that has done no other run.
        public Options inFreshJvm() {
            return new Options(alteration, replay, version, agenda, watcher, true);
        }

        /// A run as its scenario and its seed say, without a watcher.
        public Options(String replay, String version) {
            this(Alteration.NONE, replay, version, Agenda.LADDER, _ -> {});
        }

        /// The same with something altered.
        public Options altered(Alteration other) {
            return new Options(other, replay, version, agenda, watcher, isFresh);
        }

        /// The same with a certain agenda of events.
        public Options on(Agenda other) {
            return new Options(alteration, replay, version, other, watcher, isFresh);
        }

        /// The same with a watcher.
        public Options watchedBy(Watcher other) {
            return new Options(alteration, replay, version, agenda, other, isFresh);
        }
    }

    /// Runs a scenario.
    ///
    /// @param replay the command that repeats the run
    /// @param version the version of the product
    public static Run of(Scenario scenario, String replay, String version) {
        return of(scenario, new Options(replay, version));
    }

    /// Runs a scenario with an observer.
    ///
    /// @param watcher is told before it runs, and when that is over
    public static Run of(Scenario scenario, String replay, String version, Watcher watcher) {
        return of(scenario, new Options(replay, version).watchedBy(watcher));
    }

    /// Runs a scenario with a certain agenda of events, and with an observer.
    public static Run of(
            Scenario scenario, String replay, String version, Agenda agenda, Watcher watcher) {
        return of(scenario, new Options(replay, version).on(agenda).watchedBy(watcher));
    }

    /// Runs a scenario with something altered.
    public static Run of(
            Scenario scenario,
            Alteration alteration,
            String replay,
            String version,
            Agenda agenda,
            Watcher watcher) {
        return of(scenario, new Options(alteration, replay, version, agenda, watcher));
    }

    /// Runs a scenario as if some of its faults were not planned. The others keep their numbers,
    /// and so all their chances.
    ///
    /// @param without the positions of the faults that are left out, from 0
    public static Run without(
            Set<Integer> without, Scenario scenario, String replay, String version) {
        return of(scenario, new Options(replay, version).altered(Alteration.without(without)));
    }

    /// Runs a scenario.
    public static Run of(Scenario written, Options options) {
        var alteration = options.alteration();
        var scenario = alteration.applyTo(written.drawn());
        var remains = remains(scenario, options);
        options.watcher().judges();
        return judged(scenario, options, remains);
    }

    /// Judges what a simulation has left behind, which is read once for all that is said of it, as
    /// far as that needs most of it.
    static Run judged(Scenario scenario, Options options, Remains remains) {
        var judge = new Judge(scenario, options.alteration().without());
        var trace = remains.trace();
        var outcome = remains.outcome();
        var course = new Course(Authority.inCharge(trace));
        var history = new History(course, judge.circumstances(trace, outcome));
        var measuring = judge.measure(course);
        var mandates = judge.check(course);
        measuring.read();
        var measurements = measuring.found();
        var impact = judge.impact(history);
        var findings = judge.diagnose(history, impact);
        var judgements =
                judge.judge(
                        trace,
                        outcome,
                        history,
                        mandates,
                        findings,
                        measurements,
                        remains.failed());
        remains.memory()
                .ifPresent(
                        shortage -> MemoryWatch.explain(judgements, outcome, scenario, shortage));
        var result =
                new Result(
                        scenario.name(),
                        scenario.seed(),
                        remains.fingerprint(),
                        outcome,
                        scenario.phases().parts(),
                        trace,
                        measurements,
                        judge.ownMetrics(),
                        findings,
                        judge.found(mandates, outcome, findings),
                        new Verdict(judgements),
                        Judge.DEFINITIONS,
                        scenario.topology().places(),
                        remains.partings(),
                        options.replay(),
                        options.version(),
                        impact);
        return new Run(result, remains);
    }

    /// Whether a scenario is run in a JVM of its own, since programs run in it as they are.
    public static boolean isElsewhere(Scenario scenario) {
        return !ProgramJvms.isHere()
                && (scenario.programs().isPresent()
                        || scenario.protocol().actors().values().stream()
                                .anyMatch(Program.class::isInstance));
    }

    /// Has the simulation of a scenario run to its end.
    ///
    /// @param scenario with its faults drawn
    static Remains remains(Scenario scenario, Options options) {
        if (isElsewhere(scenario)) {
            return ProgramJvms.run(scenario, options);
        }
        var ready = ready(scenario, options.alteration(), options.replay(), options.agenda());
        if (scenario.programs().isEmpty()) {
            return remains(scenario, options, ready);
        }
        try (var memory = new ProgramMemory(ready.simulation)) {
            return memory.checked(remains(scenario, options, ready));
        }
    }

    private static Remains remains(Scenario scenario, Options options, Ready ready) {
        var alteration = options.alteration();
        var simulation = ready.simulation;
        var memory = new MemoryWatch(simulation);
        var failure = Optional.<SimulationException>empty();
        Ended ended;
        try {
            options.watcher().runs(Running.of(simulation));
            alteration.reroll().ifPresent(reroll -> reroll(simulation, reroll));
            ended = AbortWatch.of(scenario).run(simulation);
        } catch (SimulationException broken) {
            failure = memory.explains(broken) ? Optional.empty() : Optional.of(broken);
            ended =
                    Ended.byItself(
                            new Outcome(
                                    Outcome.Ending.STOPPED,
                                    simulation.now(),
                                    simulation.executed()));
        }
        return new Remains(
                simulation.trace(),
                simulation.fingerprint(),
                simulation.eventHash(),
                simulation.drawn(),
                ended.outcome(),
                ended.failed().stream().map(Threshold::toString).toList(),
                failure,
                memory.exhausted(),
                ready.world.truth().partings());
    }

    /// The fault of our own that broke the run down, if one did; the result is then what there was
    /// until that moment.
    public Optional<SimulationException> failure() {
        return remains.failure();
    }

    /// The program that has ended with an error before anything went wrong, if one did and nothing
    /// is expected of its exit code.
    public Optional<FalseStart> falseStart() {
        var judgements = result.verdict().judgements();
        return FalseStart.all(remains.trace()).stream()
                .filter(start -> judgements.contains(start.judgement()))
                .findFirst();
    }

    /// Whether all expectations held.
    public boolean held() {
        return failure().isEmpty() && result.verdict().answer() == Answer.HELD;
    }

    /// Fails, for a test, unless all expectations held, and says how it went.
    public Run mustHold() {
        failure()
                .ifPresent(broken -> {
                    throw broken;
                });
        if (!held()) {
            throw new AssertionError(summary());
        }
        return this;
    }

    /// How it went, on one screen.
    public String summary() {
        var text = new StringBuilder();
        try {
            new TextSummary(false).print(result, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /// Runs a simulation that is [#ready] to its end.
    public static void finish(Scenario scenario, Simulation simulation) {
        AbortWatch.of(scenario).run(simulation);
    }

    /// Where everything is before a scenario runs; nothing if it has no partitions, or if programs
    /// run in it.
    public static Optional<ClusterMap> start(Scenario scenario) {
        if (scenario.topology().partitions() == 0 || isElsewhere(scenario)) {
            return Optional.empty();
        }
        var ready = ready(scenario, Alteration.NONE, "", Agenda.LADDER);
        return ClusterMap.atStart(
                ready.simulation.trace(),
                scenario.topology().places(),
                ready.world.truth().doMembersLead());
    }

    /// A simulation in which everything is prepared, and which has run nothing yet.
    public static Simulation ready(Scenario scenario, String replay, Agenda agenda) {
        return ready(scenario, Alteration.NONE, replay, agenda).simulation;
    }

    /// The same for a run that goes another way from some times on, as far as chance decides: the
    /// planned times of faults are others already. The caller [reseeds][Simulation#reseed] it then.
    ///
    /// @param rerolls in order of time
    public static Simulation ready(Scenario scenario, List<Reroll> rerolls) {
        var simulation =
                new Simulation(
                        new Simulation.Settings(
                                scenario.seed(), scenario.limits().events(), "", Agenda.LADDER));
        simulation.within(() -> prepare(scenario.drawn(), Alteration.NONE, rerolls));
        return simulation;
    }

    private record Ready(Simulation simulation, World world) {}

    private static Ready ready(
            Scenario scenario, Alteration alteration, String replay, Agenda agenda) {
        var simulation =
                new Simulation(
                        new Simulation.Settings(
                                scenario.seed(), scenario.limits().events(), replay, agenda));
        var world = new AtomicReference<World>();
        simulation.within(() -> world.set(prepare(scenario.drawn(), alteration, List.of())));
        return new Ready(simulation, world.get());
    }

    /// Has the chances change where they are to.
    private static void reroll(Simulation simulation, Reroll reroll) {
        if (reroll.at().isAfter(SimTime.ZERO)) {
            simulation.runUntil(new SimTime(reroll.at().nanos() - 1));
        }
        simulation.reseed(reroll.seed());
    }

    private static World prepare(Scenario scenario, Alteration alteration, List<Reroll> rerolls) {
        var parts = new ArrayList<>(scenario.protocol().parts());
        scenario.programs().ifPresent(programs -> parts.addAll(programs.parts(scenario.phases())));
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
        var sizes = scenario.sizes();
        if (!sizes.isEmpty()) {
            NameService.of(world).observe(sizes);
        }
        world.coordinator().prevent(alteration.prevented());
        var phases = scenario.phases();
        var faults = new FaultPlan(world, scenario.budget());
        for (int i = 0; i < scenario.faults().size(); i++) {
            var planned = scenario.faults().get(i);
            var fault = faults.next(planned.fault());
            if (!alteration.without().contains(i)) {
                planned.plan(fault, phases, rerolls);
            }
        }
        var script = new Script(world);
        for (int i = 0; i < scenario.script().size(); i++) {
            var planned = scenario.script().get(i);
            if (alteration.unscripted().contains(i)) {
                script.skip();
            } else {
                script.plan(planned.action(), planned.at().plus(phases.warmup()));
            }
        }
        world.start();
        return world;
    }
}

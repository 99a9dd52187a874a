package io.faultline.scenario.program.execution;

import io.faultline.kernel.QueueKind;
import io.faultline.kernel.SimTime;
import io.faultline.model.RecordCopier;
import io.faultline.model.runtime.LoaderPool;
import io.faultline.model.runtime.NativeCodeObserver;
import io.faultline.model.runtime.TransformedClasses;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.code.OwnCode;
import io.faultline.scenario.definition.Alteration;
import io.faultline.scenario.execution.InProcessRunner;
import io.faultline.scenario.execution.InspectionPoints;
import io.faultline.scenario.execution.SimulationOutput;
import io.faultline.scenario.parse.ScenarioWriter;
import io.faultline.scenario.program.PreparedPrograms;
import io.faultline.scenario.program.Programs;
import io.faultline.scenario.worker.SimulationHandle;
import io.faultline.scenario.worker.TaintedJvmException;
import io.faultline.scenario.worker.WorkerJob;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// A request to a worker JVM to simulate one scenario. The scenario is sent as text, and the worker
/// parses it and runs it with [InProcessRunner].
///
/// @param scenario the scenario with its generated faults, as [ScenarioWriter] writes it
/// @param places the class path of the user's extensions that the scenario names
/// @param alteration as in [Run.Options], like `replay` and `queueKind`
/// @param tracesCalls whether the trace has every system call of native programs
/// @param steps the directory of the scenario's [CachedSteps]
record RunJob(
        String scenario,
        List<String> places,
        Alteration alteration,
        String replay,
        QueueKind queueKind,
        boolean tracesCalls,
        Optional<String> steps)
        implements WorkerJob<SimulationOutput> {

    /// How long an aborted run waits for its instrumented classes to be saved.
    private static final long SAVE_TIMEOUT_MILLIS = 30_000;

    static RunJob of(Scenario scenario, Run.Options options) {
        var whole =
                scenario.withPrograms(it ->
                        ((Programs) it)
                                .withPreparedCode(PreparedPrograms.of(Programs.codeIn(scenario))));
        var text = ScenarioWriter.write(whole);
        return new RunJob(
                text,
                OwnCode.places(),
                options.alteration(),
                options.replay(),
                options.queueKind(),
                false,
                StepsJob.findOrBuildCacheEntry(whole, text).map(Path::toString));
    }

    @Override
    public SimulationOutput run(Consumer<SimulationHandle> watcher) {
        return run(watcher, InspectionPoints.none());
    }

    @Override
    public boolean requiresJvmReplacement() {
        return NativeCodeObserver.shouldReplaceJvm();
    }

    /// The same run with every system call of native programs in its trace.
    RunJob withSyscallTracing() {
        return new RunJob(scenario, places, alteration, replay, queueKind, true, steps);
    }

    /// The same run up to and including a time.
    WorkerJob<SimulationOutput> endingAfter(SimTime last) {
        return new Prefix(this, last);
    }

    private record Prefix(RunJob job, SimTime last) implements WorkerJob<SimulationOutput> {
        @Override
        public SimulationOutput run(Consumer<SimulationHandle> watcher) {
            return job.run(watcher, InspectionPoints.endingAfter(last));
        }
    }

    private SimulationOutput run(Consumer<SimulationHandle> watcher, InspectionPoints stops) {
        var remains =
                LoaderPool.run(
                                () ->
                                        simulateWithoutCleanup(
                                                it -> watcher.accept(saving(it)), stops),
                                SimulationOutput::haveAllThreadsStopped)
                        .orElseThrow(TaintedJvmException::new);
        if (remains.haveAllThreadsStopped()) {
            TransformedClasses.saveAll();
        } else if (remains.memory().isEmpty()) {
            saveInstrumentedClasses();
        }
        return remains;
    }

    private static void saveInstrumentedClasses() {
        try {
            TransformedClasses.saveAllInBackground().join(SAVE_TIMEOUT_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Saves the instrumented classes at an interrupt, because a worker that does not stop in time
    /// is killed.
    private static SimulationHandle saving(SimulationHandle simulation) {
        return SimulationHandle.of(
                simulation::progress,
                simulation::startingHosts,
                () -> {
                    simulation.interrupt();
                    TransformedClasses.saveAllInBackground();
                });
    }

    /// Runs the simulation, and leaves its programs in memory.
    SimulationOutput simulateWithoutCleanup(
            Consumer<SimulationHandle> watcher, InspectionPoints stops) {
        return simulateWithoutCleanup(parseScenario(scenario, places), watcher, stops);
    }

    /// @param read the job's scenario
    SimulationOutput simulateWithoutCleanup(
            Scenario read, Consumer<SimulationHandle> watcher, InspectionPoints stops) {
        var entry = steps.map(Path::of);
        var cached = entry.map(CachedSteps::in);
        var runner =
                new InProcessRunner(it ->
                        WorkerRuntime.of(
                                it,
                                cached.map(steps -> steps.setupResultsByHost(entry.get()))
                                        .orElse(Map.of())));
        var options =
                new Run.Options(replay, "")
                        .altered(alteration)
                        .on(queueKind)
                        .watchedBy(watcher::accept);
        var output = runner.run(read, options, stops, tracesCalls);
        if (cached.isEmpty()) {
            return output;
        }
        var machine = output.machine().map(own -> own.withAdditionalFiles(cached.get().opened()));
        return RecordCopier.in(output, "machine", machine);
    }

    /// Reads a scenario in a worker, whose thread gets the class loader for its extensions.
    static Scenario parseScenario(String text, List<String> places) {
        Thread.currentThread()
                .setContextClassLoader(
                        OwnCode.loaderOfWorker(places.stream().map(Path::of).toList()));
        return new ScenarioParser(Judge.VOCABULARY)
                .parse(new Source("the scenario", text), Map.of());
    }
}

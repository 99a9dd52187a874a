package io.faultline.scenario.program.execution;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.runtime.patch.PatchedJdk;
import io.faultline.report.chart.ClusterMap;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.cache.CacheEntry;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.execution.DeterminismCheck;
import io.faultline.scenario.execution.InspectionPoints;
import io.faultline.scenario.execution.SimulationOutput;
import io.faultline.scenario.execution.SimulationRunner;
import io.faultline.scenario.execution.WorkerBypass;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.program.Programs;
import io.faultline.scenario.program.TransformedClassFiles;
import io.faultline.scenario.worker.AbandonedJobException;
import io.faultline.scenario.worker.JvmCommand;
import io.faultline.scenario.worker.WorkerJob;
import io.faultline.scenario.worker.WorkerJvmPool;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Executes simulations in worker JVMs, whose patched JDK runs programs in virtual time. Each
/// worker executes one run at a time.
final class ForkedRunner implements SimulationRunner {

    private static final long MIN_TIMEOUT_SECONDS = 60;
    private static final long MAX_TIMEOUT_SECONDS = 600;

    private static final Path HUGE_PAGES_SYSFS_DIRECTORY =
            Path.of("/sys/kernel/mm/transparent_hugepage");

    /// They start a worker when it is first needed.
    private static final WorkerJvmPool PATCHED_JDK_POOL =
            new WorkerJvmPool(ForkedRunner::patchedJvmCommand);

    private static final WorkerJvmPool LINKED_JDK_POOL =
            new WorkerJvmPool(() ->
                    WorkerImage.forCurrentBuild()
                            .flatMap(WorkerImage::workerCommand)
                            .orElseGet(ForkedRunner::patchedJvmCommand));

    private static final AtomicBoolean HAS_RUN_NATIVE_PROGRAMS = new AtomicBoolean();

    /// Whether all hosts but the declared clients are native.
    private final boolean areAllServersNative;

    ForkedRunner(boolean areAllServersNative) {
        this.areAllServersNative = areAllServersNative;
    }

    @Override
    public SimulationOutput run(Scenario scenario, Run.Options options) {
        var job = RunJob.of(scenario, options);
        if (areAllServersNative) {
            HAS_RUN_NATIVE_PROGRAMS.set(true);
        }
        return areAllServersNative && WorkerBypass.tryClaim(scenario, options)
                ? job.simulateWithoutCleanup(
                        scenario, options.watcher()::runs, InspectionPoints.none())
                : run(job, options);
    }

    private SimulationOutput run(WorkerJob<SimulationOutput> job, Run.Options options) {
        try {
            return (options.isFresh() ? pool().emptyCopy() : pool())
                    .run(
                            job,
                            options.watcher()::runs,
                            remains -> remains.haveAllThreadsStopped() && !options.isFresh(),
                            remains -> remains.memory().isPresent());
        } catch (AbandonedJobException _) {
            return SimulationOutput.ofKilledWorker();
        }
    }

    @Override
    public void expectManyRuns() {
        pool().run(new SeriesJob(), _ -> {}, _ -> true, _ -> false);
    }

    @Override
    public Trace traceUntil(Scenario scenario, SimTime until) {
        var options = new Run.Options("", "");
        return run(RunJob.of(scenario, options).endingAfter(until), options).trace();
    }

    @Override
    public DeterminismCheck checkDeterminism(Scenario scenario, String replay) {
        var drawn = scenario.drawn();
        var options = new Run.Options(replay, "");
        var check = DeterminismCheck.ofOutputs(queueKind -> run(drawn, options.on(queueKind)));
        if (check.isSame()
                || Programs.codeIn(scenario).stream().noneMatch(it -> it.settings().isNative())) {
            return check;
        }
        var traced =
                DeterminismCheck.ofOutputs(queueKind ->
                        run(RunJob.of(drawn, options.on(queueKind)).withSyscallTracing(), options));
        return RecordCopier.in(check, "observation", traced.observation().or(check::observation));
    }

    @Override
    public Optional<ClusterMap> initialPlacement(Scenario scenario) {
        return Optional.empty();
    }

    @Override
    public Optional<Run.Options> isolatedRerunOptions(Run.Options options) {
        return Optional.of(options.inFreshJvm());
    }

    @Override
    public Optional<Duration> defaultTimeout(Optional<Duration> budget) {
        long seconds = budget.map(Duration::toSeconds).orElse(MAX_TIMEOUT_SECONDS);
        return Optional.of(
                Duration.ofSeconds(Math.clamp(seconds, MIN_TIMEOUT_SECONDS, MAX_TIMEOUT_SECONDS)));
    }

    @Override
    public boolean runsShareHeap() {
        return false;
    }

    private WorkerJvmPool pool() {
        return areAllServersNative && WorkerImage.forCurrentBuild().isPresent()
                ? LINKED_JDK_POOL
                : PATCHED_JDK_POOL;
    }

    private static JvmCommand patchedJvmCommand() {
        return JvmCommand.of(jvmOptions(System.getProperty("os.name")));
    }

    /// Returns the JVM options of a worker.
    ///
    /// @param system the name of the operating system
    /// @throws ScenarioException if programs cannot run in virtual time on this machine
    static List<String> jvmOptions(String system) {
        if (!system.equals("Linux")) {
            throw cannotRunError(
                    "programs require Linux, but this is %s; use a Linux container: docker run --rm --volume \"$PWD:/work\" faultline run FILE (see docs/guide/install.md for the image)"
                            .formatted(system));
        }
        try {
            var jdk = PatchedJdk.key();
            var options = new ArrayList<>(PatchedJdk.optionsFor(patchDirectory(jdk)));
            options.add(TransformedClassFiles.cacheJvmOption(jdk));
            options.addAll(tuningOptions());
            return options;
        } catch (IllegalStateException e) {
            throw cannotRunError(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot build the patched JDK for programs", e);
        }
    }

    /// The directory of the patched JDK, which is built on first use.
    static Path patchDirectory(String key) throws IOException {
        return CacheEntry.of("jdk", key).get(PatchedJdk::make).toAbsolutePath();
    }

    /// The options of a worker that do not depend on how its JDK is patched.
    static List<String> tuningOptions() {
        var options = new ArrayList<String>();
        options.add("-Xmx" + Runtime.getRuntime().maxMemory());
        options.add("-XX:+UseSerialGC");
        // A program's time is spread over too many methods for C2 to pay off.
        options.add("-XX:TieredStopAtLevel=1");
        // Unloading classes and code requires tracing everything that is live, so let much
        // garbage accumulate first.
        options.add("-XX:MetaspaceSize=256m");
        options.add("-XX:ReservedCodeCacheSize=256m");
        // The JVM enlarges its symbol table too late for a program with many classes.
        options.add("-XX:+UnlockExperimentalVMOptions");
        options.add("-XX:SymbolTableSize=1048576");
        options.add("-XX:-UnlockExperimentalVMOptions");
        // Huge pages save about a tenth of the first run.
        if (Files.isDirectory(HUGE_PAGES_SYSFS_DIRECTORY)) {
            options.add("-XX:+UseTransparentHugePages");
        }
        options.add("-Xlog:disable");
        options.add("-Xlog:all=error:stderr");
        options.add("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"));
        options.add("-Djava.awt.headless=true");
        return options;
    }

    static boolean hasRunNativePrograms() {
        return HAS_RUN_NATIVE_PROGRAMS.get();
    }

    private static ScenarioException cannotRunError(String why) {
        var problems = new Problems();
        problems.add(Place.whole("faultline"), why);
        return ScenarioException.invalid(problems);
    }
}

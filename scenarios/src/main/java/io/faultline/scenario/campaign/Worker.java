package io.faultline.scenario.campaign;

import io.faultline.kernel.Agenda;
import io.faultline.kernel.Outcome;
import io.faultline.model.Changed;
import io.faultline.report.verdict.CheckKind;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.execution.Runner;
import io.faultline.scenario.guidance.Feedback;
import io.faultline.scenario.program.OwnCode;
import io.faultline.scenario.program.PreparedPrograms;
import io.faultline.scenario.worker.Running;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Makes runs of tasks, each in the thread that asks for it. There is one in each program that
/// makes runs, whatever engine gave it the tasks.
///
/// A run that memory ended beside others is made again alone, so what becomes of it does not depend
/// on the number of threads.
public final class Worker {

    /// Tasks of one scenario come one after the other, so few are needed at once.
    private static final int SCENARIOS = 64;

    private final int threads;
    private final Map<List<String>, ClassLoader> loaders = new ConcurrentHashMap<>();
    private final Map<Source, Scenario> scenarios = new Latest();
    private final ReadWriteLock company = new ReentrantReadWriteLock();
    private final Set<Running> running = ConcurrentHashMap.newKeySet();
    private final FreshRerun fresh = new FreshRerun();
    private volatile boolean interrupted;
    private volatile BiConsumer<RunRecord, Run> viewer = (_, _) -> {};

    /// The scenarios that were read last.
    private static final class Latest extends LinkedHashMap<Source, Scenario> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Source, Scenario> eldest) {
            return size() > SCENARIOS;
        }
    }

    /// What came of one attempt to make a run.
    ///
    /// @param lackedMemory whether memory ended it, so that it has to be made again alone
    private record Attempt<T>(Optional<T> kept, boolean lackedMemory) {}

    /// Keeps hold of a simulation for as long as it may be interrupted.
    private final class Hold implements Run.Watcher {
        private final Run.Watcher further;
        private Running simulation;

        Hold(Run.Watcher further) {
            this.further = further;
        }

        @Override
        public void runs(Running begun) {
            end(); // of an attempt in another JVM
            simulation = begun;
            running.add(begun);
            if (interrupted) {
                begun.interrupt();
            }
            further.runs(begun);
        }

        @Override
        public void judges() {
            further.judges();
        }

        void end() {
            if (simulation != null) {
                running.remove(simulation);
            }
        }
    }

    /// @param threads how many threads ask for runs at once
    public Worker(int threads) {
        this.threads = threads;
    }

    /// Shows each whole run of which a record is made to a viewer, once, before it is given away.
    ///
    /// @param viewer is called by several threads at once
    void showTo(BiConsumer<RunRecord, Run> viewer) {
        this.viewer = viewer;
    }

    /// Makes the run of a task, twice if that is asked for.
    ///
    /// @return nothing if the worker was interrupted meanwhile
    public Optional<RunRecord> record(Task task) {
        var first = record(task, options(task), viewer);
        if (task.twice() && first.filter(Predicate.not(RunRecord::isProvisional)).isPresent()) {
            var second = new FutureTask<>(() -> again(task, options(task).on(Agenda.HEAP)));
            Thread.ofPlatform().name("again").start(second);
            var again = result(second);
            first = first.flatMap(one -> again.map(one::comparedWith));
        }
        if (task.search().isEmpty() || first.filter(fresh::isNeeded).isEmpty()) {
            return first;
        }
        var failure = first.get();
        return Runner.of(scenario(task))
                .isolated(options(task))
                .map(options -> again(task, options).map(rerun -> fresh.compare(failure, rerun)))
                .orElse(first);
    }

    private Optional<RunRecord> again(Task task, Run.Options options) {
        return record(task, options, (_, _) -> {});
    }

    private Optional<RunRecord> record(
            Task task, Run.Options options, BiConsumer<RunRecord, Run> shown) {
        var scenario = scenario(task);
        var timeout = task.timeout().map(RunTimeout::new);
        try (var _ = timeout.orElse(null)) {
            return make(
                    scenario,
                    timeout.map(options::watchedBy).orElse(options),
                    run -> {
                        if (timeout.filter(RunTimeout::hasExpired).isPresent()
                                && run.result().outcome().ending() == Outcome.Ending.INTERRUPTED) {
                            return RunRecord.timedOut(task, run);
                        }
                        var record = record(task, scenario, run);
                        shown.accept(record, run);
                        return record;
                    });
        } catch (ScenarioException e) {
            throw e;
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            return Optional.of(RunRecord.brokenDown(task, e));
        }
    }

    private static RunRecord record(Task task, Scenario scenario, Run run) {
        if (task.search().isEmpty() || scenario.programs().isEmpty()) {
            return RunRecord.of(task, run);
        }
        var programs = PreparedPrograms.of(scenario.programs().get().code());
        var assertions = SearchAssertions.of(programs.assertions().coverage(run.result().trace()));
        var judged = assertions.defer(run);
        var plain = RunRecord.of(task, judged);
        var log =
                plain.signature().isClean() || plain.isViolation()
                        ? judged.result().logProfile()
                        : Optional.empty();
        var record = Changed.in(plain, "assertions", assertions, "log", log);
        var trace = run.result().trace();
        return task.guided().isEmpty() || record.isProvisional()
                ? record
                : record.with(Feedback.of(trace, scenario.asRun(trace).phases()));
    }

    /// Makes the run of a task once, and keeps of it, whose trace may be large, what the caller
    /// wants. An exception from preparing, judging or reducing it is thrown.
    ///
    /// @return nothing if the worker was interrupted meanwhile
    public <T> Optional<T> make(Task task, Function<Run, T> reduction) {
        return make(scenario(task), options(task), reduction);
    }

    /// Makes a run of a scenario whose classes the thread finds, as [#make(Task, Function)].
    public <T> Optional<T> make(
            Scenario scenario, Run.Options options, Function<Run, T> reduction) {
        boolean isAlone = threads == 1 || !Runner.of(scenario).sharesHeap();
        var first = make(scenario, options, reduction, isAlone, company.readLock());
        return first.lackedMemory()
                ? make(scenario, options, reduction, true, company.writeLock()).kept()
                : first.kept();
    }

    /// @param last whether it is not made again, even if memory ends it
    /// @param place what has to be held for as long as the run takes
    private <T> Attempt<T> make(
            Scenario scenario,
            Run.Options options,
            Function<Run, T> reduction,
            boolean last,
            Lock place) {
        place.lock();
        var hold = new Hold(options.watcher());
        try {
            var run = Run.of(scenario, options.watchedBy(hold));
            if (interrupted) {
                return new Attempt<>(Optional.empty(), false);
            }
            return !last && lackedMemory(run)
                    ? new Attempt<>(Optional.empty(), true)
                    : new Attempt<>(Optional.of(reduction.apply(run)), false);
        } finally {
            hold.end();
            place.unlock();
        }
    }

    /// Gives up what is being run, and makes no more runs. May be called from any thread.
    public void interrupt() {
        interrupted = true;
        running.forEach(Running::interrupt);
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    private static boolean lackedMemory(Run run) {
        return run.result().verdict().judgements().stream()
                .anyMatch(judgement -> judgement.is(CheckKind.MEMORY));
    }

    private static Run.Options options(Task task) {
        return new Run.Options(task.command(), "").altered(task.alteration());
    }

    /// The scenario of a task, whose classes this thread finds from now on.
    private Scenario scenario(Task task) {
        if (!task.classPath().equals(OwnCode.places())) {
            Thread.currentThread()
                    .setContextClassLoader(
                            loaders.computeIfAbsent(task.classPath(), Worker::loader));
        }
        var source = source(task);
        var scenario = known(source).orElseGet(() -> parse(source));
        synchronized (scenarios) {
            scenarios.put(source, scenario);
        }
        return task.guided().isPresent() ? scenario : scenario.withSeed(task.seed());
    }

    private Optional<Scenario> known(Source source) {
        synchronized (scenarios) {
            return Optional.ofNullable(scenarios.get(source));
        }
    }

    private static ClassLoader loader(List<String> classPath) {
        return OwnCode.loader(classPath.stream().map(Path::of).toList());
    }

    /// The same text may name classes of different places.
    private static Source source(Task task) {
        return new Source(
                Stream.concat(Stream.of("task"), task.classPath().stream())
                        .collect(Collectors.joining(" with ")),
                task.scenario());
    }

    private static Scenario parse(Source source) {
        return new ScenarioParser(Judge.VOCABULARY).parse(source, Map.of());
    }

    private static <T> T result(FutureTask<T> task) {
        boolean called = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    called = true;
                } catch (ExecutionException e) {
                    throw new IllegalStateException(
                            "the rerun failed with an internal error", e.getCause());
                }
            }
        } finally {
            if (called) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

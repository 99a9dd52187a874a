package io.faultline.scenario.watch;

import io.faultline.model.Kind;
import io.faultline.report.html.Page;
import io.faultline.report.page.HtmlReport;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.cache.CacheEntry;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.code.OwnCode;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.entity.BoundedCache;
import io.faultline.scenario.entity.EntityLoader;
import io.faultline.scenario.execution.SimulationRunner;
import io.faultline.scenario.format.Problem;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.watch.WatchedScenario.SeedRange;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/// The work that follows one save: reloads the user's classes, runs or searches the scenario, and
/// tells the [WatchRunner], which ignores a round once a newer one has begun.
final class Round {

    private final WatchRunner runner;
    private final WatchedScenario watched;
    private final Stopwatch stopwatch;

    Round(WatchRunner runner, WatchedScenario watched, Stopwatch stopwatch) {
        this.runner = runner;
        this.watched = watched;
        this.stopwatch = stopwatch;
    }

    /// Needs a separate thread, whose context class loader it replaces.
    void run() {
        // What is cached about the user's classes belongs to this loader, so none of it is stale.
        Thread.currentThread().setContextClassLoader(OwnCode.loader(List.of()));
        try {
            showNeutral("Reading " + watched.file());
            var written = runner.build(this);
            SimulationRunner.of(written.scenario()).expectManyRuns();
            if (watched.search().isPresent()) {
                search(written.scenario(), watched.search().get());
            } else {
                runOnce(written);
            }
            warmUpCompiler(written.scenario());
        } catch (CancellationException _) {
            // A newer round has replaced this one.
        } catch (ScenarioException e) {
            showFailure(
                    e.isMissing() ? "A file is missing" : "The scenario is invalid", e.problems());
        } catch (RuntimeException | Error e) {
            showFailure(
                    "The run failed with an exception",
                    List.of(new Problem(watched.file().toString(), 0, 0, e.toString(), "")));
        } finally {
            BoundedCache.release(Thread.currentThread().getContextClassLoader());
        }
    }

    private void showNeutral(String headline) {
        runner.show(this, it -> it.next(WatchRunner.NEUTRAL_TONE, headline, "", List.of()));
    }

    private void runOnce(ParsedScenario written) {
        var scenario =
                watched.seedOverride()
                        .map(written.scenario()::withSeed)
                        .orElseGet(written::scenario);
        var activity = new SingleRun(scenario, stopwatch);
        runner.begin(this, activity);
        showNeutral("Running " + scenario.name());
        var run = execute(scenario, activity);
        runner.showReport(this, render(run));
        var headline = run.summary().lines().findFirst().orElseThrow();
        var took = stopwatch.elapsed();
        var notes = problemOf(run, written).map(Problem::withExcerpt).stream().toList();
        var tone = Kind.name(run.result().conclusion().status().tone());
        var details = "seed " + scenario.seed() + ", in " + took;
        runner.end(this);
        runner.show(this, it -> it.next(tone, headline, details, notes));
        runner.say(this, headline + " (" + took + ")");
        notes.forEach(it -> runner.say(this, it));
    }

    private Run execute(Scenario scenario, SingleRun activity) {
        return Run.of(
                scenario.drawn(),
                new Run.Options(watched.replayCommand(scenario.seed()), runner.version())
                        .watchedBy(activity));
    }

    private static Optional<Problem> problemOf(Run run, ParsedScenario written) {
        var message =
                run.failure()
                        .map(Throwable::getMessage)
                        .or(() -> run.limitation().map(Judgement::finding));
        if (message.isPresent()) {
            return Optional.of(new Problem(written.scenario().name(), 0, 0, message.get(), ""));
        }
        return run.falseStart()
                .map(it ->
                        written.places()
                                .nearestPosition("programs." + it.programName() + ".main")
                                .problem(it.description()));
    }

    private static String render(Run run) {
        try {
            var folder = Files.createTempDirectory("faultline-watch-");
            try {
                return Files.readString(new HtmlReport().write(run.result(), folder));
            } finally {
                CacheEntry.deleteRecursively(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void search(Scenario scenario, SeedRange range) {
        var name = scenario.name();
        var search = new SeedSearch(scenario, range, watched.runCommand(), stopwatch);
        runner.begin(this, search);
        showNeutral("Searching " + name);
        runner.say(this, "searching %s, seeds %s".formatted(name, range.seeds()));
        var failure =
                search.run(runner.failingSeeds().before(range.seeds()), it -> announce(name, it));
        if (failure.isEmpty()) {
            runner.requireNewest(this);
            show(SearchNotice.ofRange(name, search.tally(), watched, stopwatch));
        }
        var shown = failure.or(search.tally()::lowestInconclusive);
        // A run that left no trace, such as that of a runaway entity, has no report.
        if (shown.filter(it -> RunRecord.NOTHING.equals(it.fingerprint())).isPresent()) {
            runner.showReport(this, new Page("This run has no report").render(_ -> {}));
            return;
        }
        // After a clean range, this also warms up the code that the next failure needs.
        long seed = shown.map(RunRecord::seed).orElseGet(range.seeds().iterator()::next);
        var activity = new SingleRun(scenario, stopwatch);
        runner.beginQuietly(this, activity);
        var run = execute(scenario.withSeed(seed), activity);
        runner.showReport(this, render(run));
        if (failure.filter(RunRecord::isViolation).isPresent() && run.held()) {
            runner.say(
                    this,
                    "seed %s held when it was rerun for its report; look for nondeterminism with check --determinism"
                            .formatted(seed));
        }
    }

    private void announce(String name, RunRecord record) {
        var notice = SearchNotice.ofSeed(name, record, watched, stopwatch);
        if (record.isFailure()) {
            runner.failingSeeds().add(record.seed());
            show(notice);
        } else {
            runner.say(this, notice.text());
        }
    }

    private void show(SearchNotice notice) {
        runner.end(this);
        runner.show(
                this,
                it -> it.next(notice.tone(), notice.headline(), notice.time(), notice.lines()));
        runner.say(this, notice.text());
    }

    private void showFailure(String headline, List<Problem> problems) {
        var notes = problems.stream().map(Problem::withExcerpt).toList();
        runner.end(this);
        runner.show(
                this,
                it ->
                        it.next(
                                "violated",
                                headline,
                                it.reportCount() > 0 ? "the previous run is shown below" : "",
                                notes));
        notes.forEach(it -> runner.say(this, it));
    }

    /// The classes may have come from the cache, so that the next save would meet a cold compiler.
    private void warmUpCompiler(Scenario scenario) {
        runner.requireNewest(this);
        try {
            scenario.entities()
                    .map(it -> EntityLoader.sourcesOf(it.entities()))
                    .ifPresent(it -> it.warmUpCompiler(() -> runner.isNewest(this)));
        } catch (IllegalArgumentException _) {
            // The sources have just been edited. The next round reports the error.
        }
    }
}

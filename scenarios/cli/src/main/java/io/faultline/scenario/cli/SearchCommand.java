package io.faultline.scenario.cli;

import io.faultline.model.Probability;
import io.faultline.report.Result;
import io.faultline.report.Unchecked;
import io.faultline.report.WholeFile;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Printable;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.BaselineFailure;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Engine;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.code.OwnCode;
import io.faultline.scenario.definition.ProgramSection;
import io.faultline.scenario.execution.SimulationRunner;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;
import io.faultline.scenario.guidance.EpisodeRun;
import io.faultline.scenario.guidance.GuidedPlanner;
import io.faultline.scenario.parse.ScenarioPathRewriter;
import io.faultline.scenario.parse.ScenarioWriter;
import io.faultline.scenario.search.FirstFailureReports;
import io.faultline.scenario.search.GuidedRounds;
import io.faultline.scenario.search.GuidedScenarios;
import io.faultline.scenario.search.MeasurementPool;
import io.faultline.scenario.search.PoolFile;
import io.faultline.scenario.search.Sample;
import io.faultline.scenario.search.Search;
import io.faultline.scenario.search.SearchReport;
import io.faultline.scenario.search.SearchTally;
import io.faultline.scenario.search.Shrinks;
import io.faultline.scenario.search.Strategy;
import io.faultline.scenario.shrink.Shrink;
import io.faultline.scenario.store.CampaignDirectory;
import io.faultline.scenario.store.FailureResults;
import io.faultline.scenario.store.MachineLog;
import io.faultline.scenario.store.PeriodicWriter;
import io.faultline.scenario.worker.StartupReporter;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// `faultline search`: one scenario, many seeds.
@Command(
        name = "search",
        description = {
            "Runs a scenario with many seeds on all cores, and groups the failures.",
            "The exit code is the most severe one among all runs, in this order: 5, 70, 1, 3, 4, 2,"
                    + " 0."
        })
final class SearchCommand extends Subcommand {

    /// After a crash, about this much work is repeated for its measurements.
    private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(5);

    @Mixin private ScenarioSource source;
    @Mixin private Jobs jobs;
    @Mixin private EngineOptions engines;
    @Mixin private ProgressOptions progress;
    @Mixin private CampaignOptions campaigns;
    @Mixin private SeedShardOptions shards;

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description =
                    "The seeds, such as 1..1000, 0x10..0x1f or 7,9; a single number is one seed."
                            + " Default with --budget: 1 upwards.",
            converter = OptionConverters.SeedSet.class)
    private Seeds seeds;

    @Option(
            names = "--guided",
            description =
                    "For programs and entities with random faults: tries each fault at each kind of"
                        + " call, aims faults at the log lines, file operations and connections of"
                        + " earlier runs, and varies the runs that reached new coverage. Each"
                        + " failure is written as a scenario file.")
    private boolean guided;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description = "Starts no new runs after this time, such as 10m.",
            converter = OptionConverters.TimeBudget.class)
    private Duration budget;

    @Option(
            names = "--run-timeout",
            paramLabel = "TIME",
            description =
                    "The time limit per seed; for programs, waiting for a processor does not count."
                        + " A run that exceeds it is inconclusive, and --resume runs it again."
                        + " Default for programs: 10m, or --budget if that is less, but at least"
                        + " 1m. Models have no default: limits.events bounds them.",
            converter = OptionConverters.TimeBudget.class)
    private Duration runTimeout;

    @Option(
            names = "--until-stable",
            paramLabel = "N",
            description =
                    "Stops after N consecutive seeds that find no new kind of failure, no new"
                            + " combination of fault and recovery phase and, with --guided, no new"
                            + " coverage.")
    private Long stable;

    @Option(
            names = "--stop-on",
            paramLabel = "first|N|never",
            defaultValue = "never",
            description = "Stops after this number of failures. Default: never.")
    private String stopOn;

    @Option(
            names = "--shrink",
            description =
                    "Shrinks the first failure of each kind, like the shrink command, and writes"
                            + " the scenarios and tests to shrunk/ in the output directory.")
    private boolean shrink;

    @Option(
            names = "--shrink-budget",
            paramLabel = "TIME",
            description =
                    "With --shrink: the total time for shrinking, after which the best results so"
                            + " far are kept. Default: 1m.",
            converter = OptionConverters.TimeBudget.class)
    private Duration shrinkBudget;

    @Option(
            names = "--recheck",
            paramLabel = "SHARE",
            defaultValue = "5%",
            description =
                    "The fraction of runs that are checked for determinism by running them twice,"
                        + " on different threads and with different event queues. Default: 5%%.",
            converter = OptionConverters.Share.class)
    private Probability recheck;

    @Option(
            names = "--allow-vacuous",
            description =
                    "Does not exit with 2 for runs in which no fault took effect or an event under"
                        + " 'sometimes' did not occur. A search in which no fault took effect in"
                        + " any run still exits with 2.")
    private boolean allowVacuous;

    @Option(
            names = "--samples",
            description =
                    "Measures every metric of every seed and stores it in runs.ndjson, for compare"
                        + " and export. Slower for entities. Default for models and entities: the"
                        + " first 20 seeds.")
    private boolean samples;

    @Option(names = "--json", description = "Prints summary.json instead of the summary.")
    private boolean json;

    private final Set<Signature> announced = ConcurrentHashMap.newKeySet();

    @Override
    public Integer call() throws IOException {
        if (shrinkBudget != null && !shrink) {
            throw new UsageException("--shrink-budget requires --shrink");
        }
        var written = source.written();
        var scenario = written.scenario();
        if (guided && !GuidedPlanner.appliesTo(scenario)) {
            throw new UsageException(
                    !scenario.system().hasHosts()
                            ? "--guided requires a scenario with programs or entities, but %s has none; search it without --guided"
                                    .formatted(scenario.name())
                            : "--guided requires random faults, but %s generates none; add --swarm, or check swarm.faults and phases.chaos"
                                    .formatted(scenario.name()));
        }
        var plan =
                new Search.Plan(
                        scenario,
                        OwnCode.places(),
                        "./faultline run " + source.arguments(),
                        seeds(),
                        failures(),
                        stable(),
                        Optional.ofNullable(budget),
                        recheck,
                        runTimeout(scenario),
                        strategy(scenario));
        if (engines.needsSparkSubmit()) {
            return engines.runViaSparkSubmit();
        }
        var here = jobs.engine();
        campaigns.recordBuild(List.of(scenario));
        var folder = campaigns.resultsDirectory(CampaignDirectory.Kind.SEARCH, scenario.name());
        try (var engine = engines.engine(jobs, here);
                var log =
                        shards.openLog(campaigns, folder, plan.storedDescription(Version.text()))) {
            remarkOnOthers(plan, folder, log);
            var search = prepareSearch(plan, here, folder.path());
            var files = new GuidedScenarios(written, folder.path());
            return search(search, engine, here, folder, log, files);
        }
    }

    private Strategy strategy(Scenario scenario) {
        if (!guided) {
            return Strategy.RANDOM;
        }

        return scenario.system() instanceof ProgramSection ? Strategy.EPISODES : Strategy.COVERAGE;
    }

    /// Runs programs without faults, and writes that scenario if it fails.
    private Search prepareSearch(Search.Plan plan, LocalEngine here, Path results)
            throws IOException {
        var file = results.resolve(BaselineFailure.SCENARIO_FILE);
        var baseline = Optional.<BaselineFailure>empty();
        var calls = new ArrayList<SeenCall>();
        Consumer<Result> callReader =
                it -> calls.addAll(new EpisodeRun(List.of(), List.of(), it).calls());
        if (BaselineFailure.appliesTo(plan.scenario())) {
            progress.printHint("running once without faults");
            try (var reporter =
                    new StartupReporter(it -> progress.printHint(Printable.sanitize(it)))) {
                baseline =
                        BaselineFailure.detect(
                                plan.scenario(),
                                here,
                                plan.timeout(),
                                reporter::watch,
                                Optional.of(callReader)
                                        .filter(_ -> plan.strategy() == Strategy.EPISODES));
            }
        }
        if (baseline.isPresent()) {
            var text = ScenarioWriter.write(baseline.get().scenario());
            WholeFile.write(file, ScenarioPathRewriter.toRelative(results, text));
        } else {
            Files.deleteIfExists(file);
        }
        var pools = new ArrayList<MeasurementPool>();
        for (var stored : shards.storedDirectories(campaigns)) {
            pools.addAll(PoolFile.read(stored));
        }
        return new Search(
                plan, baseline, calls, samples ? Sample.EVERY_SEED : Sample.of(plan), pools);
    }

    /// @param engine makes the runs
    /// @param here shrinks failures
    private int search(
            Search search,
            Engine engine,
            LocalEngine here,
            CampaignDirectory folder,
            RunLog log,
            GuidedScenarios files)
            throws IOException {
        var plan = search.plan();
        long earlier = log.size(plan.seeds());
        long start = System.nanoTime();
        var version = folder.versionStamp().toString();
        var failures = new FailureResults(files, Version.text());
        boolean hasHosts = plan.scenario().system().hasHosts();
        var timelines =
                hasHosts
                        ? new FirstFailureReports(
                                folder.path(),
                                (record, run, place) -> {
                                    failures.write(record, run, place);
                                    announce(record, run, place);
                                })
                        : new FirstFailureReports(folder.path(), Version.text());
        var machine = new MachineLog();
        here.showTo((record, run) -> {
            machine.add(run);
            timelines.writeIfFirstFailure(record, run);
        });
        var campaign = new Campaign(search, log, engine, plan.budget());
        var tally = new SearchTally(search, log);
        campaign.showTo(tally::add);
        Unchecked.Action checkpoint = () -> PoolFile.write(folder.path(), search.checkpoint());
        try (var checkpoints =
                new PeriodicWriter(CHECKPOINT_INTERVAL, CHECKPOINT_INTERVAL, checkpoint)) {
            return campaigns.run(
                    campaign,
                    folder,
                    progress,
                    () ->
                            howFar(
                                    plan.seeds(),
                                    earlier,
                                    campaign.executedRuns(),
                                    System.nanoTime() - start,
                                    tally,
                                    here.unconfirmedFailures().size(),
                                    search.pendingRepetitions()),
                    words -> search.interimReportHtml(version, words, folder.path()),
                    outsideEvents -> {
                        checkpoints.stop();
                        checkpoint.run();
                        var found =
                                new SearchReport(
                                                search,
                                                campaign.stopReason().orElseThrow(),
                                                version)
                                        .withUncounted(log, here.unconfirmedFailures());
                        timelines.retainReported(found);
                        files.write(found);
                        machine.writeManifest(folder.path(), earlier > 0);
                        if (hasHosts && !here.isInterrupted()) {
                            failures.writeMissingResults(
                                    found, search.passingRuns(), here, stderr()::println);
                        }
                        var report = shrink ? new Shrinks(here, shrinkBudget()).of(found) : found;
                        return write(
                                report.concludedWith(allowVacuous, outsideEvents.get()), folder);
                    });
        }
    }

    /// Reports a new kind of failure at once; its rerun in a fresh JVM takes seconds.
    private void announce(RunRecord record, Run run, Path place) throws IOException {
        if (record.isViolation() && announced.add(record.signature())) {
            var command =
                    record.guidance().isPresent()
                            ? "./faultline run " + source.arguments(place.resolve("scenario.yaml"))
                            : run.result().replay();
            campaigns.printAboveProgress(() -> {
                progress.printHint(
                        "seed %s: %s%s"
                                .formatted(
                                        record.seed(),
                                        Signature.inWords(record.signature().text()),
                                        run.result().entityDetails().isPresent()
                                                ? ""
                                                : " (not yet confirmed in a fresh JVM)"));
                progress.printHint("  report:    " + place.resolve("report.html"));
                progress.printHint("  reproduce: " + Launcher.in(Path.of(""), command));
            });
        }
    }

    private CampaignOptions.Written write(SearchReport report, CampaignDirectory folder)
            throws IOException {
        folder.write(report);
        return new CampaignOptions.Written(
                json
                        ? report.json()
                        : Launcher.rewriteReproduceLines(
                                Path.of(""), report.text(Optional.of(folder.path()))),
                report.exitCode(),
                () -> hint(report, folder.path()));
    }

    /// Says what can be done next about the gravest failure.
    private void hint(SearchReport report, Path results) throws IOException {
        var first = report.firstFailingSeeds().firstEntry();
        if (first == null) {
            if (report.baseline().isEmpty()
                    && !guided
                    && GuidedPlanner.appliesTo(report.plan().scenario())) {
                progress.printHint("to aim faults at what the system does, add --guided");
            }
            if (report.baseline().isPresent()) {
                progress.suggestCommand(
                        report.hasFailures() ? "explain" : "run",
                        source.arguments(results.resolve(BaselineFailure.SCENARIO_FILE)));
            }
            return;
        }
        var group = report.summary().groups().get(first.getKey());
        var failure =
                source.arguments(results)
                        + " --seed "
                        + first.getValue()
                        + Shrink.argumentsFor(group.check());
        var shrunk = Optional.ofNullable(report.shrunk().get(first.getKey()));
        // Among redundant faults, an explanation cannot single out the ones that did the damage.
        var simplest =
                shrunk.isPresent() && report.plan().scenario().system().shrinkRules().keepsSystem()
                        ? source.arguments(results.resolve(SearchReport.file(group)))
                                + Shrink.argumentsFor(shrunk.get().shrunk().check())
                        : failure;
        if (report.exitCode() != Exit.INTERNAL) {
            progress.suggestCommand("explain", simplest);
        }
        if (!shrink) {
            progress.suggestCommand("shrink", failure);
        }
    }

    private Optional<Duration> runTimeout(Scenario scenario) {
        return Optional.ofNullable(runTimeout)
                .or(() ->
                        SimulationRunner.of(scenario).defaultTimeout(Optional.ofNullable(budget)));
    }

    private Duration shrinkBudget() {
        return shrinkBudget == null ? Duration.ofMinutes(1) : shrinkBudget;
    }

    /// What a search that goes on has run before, but is not about now.
    private void remarkOnOthers(Search.Plan plan, CampaignDirectory results, RunLog log) {
        long others = log.size() - log.size(plan.seeds());
        if (others > 0) {
            printNote(
                    "ignoring %s in %s with seeds outside %s"
                            .formatted(
                                    Quantity.count(others, "earlier run"),
                                    results.path(),
                                    plan.seeds()));
        }
    }

    private Seeds seeds() {
        if (seeds == null && budget == null) {
            throw new UsageException(
                    "search requires seeds, as in --seeds 1..1000, or a time limit, as in --budget"
                            + " 10m");
        }
        var part = shards.selectSeeds(seeds == null ? Seeds.ENDLESS : seeds);
        return guided ? inBlocks(part) : part;
    }

    private static Seeds inBlocks(Seeds part) {
        if (part.ranges().size() > 1) {
            throw new UsageException(
                    "--guided requires one range of seeds, as in --seeds 1..1000; got "
                            + part.part(1, 1));
        }
        var blocks = part.inBlocksOf(GuidedRounds.SEEDS_PER_CORPUS);
        if (blocks.count() == 0) {
            throw new UsageException(
                    "with --guided, each shard runs blocks of %s seeds, so none of %s is left for shard %s; use more seeds or fewer shards"
                            .formatted(
                                    GuidedRounds.SEEDS_PER_CORPUS, part.part(1, 1), part.part()));
        }
        return blocks;
    }

    private OptionalLong stable() {
        if (stable == null) {
            return OptionalLong.empty();
        }
        UsageException.requireAtLeast(1, "--until-stable", stable);
        return OptionalLong.of(stable);
    }

    private OptionalLong failures() {
        return switch (stopOn) {
            case "never" -> OptionalLong.empty();
            case "first" -> OptionalLong.of(1);
            default -> {
                if (!stopOn.matches("[1-9][0-9]{0,17}")) {
                    throw new UsageException(
                            "--stop-on must be first, never or a number of failures; got '%s'"
                                    .formatted(stopOn));
                }
                yield OptionalLong.of(Long.parseLong(stopOn));
            }
        };
    }

    /// @param earlier how many runs there were before
    /// @param made how many were made since
    /// @param nanos how long that took
    /// @param unconfirmed how many failures are being reduced or repeated
    /// @param unmeasured how many runs wait to be repeated for their measurements
    private static HowFar howFar(
            Seeds seeds,
            long earlier,
            long made,
            long nanos,
            SearchTally tally,
            int unconfirmed,
            long unmeasured) {
        long runs = earlier + made;
        long of = seeds.count();
        double rate = made / Math.max(1e-9, nanos / 1e9);
        boolean endless = of == Long.MAX_VALUE;
        var json =
                String.format(
                        Locale.ROOT,
                        "{\"runs\":%d,%s\"perSecond\":%.1f,\"failures\":%d,\"signatures\":%d}",
                        runs,
                        endless ? "" : "\"of\":" + of + ",",
                        rate,
                        tally.failureCount(),
                        tally.signatureCount());
        var words =
                "search %s%s seeds | %s | %s%s"
                        .formatted(
                                Quantity.count(runs),
                                endless ? "" : "/" + Quantity.count(of),
                                String.format(Locale.ROOT, "%.1f/s", rate),
                                tally.describe(unconfirmed),
                                unmeasured == 0
                                        ? ""
                                        : " | " + Quantity.count(unmeasured) + " to measure again");
        if (endless) {
            return HowFar.of(words, json);
        }
        return HowFar.of(
                runs,
                of,
                made == 0
                        ? words
                        : words + String.format(Locale.ROOT, " | eta %.0f s", (of - runs) / rate),
                json);
    }
}

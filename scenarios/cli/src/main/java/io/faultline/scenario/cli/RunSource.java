package io.faultline.scenario.cli;

import io.faultline.report.Unchecked;
import io.faultline.report.program.PassingRuns;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.index.ResultsIndex;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.shrink.ShrinkReport;
import io.faultline.scenario.store.BuildManifest;
import io.faultline.scenario.store.CampaignDirectory;
import io.faultline.scenario.store.Recorded;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Which single run a command is about: a scenario and a seed, or a folder of results that says
/// both.
final class RunSource {

    @Mixin private ScenarioSource source;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            description =
                    "The random seed, in decimal or hexadecimal (0x…). Default: the seed in the"
                            + " results, or the scenario's seed.",
            converter = OptionConverters.Seed.class)
    private Long seed;

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    /// The run that is meant.
    ///
    /// @param parsed its file, with the changes of the command line
    /// @param scenario what is run, with its seed
    /// @param before how it went before, if that is known and it is to go in the same way
    /// @param replay the command that repeats it, but for its seed
    /// @param isRebuilt whether a jar, class, source or file has changed since then
    record Meant(
            ParsedScenario parsed,
            Scenario scenario,
            Optional<Recorded> before,
            String replay,
            boolean isRebuilt) {
        String command() {
            return replay + " --seed " + scenario.seed();
        }

        /// The directory of its earlier results.
        Optional<Path> directory() {
            return before.map(it -> it.scenario().toAbsolutePath().getParent());
        }

        /// The fingerprint that the run had before, if that is known.
        Optional<String> fingerprint() {
            return before.flatMap(Recorded::fingerprint);
        }

        /// Prints how a rerun [compares][RerunComparison] with the stored run.
        ///
        /// @return whether it has diverged, so that nothing can be said of the stored run
        boolean isLost(Run rerun, PrintWriter err) {
            var comparison = new RerunComparison(before, Optional.empty(), rerun);
            comparison.print(err);
            if (comparison.hasDiverged()) {
                err.println("reproduce: " + command());
            }
            return comparison.hasDiverged();
        }
    }

    /// The directory that was named, if it has the results of exactly the run that is meant. The
    /// scenario is not read, so its jars and sources need not exist any more.
    Optional<Path> results() {
        return recorded()
                .filter(run -> run.fingerprint().isPresent() && !source.isChanged())
                .map(run -> run.scenario().resolveSibling(""))
                .filter(directory -> Files.exists(directory.resolve("result.json")));
    }

    /// The passing runs of the search that was named, or that contains what was named.
    PassingRuns passingRuns() throws IOException {
        return new File(source.name()).exists()
                ? CampaignDirectory.passingRunsFor(Path.of(source.name()))
                : new PassingRuns();
    }

    /// The arguments that name another file, with the same class path.
    String arguments(Path file) {
        return source.arguments(file);
    }

    /// Uses the latest failure in the default results directory if nothing was named.
    void defaultToLatestFailure() {
        source.defaultTo(() -> {
            var failure =
                    Unchecked.get(new ResultsIndex(ResultsIndex.DEFAULT_DIRECTORY)::latestFailure)
                            .orElseThrow(() ->
                                    new UsageException(
                                            "no failed run in %s; name a scenario or a results directory"
                                                    .formatted(ResultsIndex.DEFAULT_DIRECTORY)));
            spec.commandLine().getErr().println("faultline: using the latest failure, " + failure);
            return failure.toString();
        });
    }

    Meant read() {
        return recorded()
                .map(this::recorded)
                .orElseGet(() -> {
                    if (new File(source.name()).isDirectory()) {
                        throw noResultsIn(Path.of(source.name()));
                    }
                    var parsed = source.written();
                    var scenario = parsed.scenario();
                    return new Meant(
                            parsed,
                            seed == null ? scenario : scenario.withSeed(seed),
                            Optional.empty(),
                            "./faultline run " + source.arguments(),
                            false);
                });
    }

    private ScenarioException noResultsIn(Path directory) {
        var shrunk = directory.resolve(ShrinkReport.SCENARIO_FILE);
        return ScenarioException.missing(
                source.name(),
                "this directory contains no results of a run or search"
                        + (Files.exists(shrunk) ? "; name the shrunk scenario, " + shrunk : ""));
    }

    private Meant recorded(Recorded run) {
        var err = spec.commandLine().getErr();
        run.remark().ifPresent(remark -> err.println("faultline: " + remark));
        if (!run.madeBy().isOnlyVersion(Version.text())) {
            err.println(
                    "faultline: these results come from %s, but this is %s; a seed repeats only within one version"
                            .formatted(run.madeBy().describe(), Version.text()));
        }
        source.startWith(run.settings());
        var parsed = source.written(run.source(), Map.of());

        var scenario = parsed.scenario().withSeed(run.seed());
        var changes = changes(run, scenario);
        changes.ifPresent(
                it -> err.println("faultline: these results come from a different build: " + it));
        return new Meant(
                parsed,
                scenario,
                Optional.of(run).filter(_ -> !source.isChanged()),
                "./faultline run " + source.arguments(run.scenario().toString(), Map.of()),
                changes.isPresent());
    }

    private static Optional<String> changes(Recorded run, Scenario scenario) {
        return Unchecked.get(() -> BuildManifest.in(run.scenario().resolveSibling("")))
                .flatMap(stored -> stored.describeChanges(BuildManifest.of(Stream.of(scenario))));
    }

    private Optional<Recorded> recorded() {
        try {
            return Recorded.find(Path.of(source.name()), Optional.ofNullable(seed));
        } catch (InvalidPathException e) {
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            throw new UsageException(e);
        }
    }
}

package io.faultline.scenario.store;

import io.faultline.model.RecordCopier;
import io.faultline.report.program.PassingRuns;
import io.faultline.report.text.Launcher;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.ResultFiles;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.search.FirstFailureReports;
import io.faultline.scenario.search.GuidedScenarios;
import io.faultline.scenario.search.SearchReport;
import io.faultline.scenario.worker.LostJvmException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Writes the reported failures of a search over real programs as complete, movable results
/// directories.
///
/// The first failure of a signature is written as soon as it occurs. When the search has ended, the
/// first run of each group is rerun, so that its report can use all passing runs as evidence.
///
/// @param scenarios writes the inputs, and the scenario files of a guided search
/// @param version the Faultline version
public record FailureResults(GuidedScenarios scenarios, String version) {

    /// Writes a run that has just finished.
    public void write(RunRecord record, Run run, Path directory) throws IOException {
        write(record.seed(), record.guidance().map(Guidance::settings), run, directory);
    }

    private void write(
            long seed, Optional<? extends Map<String, String>> settings, Run run, Path directory)
            throws IOException {
        var replay =
                settings.isPresent()
                        ? Launcher.runBesidePage(GuidedScenarios.NAME, run.result().replay())
                        : run.result().replay();
        var result = RecordCopier.in(run.result(), "version", version, "replay", replay);
        var scenario = scenario(seed, settings);
        ResultFiles.RUN.deleteFromOwn(directory);
        RunResults.write(scenario, new Run(result, run.remains()), directory);
        Files.delete(directory.resolve("repro.txt")); // It names the working directory.
        BuildManifest.of(Stream.of(scenario)).write(directory);
        scenarios.write(settings, directory);
    }

    private Scenario scenario(long seed, Optional<? extends Map<String, String>> settings) {
        return settings.map(it -> scenarios.baseScenario().withOverrides(it).scenario())
                .orElseGet(() -> scenarios.baseScenario().scenario().withSeed(seed).drawn());
    }

    /// Reruns and writes the first run of each group, unless its results are already complete.
    ///
    /// @param remarks receives a message for each run that could not be reproduced
    public void writeMissingResults(
            SearchReport report, PassingRuns passing, LocalEngine engine, Consumer<String> remarks)
            throws IOException {
        var seen = new HashSet<Long>(); // A seed can be the first of several groups.
        for (var first : report.firstFailingSeeds().entrySet()) {
            long seed = first.getValue();
            var directory = FirstFailureReports.seedDirectory(scenarios.directory(), seed);
            if (!seen.add(seed)
                    || !FirstFailureReports.reportedSeeds(report).contains(seed)
                    || passing.runCount() == 0
                            && Files.exists(directory.resolve(Recorded.RESULT))) {
                continue;
            }
            var settings = report.guided().map(it -> it.settings().get(seed));
            Optional<Run> run;
            try {
                run =
                        engine.run(
                                scenario(seed, settings),
                                new Run.Options(report.replayCommand(seed), version));
            } catch (LostJvmException | ScenarioException e) { // The summary must still be written.
                remarks.accept(
                        "faultline: cannot rerun seed %s for its report: %s"
                                .formatted(seed, e.getMessage()));
                continue;
            }
            var expected = report.summary().groups().get(first.getKey()).fingerprint();
            if (run.filter(it -> it.result().fingerprint().equals(expected)).isPresent()) {
                var result = run.get().result().comparedWith(passing);
                write(seed, settings, new Run(result, run.get().remains()), directory);
            } else if (run.isPresent()) {
                remarks.accept(
                        "faultline: seed %s diverged when it was rerun for its report"
                                .formatted(seed));
            }
        }
    }
}

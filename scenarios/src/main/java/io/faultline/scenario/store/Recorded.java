package io.faultline.scenario.store;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.VersionStamp;
import io.faultline.scenario.search.FirstFailureReports;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A run that was made before: what it was a run of, and what is known of how it went.
///
/// @param scenario the file with the scenario
/// @param seed its seed
/// @param fingerprint the fingerprint of its trace, if that was written down
/// @param failure its verdict and the checks that decided it, if that was written down
/// @param known the seeds of the runs that were written down
/// @param madeBy the version that wrote them down
/// @param settings how the run differed from the scenario, if a guided search planned it
public record Recorded(
        Path scenario,
        long seed,
        Optional<String> fingerprint,
        Optional<RunFailure> failure,
        Seeds known,
        VersionStamp madeBy,
        Map<String, String> settings) {

    static final String RESULT = "result.json";
    private static final int FEW = 8;

    /// The run that is recorded in a folder of results, or of a search.
    ///
    /// @param path the folder, or its `result.json` or HTML report
    /// @param seed the seed, if it is to be another than that of the results; a search needs one
    /// @return nothing if no run is recorded there
    /// @throws IllegalArgumentException if it does not say which run is meant
    /// @throws DamagedResults if what was recorded cannot be read
    public static Optional<Recorded> find(Path path, Optional<Long> seed) {
        var folder =
                Stream.of(RESULT, "report.html", "summary.html").anyMatch(path::endsWith)
                        ? path.resolveSibling("")
                        : path;
        var scenario = folder.resolve(CampaignDirectory.Kind.SEARCH.planFile());
        if (!Files.exists(scenario)) {
            // A search of a model keeps only the report in the directory of a failure.
            return FirstFailureReports.seedOf(folder)
                    .flatMap(failed ->
                            find(
                                    folder.resolve("../..").normalize(),
                                    seed.or(() -> Optional.of(failed))));
        }
        try {
            var result = folder.resolve(RESULT);
            if (Files.exists(result)) {
                return Optional.of(ofResult(scenario, result, seed));
            }
            var runs = folder.resolve(CampaignDirectory.RUNS_FILE);
            if (!Files.exists(runs)) {
                return Optional.empty();
            }
            var known = RunLog.seeds(runs);
            if (seed.isEmpty()) {
                throw new IllegalArgumentException(
                        "%s contains a search; select one of its runs, as in --seed %s"
                                .formatted(folder, RunLog.exampleSeed(runs)));
            }
            long wanted = seed.get();
            var run = RunLog.find(runs, wanted);
            var settings =
                    run.flatMap(RunRecord::guidance)
                            .<Map<String, String>>map(Guidance::settings)
                            .orElse(Map.of());
            return Optional.of(
                    new Recorded(
                            scenario,
                            settings.isEmpty() ? wanted : Long.parseLong(settings.get("seed")),
                            run.map(RunRecord::fingerprint),
                            run.map(RunFailure::of),
                            known,
                            new CampaignDirectory(folder, CampaignDirectory.Kind.SEARCH)
                                    .versionStamp(),
                            settings));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Recorded ofResult(Path scenario, Path result, Optional<Long> seed)
            throws IOException {
        try {
            var fields = Fields.read(Files.readString(result));
            long recorded = fields.number("seed");
            boolean isMeant = seed.orElse(recorded) == recorded;
            return new Recorded(
                    scenario,
                    seed.orElse(recorded),
                    Optional.of(fields.text("fingerprint")).filter(_ -> isMeant),
                    Optional.of(RunFailure.of(fields)).filter(_ -> isMeant),
                    Seeds.of(List.of(recorded)),
                    VersionStamp.parse(fields.text("version")),
                    Map.of());
        } catch (IllegalArgumentException | ClassCastException | CharacterCodingException e) {
            throw new DamagedResults(result, "not a valid run result");
        }
    }

    /// What is to be said if the run was not made before: nothing to compare it with is known.
    public Optional<String> remark() {
        if (fingerprint.isPresent()) {
            return Optional.empty();
        }
        var runs =
                known.ranges().size() <= FEW
                        ? (known.count() == 1 ? "seed " : "seeds ") + known
                        : Quantity.count(known.count(), "other seed");
        return Optional.of(
                "seed %s has no recorded run to compare with; %s contains %s"
                        .formatted(
                                seed,
                                scenario.resolveSibling(""),
                                known.count() == 0 ? "no runs" : runs));
    }

    /// The scenario.
    public Source source() {
        return Source.of(scenario);
    }
}

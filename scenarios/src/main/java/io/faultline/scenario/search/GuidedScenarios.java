package io.faultline.scenario.search;

import io.faultline.report.WholeFile;
import io.faultline.scenario.FileText;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.Source;
import io.faultline.scenario.Written;
import io.faultline.scenario.format.YamlWriter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Writes each run of a guided search that is not clean as a self-contained scenario file.
///
/// @param searched the scenario of the search
/// @param directory that of the search
public record GuidedScenarios(Written searched, Path directory) {

    static final String NAME = "scenario.yaml";

    /// The file of a seed, relative to the directory of the search.
    public static String file(long seed) {
        return Path.of(FirstTimelines.page(seed))
                .resolveSibling(NAME)
                .toString()
                .replace('\\', '/');
    }

    /// A scenario with the settings of a guided run.
    static Scenario apply(Scenario searched, Map<String, String> settings) {
        return new ScenarioParser()
                .parse(new Source(searched.name(), ScenarioWriter.write(searched)), settings);
    }

    /// Writes the files of a report.
    public void write(SearchReport report) throws IOException {
        if (report.guided().isEmpty()) {
            return;
        }
        var settings = report.guided().get().settings();
        for (var seeds : report.failingSeeds().values()) {
            for (long seed : seeds) {
                write(searched.withSettings(settings.get(seed)), directory.resolve(file(seed)));
            }
        }
    }

    /// Keeps the user's text and its parameters, so that `--set` can try a fix. If that text means
    /// something else in its new directory, the resolved scenario takes its place.
    private static void write(Written run, Path file) throws IOException {
        var place = Files.createDirectories(file.getParent());
        var text = YamlWriter.write(run.tree());
        WholeFile.write(
                file, FileText.into(place, FileText.outOf(run.folder().orElse(Path.of("")), text)));
        if (!means(file, run.scenario())) {
            WholeFile.write(file, FileText.into(place, ScenarioWriter.write(run.scenario())));
        }
    }

    private static boolean means(Path file, Scenario scenario) {
        try {
            return ScenarioWriter.write(new ScenarioParser().parse(Source.of(file), Map.of()))
                    .equals(ScenarioWriter.write(scenario));
        } catch (ScenarioException _) {
            return false;
        }
    }
}

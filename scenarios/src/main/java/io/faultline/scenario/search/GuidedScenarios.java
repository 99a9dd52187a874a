package io.faultline.scenario.search;

import io.faultline.model.effect.Difference;
import io.faultline.report.WholeFile;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Guidance;
import io.faultline.scenario.code.InputCopies;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.format.YamlWriter;
import io.faultline.scenario.kind.SystemKinds;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.parse.ScenarioPathRewriter;
import io.faultline.scenario.parse.ScenarioWriter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes a reproducing scenario file for each failing or inconclusive run of a coverage-guided
/// search. Copies the programs' inputs next to the file, so that its directory can be moved.
public final class GuidedScenarios {

    public static final String NAME = "scenario.yaml";

    private final ParsedScenario baseScenario;
    private final Path directory;
    private InputCopies inputs;

    /// @param baseScenario the scenario of the search
    /// @param directory the search's output directory
    public GuidedScenarios(ParsedScenario baseScenario, Path directory) {
        this.baseScenario = baseScenario;
        this.directory = directory;
    }

    public ParsedScenario baseScenario() {
        return baseScenario;
    }

    public Path directory() {
        return directory;
    }

    /// The file of a seed, relative to the directory of the search.
    public static String file(long seed) {
        return Path.of(FirstFailureReports.reportPath(seed))
                .resolveSibling(NAME)
                .toString()
                .replace('\\', '/');
    }

    /// A scenario with the settings of a guided run.
    static Scenario withGuidedSettings(Scenario searched, Map<String, String> settings) {
        return new ScenarioParser()
                .parse(new Source(searched.name(), ScenarioWriter.write(searched)), settings);
    }

    /// Writes the files of a report.
    public void write(SearchReport report) throws IOException {
        if (report.guided().isEmpty()) {
            return;
        }
        var settings = report.guided().get().settings();
        for (var found : report.summary().found().entrySet()) {
            if (Difference.isLabel(found.getKey())) {
                long seed = found.getValue().seed();
                write(
                        Optional.of(settings.get(seed)),
                        FirstFailureReports.seedDirectory(directory, seed));
            }
        }
        for (var failure : report.uncounted()) {
            write(
                    failure.guidance().map(Guidance::settings),
                    FirstFailureReports.seedDirectory(directory, failure.seed()));
        }
        for (var seeds : report.failingSeeds().values()) {
            for (long seed : seeds) {
                write(
                        Optional.of(settings.get(seed)),
                        FirstFailureReports.seedDirectory(directory, seed));
            }
        }
    }

    /// Writes the inputs of a run, and its scenario if it was guided.
    public synchronized void write(Optional<? extends Map<String, String>> settings, Path place)
            throws IOException {
        if (inputs == null) {
            inputs =
                    new InputCopies(
                            SystemKinds.of(baseScenario.scenario())
                                    .inputPaths(baseScenario.scenario()),
                            ScenarioPathRewriter.privateFiles(baseScenario.scenario()));
        }
        inputs.writeTo(Files.createDirectories(place));
        if (settings.isPresent()) {
            write(baseScenario.withOverrides(settings.get()), place);
        }
    }

    /// Keeps the user's text and its parameters, so that `--set` can try a fix. If that text means
    /// something else in the new directory, the resolved scenario is written instead.
    private void write(ParsedScenario run, Path place) throws IOException {
        var file = place.resolve(NAME);
        var omitted =
                inputs.omittedInputs().stream()
                        .map(it -> YamlWriter.comment("Too large to copy to inputs/: " + it))
                        .collect(Collectors.joining());
        var text =
                ScenarioPathRewriter.toAbsolute(
                        run.folder().orElse(Path.of("")), YamlWriter.write(run.tree()));
        WholeFile.write(file, omitted + ScenarioPathRewriter.toRelative(place, text));
        if (!parsesTo(file, run.scenario())) {
            WholeFile.write(
                    file,
                    omitted
                            + ScenarioPathRewriter.toRelative(
                                    place, ScenarioWriter.write(run.scenario())));
        }
    }

    private static boolean parsesTo(Path file, Scenario scenario) {
        try {
            return ScenarioWriter.write(
                            new ScenarioParser()
                                    .read(Source.of(file), Map.of())
                                    .buildPrograms()
                                    .scenario())
                    .equals(ScenarioWriter.write(scenario));
        } catch (ScenarioException _) {
            return false;
        }
    }
}

package io.faultline.scenario.campaign;

import io.faultline.scenario.Judge;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.Source;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;
import io.faultline.scenario.format.YamlReader;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the folder of a campaign keeps of what is run.
///
/// A scenario is written there with nothing left to defaults, but an older version of Faultline did
/// not know every setting of today. So texts are compared as today's version writes them.
public final class PlanText {

    private static final Pattern ABOUT = Pattern.compile("(?m)^about: .*\\n");

    /// The path in `programs.stepTime=1ms`, as in a cell's values and its replay command.
    private static final Pattern ASSIGNED_PATH = Pattern.compile("(?<![\\w.])[\\w.]++(?==)");

    private PlanText() {}

    /// The plan of a sweep or an estimate with every setting of today, line by line.
    public static String ofSweep(String text) {
        return text.lines().map(PlanText::ofCell).collect(Collectors.joining("\n"));
    }

    private static String ofCell(String line) {
        var cell = new LinkedHashMap<>(Fields.read(line).values());
        cell.computeIfPresent("scenario", (_, scenario) -> ofRuns(scenario.toString()));
        cell.remove("skipped"); // an error message, whose wording differs between releases
        return ASSIGNED_PATH
                .matcher(cell.toString().replace("\n", "\\n"))
                .replaceAll(path -> ScenarioParser.FORMER_KEYS.current(path.group()));
    }

    /// What the runs of a scenario depend on, with every setting of today. Whether it asks for all
    /// promises says only how a run is judged: files of faultline/v1 ask for all, and the same
    /// scenarios of the catalogue today for those that they name. What it is `about` is for people.
    public static String ofRuns(String scenario) {
        return ABOUT.matcher(inFull(scenario).replace("promises: all", "promises: named"))
                .replaceFirst("");
    }

    /// A scenario with every setting of today. The comments at its top stay: they say which values
    /// its parameters had. A text that cannot be read stays as it is, and so differs from all that
    /// can.
    public static String inFull(String scenario) {
        var comments =
                scenario.lines()
                        .takeWhile(line -> line.startsWith("#"))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
        try {
            return comments
                    + ScenarioWriter.write(
                            new ScenarioParser(Judge.VOCABULARY)
                                    .parse(new Source("plan", scenario), Map.of()));
        } catch (ScenarioException e) {
            return scenario;
        }
    }

    /// Whether two texts are one scenario, whatever they say of its parameters.
    public static boolean isSame(String scenario, String other) {
        return withoutComments(scenario).equals(withoutComments(other));
    }

    private static String withoutComments(String scenario) {
        return scenario.lines()
                .dropWhile(line -> line.startsWith("#"))
                .collect(Collectors.joining("\n"));
    }

    /// The settings of a scenario, by their paths: `protocol.detector.suspect`, `faults[0].at`.
    /// Renamed settings have their current keys. Nothing if it is none.
    public static SequencedMap<String, String> settings(String scenario) {
        var settings = new LinkedHashMap<String, String>();
        YamlReader.read("", scenario, new Problems()).ifPresent(tree -> add(settings, "", tree));
        return settings;
    }

    private static void add(Map<String, String> settings, String path, Yaml value) {
        switch (value) {
            case Scalar scalar ->
                    settings.put(ScenarioParser.FORMER_KEYS.current(path), scalar.text());
            case Mapping(_, var entries) when entries.isEmpty() -> settings.put(path, "{}");
            case Sequence(_, var items) when items.isEmpty() -> settings.put(path, "[]");
            case Mapping(_, var entries) ->
                    entries.forEach(entry ->
                            add(
                                    settings,
                                    path.isEmpty() ? entry.name() : path + "." + entry.name(),
                                    entry.value()));
            case Sequence(_, var items) -> {
                for (int i = 0; i < items.size(); i++) {
                    add(settings, path + "[" + i + "]", items.get(i));
                }
            }
        }
    }
}

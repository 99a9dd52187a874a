package io.faultline.scenario;

import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.scenario.format.YamlEditor;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// Converts a scenario file from an older format version to the newest, preserving its results.
///
/// Defaults that changed between the versions are written out explicitly, but only where they
/// matter: a setting is omitted if a few trial runs give the same results without it.
///
/// @param upgradedText the upgraded file, with its original comments and order
/// @param addedSettings the settings that were added, by path
public record Upgrade(String upgradedText, SequencedMap<String, String> addedSettings) {

    /// How many runs are compared.
    public static final int COMPARED_SEEDS = 5;

    /// How closely the runs must match before and after the upgrade.
    public enum Same {
        /// The exit code and the result of each expectation.
        ANSWERS,
        /// Every event as well.
        RUNS
    }

    /// Validates a scenario and returns whether it already has the newest version.
    ///
    /// @throws ScenarioException if it is invalid
    public static boolean hasNewestFormat(Source source) {
        new ScenarioParser(Judge.VOCABULARY).read(source, Map.of());
        return Sketch.of(source).version().name().equals(Scenario.API_VERSION);
    }

    /// Upgrades a scenario.
    ///
    /// @throws ScenarioException if it is invalid
    public static Upgrade of(Source source, Same same) {
        var parser = new ScenarioParser(Judge.VOCABULARY);
        var written = parser.read(source, Map.of());
        var newest =
                YamlEditor.replaceTopLevelValue(
                        source.text(), ScenarioParser.API_VERSION, Scenario.API_VERSION);
        var before = comparableResults(written.scenario(), same);
        var needed = new LinkedHashMap<>(written.implied());
        if (comparableResults(parse(source, newest, Map.of()), same).equals(before)) {
            needed.clear();
        }
        for (var path : List.copyOf(needed.keySet())) {
            var without = new LinkedHashMap<>(needed);
            without.remove(path);
            if (comparableResults(parse(source, newest, without), same).equals(before)) {
                needed.remove(path);
            }
        }
        return new Upgrade(withSettings(newest, needed), needed);
    }

    private static Scenario parse(Source source, String newest, Map<String, String> settings) {
        return new ScenarioParser(Judge.VOCABULARY)
                .parse(
                        new Source(source.name(), withSettings(newest, settings), source.folder()),
                        Map.of());
    }

    private static String withSettings(String text, Map<String, String> settings) {
        for (var setting : settings.entrySet()) {
            text = YamlEditor.put(text, setting.getKey(), setting.getValue());
        }
        return text;
    }

    /// Returns the results of a few runs, starting with the scenario's own seed.
    private static List<Object> comparableResults(Scenario scenario, Same same) {
        return LongStream.concat(
                        LongStream.of(scenario.seed()),
                        LongStream.rangeClosed(1, COMPARED_SEEDS)
                                .filter(seed -> seed != scenario.seed())
                                .limit(COMPARED_SEEDS - 1))
                .<Object>mapToObj(seed ->
                        comparableResults(Run.of(scenario.withSeed(seed), "", "").result(), same))
                .toList();
    }

    private static Map<String, String> comparableResults(Result result, Same same) {
        var answers = new TreeMap<String, String>();
        answers.put("exit code", "" + result.verdict().exitCode());
        result.verdict().judgements().stream()
                .filter(judgement -> judgement.answer() != Answer.HELD)
                .map(Judgement::name)
                .forEach(name -> answers.put("expected: " + name, ""));
        if (same == Same.RUNS) {
            answers.put("fingerprint", result.fingerprint());
        }
        return answers;
    }
}

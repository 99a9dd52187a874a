package io.faultline.scenario.museum;

import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Judge;
import io.faultline.scenario.ParsedScenario;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The reproduction of a real-world [Incident] as a pair of built-in scenarios: one fails as the
/// sources describe, and its twin, which differs only by the settings of the fix, passes. [#flaws]
/// runs both to verify this.
///
/// @param name the name of the failing scenario, without the `museum/` prefix
public record IncidentReproduction(String name, Incident incident) {

    /// The catalogue name of the failing scenario.
    public String scenario() {
        return Museum.PACK + name;
    }

    /// The catalogue name of the fixed scenario.
    public String twin() {
        return scenario() + "-fixed";
    }

    /// Parses the failing scenario with some settings overridden.
    ParsedScenario with(Map<String, String> settings) {
        return read(scenario(), settings);
    }

    /// Parses the fixed scenario.
    ParsedScenario fixed() {
        return read(twin(), Map.of());
    }

    private static ParsedScenario read(String name, Map<String, String> settings) {
        return new ScenarioParser(Judge.VOCABULARY).read(Catalogue.load().find(name), settings);
    }

    /// Runs the scenarios and returns one sentence for each deviation from the incident's
    /// description; empty if the reproduction is faithful.
    ///
    /// @param seeds each scenario runs with the seeds from 1 to this number
    public List<String> flaws(int seeds) {
        var broken = with(Map.of()).scenario();
        var fixed = fixed().scenario();
        var advised =
                incident.advice()
                        .map(Incident.Advice::settings)
                        .filter(settings -> !settings.equals(incident.settings()))
                        .map(settings -> with(settings).scenario());
        var ofSeeds =
                LongStream.rangeClosed(1, seeds)
                        .parallel()
                        .boxed()
                        .flatMap(seed ->
                                Stream.of(
                                                failsAsTold(broken.withSeed(seed)),
                                                holds(twin(), fixed.withSeed(seed)),
                                                advised.stream()
                                                        .flatMap(scenario ->
                                                                holds(
                                                                        scenario()
                                                                                + " with the"
                                                                                + " advised"
                                                                                + " settings",
                                                                        scenario.withSeed(seed))))
                                        .flatMap(flaws -> flaws));
        return Stream.concat(differences(fixed, broken), ofSeeds).toList();
    }

    private Stream<String> differences(Scenario fixed, Scenario broken) {
        return isTheSame(fixed, with(incident.settings()).scenario()) && !fixed.equals(broken)
                ? Stream.empty()
                : Stream.of(
                        "%s must differ from %s by exactly the settings of the fix"
                                .formatted(twin(), scenario()));
    }

    private static boolean isTheSame(Scenario one, Scenario other) {
        return one.expect().equals(other.expect())
                && one.thresholds().equals(other.thresholds())
                && result(one).fingerprint().equals(result(other).fingerprint());
    }

    private Stream<String> failsAsTold(Scenario scenario) {
        var gravest = gravest(result(scenario).verdict());
        return gravest.equals(List.of(incident.verdict()))
                ? Stream.empty()
                : Stream.of(
                        "%s, seed %s: expected '%s' to fail, but %s"
                                .formatted(
                                        scenario(),
                                        scenario.seed(),
                                        incident.verdict(),
                                        gravest.isEmpty()
                                                ? "nothing did"
                                                : "'" + String.join("', '", gravest) + "' failed"));
    }

    private static Stream<String> holds(String name, Scenario scenario) {
        var open =
                result(scenario).verdict().judgements().stream()
                        .filter(judgement -> judgement.answer() != Answer.HELD)
                        .map(judgement -> judgement.name() + ": " + judgement.finding())
                        .collect(Collectors.joining("; "));
        return open.isEmpty()
                ? Stream.empty()
                : Stream.of("%s, seed %s: %s".formatted(name, scenario.seed(), open));
    }

    private static Result result(Scenario scenario) {
        return Run.of(scenario, "", "").result();
    }

    /// The names of the violated checks in the most severe category that has a violation.
    private static List<String> gravest(Verdict verdict) {
        return verdict.violated()
                .findFirst()
                .map(concern ->
                        verdict.judgements().stream()
                                .filter(judgement -> judgement.answer() == Answer.VIOLATED)
                                .filter(judgement -> judgement.concern() == concern)
                                .map(Judgement::name)
                                .toList())
                .orElse(List.of());
    }

    @Override
    public String toString() {
        return name;
    }
}

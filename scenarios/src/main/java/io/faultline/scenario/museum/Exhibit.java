package io.faultline.scenario.museum;

import io.faultline.report.Result;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.Catalogue;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioParser;
import io.faultline.scenario.Written;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// An incident with its two scenarios: one goes wrong as it is told, and its twin, which differs by
/// the settings that helped, does not.
///
/// @param name what the first one is called in its pack
public record Exhibit(String name, Incident incident) {

    /// The name of the scenario that goes wrong, as in the catalogue.
    public String scenario() {
        return Museum.PACK + name;
    }

    /// The name of its twin.
    public String twin() {
        return scenario() + "-fixed";
    }

    /// The scenario that goes wrong, with other settings.
    Written with(Map<String, String> settings) {
        return read(scenario(), settings);
    }

    /// The twin.
    Written fixed() {
        return read(twin(), Map.of());
    }

    private static Written read(String name, Map<String, String> settings) {
        return new ScenarioParser(Judge.VOCABULARY).read(Catalogue.load().find(name), settings);
    }

    /// What is not as it is told, each in a sentence; nothing if all is.
    ///
    /// @param seeds with how many seeds each scenario is run, from 1 on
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

    /// What was violated of the gravest concern.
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

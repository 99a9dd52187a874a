package io.faultline.scenario.compare;

import io.faultline.report.json.JsonObject;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.compare.Comparison.Failures;
import io.faultline.scenario.store.StoredRuns;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Serializes a [Comparison] of two results as JSON. docs/reference/files.md describes the fields.
final class ComparisonJson {

    /// Incremented for every incompatible change.
    private static final int SCHEMA_VERSION = 1;

    private ComparisonJson() {}

    static String of(Comparison comparison, String version) {
        var pairing = comparison.pairing();
        var impact = new ImpactComparison(pairing);
        var compared =
                new JsonObject()
                        .with("pairs", pairing.pairsBySeed().size())
                        .with("runs", pairing.allPairs().size())
                        .with("sameSeeds", pairing.sameSeeds());
        var verdicts = new ArrayList<JsonObject>();
        comparison
                .seedsByVerdictChange()
                .forEach((change, seeds) ->
                        verdicts.add(
                                new JsonObject()
                                        .with("change", change)
                                        .with("seedTexts", seeds.stream().map(Object::toString))));
        var conditions = new ArrayList<JsonObject>();
        comparison
                .answersByCondition()
                .forEach((condition, answer) ->
                        conditions.add(
                                new JsonObject()
                                        .with("condition", condition.text())
                                        .with("answer", answer)
                                        .with("pairs", comparison.pairCount(condition))));
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", version)
                .with("outcome", comparison.outcome())
                .with("exitCode", comparison.exitCode())
                .with(
                        "base",
                        toJson(pairing.before())
                                .with("impact", impact.impactJson(Pairing.Pair::before)))
                .with(
                        "new",
                        toJson(pairing.after())
                                .with("impact", impact.impactJson(Pairing.Pair::after)))
                .with("compared", compared)
                .with("notes", comparison.caveats())
                .with("settings", comparison.changedSettings().stream().map(ComparisonJson::toJson))
                .with(
                        "figures",
                        comparison.metricDifferences().stream()
                                .map(it -> toJson(it, comparison.isSignificant(it))))
                .with("newFailures", toJson(comparison.newFailures()))
                .with("vanishedFailures", toJson(comparison.vanishedFailures()))
                .with("verdicts", verdicts)
                .with("conditions", conditions)
                .with("logs", comparison.logComparison().map(LogComparison::toJson))
                .toIndentedJson();
    }

    private static JsonObject toJson(StoredRuns runs) {
        return new JsonObject()
                .with("path", runs.path().toString())
                .with("made", runs.kind().toString())
                .with("scenario", runs.scenarioName())
                .with("seeds", runs.seeds().toString())
                .with("cells", runs.cells().size());
    }

    private static JsonObject toJson(Comparison.Setting setting) {
        return new JsonObject()
                .with("path", setting.path())
                .with("base", setting.before())
                .with("new", setting.after());
    }

    private static JsonObject toJson(PairedDifference difference, boolean isShown) {
        return new JsonObject()
                .with("figure", difference.metric().name())
                .with("unit", unitName(difference.metric()))
                .with("pairs", difference.pairCount())
                .with("base", difference.baseValue())
                .with("new", difference.newValue())
                .with("change", difference.change())
                .with("low95", difference.confidenceInterval().map(Confidence::low))
                .with("high95", difference.confidenceInterval().map(Confidence::high))
                .with("larger", difference.increaseCount())
                .with("smaller", difference.decreaseCount())
                .with("chance", difference.pValue())
                .with("shown", isShown);
    }

    private static String unitName(ComparedMetric figure) {
        return switch (figure.unit()) {
            case TIME -> "ns";
            case SHARE -> "share";
            case NUMBER -> "number";
        };
    }

    private static Stream<JsonObject> toJson(List<Failures> all) {
        return all.stream()
                .map(failures ->
                        new JsonObject()
                                .with("signature", failures.signature())
                                .with(
                                        "runs",
                                        Math.max(failures.baseRunCount(), failures.newRunCount()))
                                .with("seedText", Long.toString(failures.exampleRun().seed())));
    }
}

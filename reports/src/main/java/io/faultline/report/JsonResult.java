package io.faultline.report;

import io.faultline.kernel.SimTime;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.json.JsonObject;
import io.faultline.report.json.RecordJson;
import io.faultline.report.mechanism.Mechanism;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.metric.Tally;
import io.faultline.report.text.Launcher;
import io.faultline.report.timeline.Phases;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalDouble;

/// `result.json`: everything about a run but its trace, for machines.
///
/// Times are integers, in nanoseconds of virtual time. Booleans that say whether something is fine
/// are called `passed`. There is no wall-clock time and no host name in it.
public record JsonResult() implements Report {

    /// Goes up when a reader of the file could break.
    public static final int SCHEMA_VERSION = 1;

    @Override
    public Path write(Result result, Path folder) throws IOException {
        return WholeFile.write(folder.resolve("result.json"), json(result)::write);
    }

    private static JsonObject json(Result result) {
        var verdict = result.verdict();
        var outcome = result.outcome();
        var failures = ThreadFailure.in(result.trace()).stream();
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", result.version())
                .with("scenario", result.scenario())
                .with("seed", result.seed())
                // Not every reader of JSON keeps all 64 bits of a number.
                .with("seedText", Long.toString(result.seed()))
                .with("fingerprint", result.fingerprint())
                .with("passed", result.conclusion().hasPassed())
                .with("verdict", verdict.answer())
                .with("exitCode", result.conclusion().exitCode())
                .with(
                        "grave",
                        Finding.grave(result.findings(), outcome.clock()).stream()
                                .map(Finding::label))
                .withUnlessEmpty(
                        "violated", verdict.violations().stream().map(Judgement::name).toList())
                .with("replay", Launcher.asText(result.replay()))
                .with("mechanism", result.mechanism().map(Mechanism::lines))
                .with("impact", result.impact())
                .with(
                        "run",
                        new JsonObject()
                                .with("ending", outcome.ending())
                                .with("virtualTime", outcome.clock())
                                .with("events", outcome.events())
                                .with("observations", result.trace().size())
                                .with("asSeenBy", result.authority()))
                .with("phases", json(result.phases()))
                .with(
                        "judgements",
                        verdict.judgements().stream().map(it -> json(it, outcome.clock())))
                .with("safetyOnly", verdict.isSafetyOnly())
                .withUnlessEmpty("hints", verdict.hints())
                .withUnlessEmpty("notes", verdict.notes())
                .with("findings", result.findings().stream().map(JsonResult::json))
                .with("found", result.found().stream().map(JsonResult::json))
                .withUnlessEmpty("threadFailures", failures.map(ThreadFailure::toJson).toList())
                .withUnlessEmpty("evidence", result.evidence())
                .with("metrics", measurements(result.measurements()));
    }

    private static JsonObject json(Phases phases) {
        var json =
                new JsonObject()
                        .with("warmUp", phase(SimTime.ZERO, phases.chaos()))
                        .with("chaos", phase(phases.chaos(), phases.quiet()))
                        .with("quiet", phase(phases.quiet(), phases.verify()));
        return phases.verifies() ? json.with("verify", phase(phases.verify(), phases.end())) : json;
    }

    private static JsonObject phase(SimTime from, SimTime to) {
        return new JsonObject().with("from", from).with("to", to);
    }

    private static JsonObject json(Judgement judgement, SimTime end) {
        return new JsonObject()
                .with("name", judgement.name())
                .with("concern", judgement.concern())
                .with("answer", judgement.answer())
                .with("passed", judgement.answer() == Answer.HELD)
                .with("finding", judgement.finding())
                .with(
                        "watched",
                        judgement
                                .watched()
                                .map(it ->
                                        new JsonObject()
                                                .with("count", it.count())
                                                .with("unit", it.unit())
                                                .with("from", it.from())
                                                .with("to", it.until(end))));
    }

    private static JsonObject json(UnexpectedFinding found) {
        return new JsonObject()
                .with("name", found.name())
                .with("harm", found.harm())
                .with("from", found.from())
                .with("to", found.to())
                .with("sentence", found.sentence())
                .with("asks", found.yamlToForbid())
                .with("accepts", found.accepts());
    }

    private static JsonObject json(Finding finding) {
        return new JsonObject()
                .with("diagnosis", finding.diagnosis())
                .with("subtype", finding.subtype())
                .with("certainty", finding.certainty())
                .with("from", finding.from())
                .with("to", finding.to())
                .with("witness", finding.witness())
                .with("sentence", finding.sentence())
                .with(
                        "certificate",
                        new JsonObject()
                                .with("kind", RecordJson.kindName(finding.certificate()).getValue())
                                .with("what", new RecordJson.Observed(finding.certificate())));
    }

    /// What metrics found, by their names.
    public static JsonObject measurements(Map<String, ? extends Measurement> measurements) {
        var json = new JsonObject();
        measurements.forEach((name, measurement) -> json.with(name, measurement(measurement)));
        return json;
    }

    private static JsonObject measurement(Measurement measurement) {
        var found = new JsonObject();
        return switch (measurement) {
            case Tally(var count) -> found.with("value", count);
            case Most(var number) -> found.with("value", number);
            case Ratio ratio ->
                    found.with("value", ratio.share())
                            .with("hits", ratio.hits())
                            .with("of", ratio.of());
            case Frequency rate when rate.isEmpty() -> found.with("value", null);
            case Frequency rate ->
                    found.with("value", rate.perDay())
                            .with("atLeast", rate.lowerBoundPerDay())
                            .with("atMost", rate.upperBoundPerDay());
            case Samples samples ->
                    found.with("n", samples.count())
                            .with("mean", rounded(samples.value(Statistic.Plain.MEAN)))
                            .with("sd", rounded(samples.deviation()))
                            .with("min", rounded(samples.value(Statistic.Plain.MIN)))
                            .with("p50", rounded(samples.value(Statistic.p(50))))
                            .with("p90", rounded(samples.value(Statistic.p(90))))
                            .with("p99", rounded(samples.value(Statistic.p(99))))
                            .with("p999", rounded(samples.value(Statistic.p(99.9))))
                            .with("max", rounded(samples.value(Statistic.Plain.MAX)));
        };
    }

    private static Long rounded(OptionalDouble value) {
        return value.isPresent() ? Math.round(value.getAsDouble()) : null;
    }
}

package io.faultline.scenario;

import io.faultline.report.Result;
import io.faultline.report.metric.Statistic;
import io.faultline.report.verdict.Judgement;

import java.util.Map;

/// Runs scenarios that tests write inline, without their first two lines.
public final class InlineRuns {

    private InlineRuns() {}

    /// @param arguments for the `%s` in `text`
    public static Scenario scenario(String text, Object... arguments) {
        return new ScenarioParser(Judge.VOCABULARY)
                .read(
                        new Source(
                                "inline.yaml",
                                "apiVersion: faultline/v2\nname: inline\n"
                                        + text.formatted(arguments)),
                        Map.of())
                .buildPrograms()
                .scenario();
    }

    /// @param arguments for the `%s` in `text`
    public static Result run(String text, Object... arguments) {
        return BriefRuns.runBoth(scenario(text, arguments)).result();
    }

    /// The judgement of a run whose name begins with `name`.
    public static Judgement judgement(Result result, String name) {
        return result.verdict().judgements().stream()
                .filter(it -> it.name().startsWith(name))
                .findFirst()
                .orElseThrow();
    }

    /// A statistic of a metric that the run has measured.
    public static double metricStatistic(Result result, String metric, Statistic statistic) {
        return result.measurements().get(metric).value(statistic).orElseThrow();
    }
}

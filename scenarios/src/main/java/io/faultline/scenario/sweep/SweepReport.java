package io.faultline.scenario.sweep;

import io.faultline.model.Kind;
import io.faultline.report.Conclusion;
import io.faultline.report.JsonResult;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.json.JsonObject;
import io.faultline.report.metric.Measurement;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.campaign.LatencyLog;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.TextColumns;
import io.faultline.scenario.sweep.SweepCells.Found;
import io.faultline.scenario.sweep.SweepCells.Number;
import io.faultline.scenario.sweep.SweepCells.Row;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The results of a parameter sweep, computed from its run log: per-cell statistics, the metrics
/// that differ, and the sensitivity to each setting. Rendered as `sweep.json`, CSV tables, HTML and
/// terminal text. `docs/reference/files.md` describes the files.
public final class SweepReport {

    /// Incremented when a change to the files could break a reader.
    public static final int SCHEMA_VERSION = 1;

    private static final int MAX_METRICS_SHOWN = 3;

    /// A line has no room for more settings.
    private static final int MAX_SETTINGS_SHOWN = 6;

    private final ParameterSweep.Plan plan;
    private final RunLog runLog;
    private final String faultlineVersion;
    private final OutsideEvents outsideEvents;
    private final SweepCells cells;
    private final List<MetricDifference> metricDifferences;
    private final SensitivityTable sensitivities;

    /// @param plan the cells and seeds
    /// @param runLog the recorded runs
    /// @param faultlineVersion the Faultline version
    public SweepReport(
            ParameterSweep.Plan plan,
            RunLog runLog,
            String faultlineVersion,
            OutsideEvents outsideEvents) {
        this.plan = plan;
        this.outsideEvents = outsideEvents;
        this.runLog = runLog;
        this.faultlineVersion = faultlineVersion;
        this.cells = new SweepCells(plan, runLog);
        this.metricDifferences = MetricDifference.findSignificant(cells);
        this.sensitivities = sensitivities(metricDifferences, cells);
    }

    String faultlineVersion() {
        return faultlineVersion;
    }

    /// Whether every planned run has finished.
    public boolean isComplete() {
        return plan.completedRuns(runLog) == plan.totalRuns();
    }

    /// A run that makes the sweep itself fail, because it broke down or was nondeterministic.
    ///
    /// @param exitCode the exit code of the run
    /// @param finding a description of the problem
    /// @param replayCommand the command that reproduces the run
    public record Fault(int exitCode, String finding, String replayCommand) {
        public Conclusion conclusion() {
            var status =
                    exitCode == RunRecord.NOT_REPEATABLE
                            ? Conclusion.Status.DIVERGED
                            : Conclusion.Status.ERROR;
            return new Conclusion(status, exitCode).because(finding);
        }
    }

    /// Why the sweep does not exit with 0; empty if it does.
    Optional<Conclusion> failure() {
        if (!isComplete()) {
            return Optional.of(Conclusion.INTERRUPTED);
        }
        var broken = worstBrokenRun().map(Fault::conclusion);
        return outsideEvents.overrule(broken.map(Conclusion::exitCode).orElse(0)).or(() -> broken);
    }

    public int exitCode() {
        return failure().map(Conclusion::exitCode).orElse(0);
    }

    /// The most severe run that broke down or was nondeterministic. Violations do not count, since
    /// measuring them is the purpose of a sweep.
    public Optional<Fault> worstBrokenRun() {
        return cells.all().stream()
                .flatMap(found ->
                        found.rows().stream()
                                .filter(Row::isFault)
                                .map(row ->
                                        new Fault(
                                                row.exitCode(),
                                                row.finding(),
                                                found.cell().replay() + " --seed " + row.seed())))
                .reduce((one, other) ->
                        RunRecord.gravity(other.exitCode()) < RunRecord.gravity(one.exitCode())
                                ? other
                                : one);
    }

    /// `runs.csv`, `cells.csv` and `samples.csv`.
    public SweepTables csvTables() {
        return new SweepTables(plan, runLog, cells);
    }

    /// All latencies of each cell, over all seeds.
    public LatencyLog latencies() {
        var byCell = new LinkedHashMap<String, SequencedMap<String, Measurement>>();
        cells.runnable()
                .forEach(found -> byCell.put("cell:" + found.cell().number(), found.pooled()));
        return LatencyLog.ofCells(faultlineVersion, byCell);
    }

    /// `sweep.json` as a text.
    public String json() {
        return toJsonObject().toIndentedJson();
    }

    /// Writes `sweep.json` as formatted JSON.
    public void writeJson(OutputStream out) {
        toJsonObject().write(out);
    }

    private JsonObject toJsonObject() {
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", faultlineVersion)
                .with("scenario", plan.name())
                .with("seeds", plan.seeds().toString())
                .with("ended", isComplete() ? Campaign.Ending.ALL : Campaign.Ending.INTERRUPTED)
                .with("status", failure().map(Conclusion::status))
                .with("buildChange", outsideEvents.buildChange())
                .with("complete", isComplete())
                .with("leftOut", plan.leftOut())
                .with("set", plan.fixedSettings())
                .with("varied", plan.variedPaths())
                .with("violated", runsByViolatedCheck().keySet())
                .with("influence", sensitivities.json())
                .with("cells", cells.all().stream().map(this::json));
    }

    private JsonObject json(Found found) {
        var cell = found.cell();
        var json = new JsonObject().with("cell", cell.number()).with("values", cell.values());
        if (cell.isSkipped()) {
            return json.with("skipped", cell.skipped());
        }
        var answers = new JsonObject();
        for (var answer : Answer.values()) {
            answers.with(Kind.name(answer), found.count(answer));
        }
        var numbers = new JsonObject();
        cells.numbers(found).forEach((name, number) -> numbers.with(name, json(number)));
        return json.with("replay", cell.replay())
                .with("answers", answers)
                .with("violatedShare", found.violated().map(interval -> json(found, interval)))
                .with("numbers", numbers)
                .with("pooled", JsonResult.measurements(found.pooled()))
                .with("runs", found.rows().stream().map(this::json));
    }

    private static JsonObject json(Found found, Confidence interval) {
        return new JsonObject()
                .with("of", found.conclusive())
                .with("share", (double) found.count(Answer.VIOLATED) / found.conclusive())
                .with("low95", interval.low())
                .with("high95", interval.high());
    }

    private static JsonObject json(Number number) {
        var json =
                new JsonObject()
                        .with("n", number.values().length)
                        .with("mean", number.mean())
                        .with("sd", number.deviation())
                        .with("low95", number.interval().map(Confidence::low))
                        .with("high95", number.interval().map(Confidence::high));
        SweepCells.QUANTILES.forEach((name, share) -> json.with(name, number.quantile(share)));
        return json;
    }

    private JsonObject json(Row row) {
        var numbers = new JsonObject();
        cells.names().forEach(name -> numbers.with(name, cells.number(row, name)));
        return new JsonObject()
                .with("seed", row.seed())
                .with("answer", row.answer())
                .with("exitCode", row.exitCode())
                .with("signature", row.signature())
                .with("fingerprint", row.fingerprint())
                .with("numbers", numbers);
    }

    /// A line for each cell, with the metrics that differ most between them.
    public String text() {
        var lines = new ArrayList<String>();
        lines.add(
                failure()
                        .map(it ->
                                it.status()
                                        + "  "
                                        + headline(false)
                                        + it.reason().map("; "::concat).orElse(""))
                        .orElseGet(() -> headline(false)));
        describeViolations().ifPresent(lines::add);
        describeExcludedCells().ifPresent(lines::add);
        var shown =
                metricDifferences.subList(0, Math.min(MAX_METRICS_SHOWN, metricDifferences.size()));
        var table = new ArrayList<List<String>>();
        var head =
                new ArrayList<>(
                        List.of(
                                "",
                                "held",
                                "violated",
                                "inconclusive",
                                "violated (95 % interval)"));
        shown.forEach(contrast -> head.add(contrast.statisticName()));
        table.add(head);
        int position = 0;
        for (var found : cells.all()) {
            var row = new ArrayList<>(List.of(found.cell().label()));
            if (found.cell().isSkipped()) {
                row.add("skipped: " + found.cell().skipped());
            } else {
                for (var answer : Answer.values()) {
                    row.add(Quantity.count(found.count(answer)));
                }
                row.add(
                        found.violated()
                                .map(it ->
                                        MetricDifference.formatInterval(
                                                ValueUnit.SHARE, it.low(), it.high()))
                                .orElse("–"));
                for (var contrast : shown) {
                    row.add(contrast.formatCellMean(position));
                }
                position++;
            }
            table.add(row);
        }
        if (cells.all().getFirst().cell().values().size() <= MAX_SETTINGS_SHOWN) {
            lines.addAll(TextColumns.alignColumns(table));
        } else {
            lines.add(Quantity.count(cells.all().size(), "cell") + ": see cells.csv");
        }
        if (metricDifferences.isEmpty() && cells.compared() > 1) {
            lines.add("no metric differs significantly between the cells");
        } else if (metricDifferences.size() > shown.size()) {
            lines.add(
                    "%s differ between the cells; %s has all"
                            .formatted(
                                    Quantity.count(metricDifferences.size(), "metric"),
                                    SweepPage.NAME));
        }
        if (!sensitivities.hasNothingToCompare()) {
            lines.add("");
            lines.addAll(sensitivities.textLines());
        }
        return String.join("\n", lines) + "\n";
    }

    /// The sensitivity analysis of each metric that differs.
    private static SensitivityTable sensitivities(
            List<MetricDifference> contrasts, SweepCells cells) {
        var values = cells.runnable().stream().map(found -> found.cell().values()).toList();
        var numbers = new LinkedHashMap<String, Sensitivity>();
        for (var contrast : contrasts) {
            double[] means =
                    contrast.statisticByCell().stream()
                            .mapToDouble(it -> it.map(Number::mean).orElse(Double.NaN))
                            .toArray();
            Sensitivity.of(values, means)
                    .ifPresent(it -> numbers.put(contrast.statisticName(), it));
        }
        return new SensitivityTable(numbers);
    }

    SensitivityTable sensitivities() {
        return sensitivities;
    }

    /// The scenario name, the seeds, and the progress if the sweep is incomplete.
    ///
    /// @param goesOn whether the sweep is still running
    String headline(boolean goesOn) {
        return plan.name()
                + ", "
                + (plan.seeds().parts() > 1
                        ? Quantity.count(plan.totalRuns(), "run") + " with seeds "
                        : describeSeeds() + " per cell: ")
                + plan.seeds()
                + (isComplete()
                        ? ""
                        : (goesOn ? "; still running, after " : "; interrupted after ")
                                + Quantity.count(plan.completedRuns(runLog))
                                + " of "
                                + Quantity.count(plan.totalRuns(), "run"));
    }

    private String describeSeeds() {
        return plan.seeds().count() == 1
                ? "one seed"
                : Quantity.count(plan.seeds().count(), "seed");
    }

    private SequencedMap<String, Long> runsByViolatedCheck() {
        return cells.all().stream()
                .flatMap(it -> it.rows().stream())
                .flatMap(it -> it.violated().stream())
                .collect(
                        Collectors.groupingBy(it -> it, LinkedHashMap::new, Collectors.counting()));
    }

    /// Which checks were violated, if any were.
    Optional<String> describeViolations() {
        var checks =
                runsByViolatedCheck().entrySet().stream()
                        .map(it ->
                                "'%s' in %s"
                                        .formatted(
                                                it.getKey(), Quantity.count(it.getValue(), "run")))
                        .toList();
        return checks.isEmpty()
                ? Optional.empty()
                : Optional.of("violated: " + String.join(", ", checks));
    }

    /// A sentence about the cells that constraints excluded, if any.
    Optional<String> describeExcludedCells() {
        return plan.leftOut() == 0
                ? Optional.empty()
                : Optional.of(
                        plan.leftOut()
                                + " of "
                                + Quantity.count(plan.leftOut() + cells.all().size(), "cell")
                                + (plan.leftOut() == 1
                                        ? " does not meet the constraints and is excluded"
                                        : " do not meet the constraints and are excluded"));
    }

    /// Renders `sweep.html`.
    ///
    /// @param howFar a description of the progress, if the sweep is still running
    public String html(Optional<String> howFar) {
        return new SweepPage(this, plan, cells, metricDifferences, howFar).html();
    }
}

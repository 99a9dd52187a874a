package io.faultline.scenario.compare;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Signature;
import io.faultline.scenario.compare.ChangeCondition.Answer;
import io.faultline.scenario.compare.Comparison.Failures;
import io.faultline.scenario.compare.Comparison.Outcome;
import io.faultline.scenario.compare.Comparison.Setting;
import io.faultline.scenario.store.StoredRuns;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Renders a [Comparison] of two results for the terminal: a headline with the main difference,
/// then the settings, metrics and failures that differ, shortened to about one screen.
record ComparisonText(Comparison comparison) {

    private static final int MAX_METRICS = 12;
    private static final int MAX_LINES = 8;
    private static final int MAX_SEEDS = 5;
    private static final String COLUMN_GAP = "  ";
    private static final int LABEL_WIDTH = 12;

    String render() {
        var lines = new ArrayList<String>();
        lines.add(headline());
        lines.add("");
        new ImpactComparison(comparison.pairing())
                .table()
                .ifPresent(table -> {
                    lines.addAll(table.terminalLines(MAX_METRICS, "--json and --page"));
                    lines.add("");
                });
        lines.add(formatRow("base", describeRuns(comparison.pairing().before())));
        lines.add(formatRow("new", describeRuns(comparison.pairing().after())));
        lines.add(formatRow("compared", describeComparedRuns()));
        comparison.caveats().forEach(remark -> lines.add(formatRow("note", remark)));
        addSettings(lines);
        comparison
                .logComparison()
                .ifPresent(logs -> {
                    lines.add("");
                    lines.addAll(logs.toTextLines());
                });
        addMetricsTable(lines);
        addFailures(lines, "new failure", comparison.newFailures());
        addFailures(lines, "disappeared", comparison.vanishedFailures());
        addVerdicts(lines);
        addConditionResults(lines);
        return String.join("\n", lines) + "\n";
    }

    private static String formatRow(String label, String text) {
        return COLUMN_GAP + label + " ".repeat(LABEL_WIDTH - label.length()) + COLUMN_GAP + text;
    }

    private String headline() {
        var outcome = comparison.outcome();
        var name = comparison.pairing().after().scenarioName();
        return outcome.name().replace('_', ' ')
                + COLUMN_GAP
                + (name.isEmpty() ? "" : name + ": ")
                + describeReason(outcome);
    }

    /// The reason for an outcome, for the headline.
    String describeReason(Outcome outcome) {
        return switch (outcome) {
            case REGRESSION -> describeRegression();
            case NOTHING_COMPARED -> "no run has a counterpart on the other side";
            case INCONCLUSIVE -> describeUndecidedConditions();
            case IDENTICAL ->
                    Quantity.count(comparison.pairing().allPairs().size(), "run")
                            + " unchanged, event for event";
            case DIFFERENT ->
                    comparison.hasConclusiveVerdictChange()
                            ? String.join(", ", changedVerdicts())
                                    + (comparison.pairing().hasIdenticalTraces()
                                            ? ", although the events are identical"
                                            : "")
                            : describeDifference(comparison.significantChanges().getFirst())
                                    + verdictChangesSuffix();
            case NO_DIFFERENCE_SHOWN ->
                    (comparison.seedsByVerdictChange().isEmpty()
                                    ? ""
                                    : String.join(", ", changedVerdicts()) + "; ")
                            + describeInsignificance();
        };
    }

    private String describeUndecidedConditions() {
        var undecided =
                comparison.answersByCondition().entrySet().stream()
                        .filter(it -> it.getValue() == Answer.OPEN)
                        .map(Map.Entry::getKey)
                        .toList();
        int pairs = undecided.stream().mapToInt(comparison::pairCount).max().orElseThrow();
        return "%s of runs cannot decide %s"
                .formatted(
                        Quantity.count(pairs, "pair"),
                        String.join(" or ", undecided.stream().map(it -> "'" + it + "'").toList()));
    }

    private String describeInsignificance() {
        var pairing = comparison.pairing();
        int pairs = pairing.sampledPairCount();
        var all =
                Quantity.count(pairing.pairsBySeed().size(), "pair")
                        + " of runs"
                        + (pairing.isSample()
                                ? " (" + Quantity.count(pairs) + " with metrics)"
                                : "");
        if (comparison.nonzeroDifferences().isEmpty()) {
            return "no metric differs in " + all;
        }
        return "no significant difference with "
                + all
                + (pairs < comparison.minPairsIfAllAgree()
                        ? "; at least %s are needed".formatted(comparison.minPairsIfAllAgree())
                        : "");
    }

    private String verdictChangesSuffix() {
        return comparison.seedsByVerdictChange().isEmpty()
                ? ""
                : "; " + String.join(", ", changedVerdicts());
    }

    /// Changes such as `violated → held`, with counts if several runs are compared.
    private List<String> changedVerdicts() {
        boolean isOne = comparison.pairing().allPairs().size() == 1;
        return comparison.seedsByVerdictChange().entrySet().stream()
                .map(it ->
                        it.getKey()
                                + (isOne
                                        ? ""
                                        : " in " + Quantity.count(it.getValue().size(), "run")))
                .toList();
    }

    private String describeRegression() {
        for (var condition : comparison.answersByCondition().entrySet()) {
            if (condition.getValue() == Answer.MET) {
                var figure = condition.getKey().figure();
                return (figure.equals(ChangeCondition.NEW_SIGNATURE_COUNT)
                                ? Quantity.count(
                                        comparison.newFailures().size(), "new failure signature")
                                : describeDifference(comparison.pairing().difference(figure)))
                        + verdictChangesSuffix();
            }
        }
        var pair = comparison.pairing().allPairs().getFirst();
        var findings = pair.after().findings().entrySet().stream().findFirst();
        return comparison.seedsByVerdictChange().isEmpty()
                ? "the run exits with %s, previously %s"
                        .formatted(pair.after().exitCode(), pair.before().exitCode())
                : comparison.seedsByVerdictChange().firstEntry().getKey()
                        + findings.map(it -> ": " + it.getKey() + ", " + it.getValue()).orElse("");
    }

    private static String describeDifference(PairedDifference difference) {
        var figure = difference.metric();
        if (figure.equals(ComparedMetric.FAILURE_RATE)) {
            return "%s of runs fail, previously %s"
                    .formatted(
                            figure.formatValue(difference.newValue()),
                            figure.formatValue(difference.baseValue()));
        }
        return "%s %s from %s to %s%s"
                .formatted(
                        figure,
                        difference.change() > 0 ? "rose" : "fell",
                        figure.formatValue(difference.baseValue()),
                        figure.formatValue(difference.newValue()),
                        difference.pairCount() > 1 ? " in the average run" : "");
    }

    private static String describeRuns(StoredRuns runs) {
        long count = runs.cells().stream().mapToLong(cell -> cell.rows().size()).sum();
        return runs.path()
                + ": "
                + Quantity.count(count, "run")
                + (count == 0 ? "" : ", " + formatSeeds(runs.seeds()))
                + (runs.cells().size() > 1
                        ? ", in " + Quantity.count(runs.cells().size(), "cell")
                        : "");
    }

    private static String formatSeeds(Seeds seeds) {
        var text = seeds.toString();
        return (seeds.count() == 1 ? "seed " : "seeds ")
                + (seeds.ranges().size() > MAX_SEEDS
                        ? seeds.ranges().getFirst() + ", …, " + seeds.ranges().getLast()
                        : text);
    }

    private String describeComparedRuns() {
        var pairing = comparison.pairing();
        int pairs = pairing.pairsBySeed().size();
        return pairs == 0
                ? "nothing"
                : Quantity.count(pairs, "pair")
                        + (pairing.commonCells().size() > 1
                                ? " in " + Quantity.count(pairing.commonCells().size(), "cell")
                                : " of runs")
                        + (pairing.sameSeeds()
                                ? ", paired by seed: " + formatSeeds(pairing.seeds())
                                : ", paired in seed order");
    }

    private void addSettings(List<String> lines) {
        if (!comparison.hasBothScenarios()) {
            lines.add(formatRow("settings", "unknown; scenario.resolved.yaml is missing"));
            return;
        }
        var settings = comparison.changedSettings();
        if (settings.isEmpty()) {
            lines.add(formatRow("settings", "identical"));
        }
        settings.stream()
                .limit(MAX_LINES)
                .map(ComparisonText::formatSetting)
                .forEach(text -> lines.add(formatRow("setting", text)));
        addOmittedCount(lines, settings.size());
    }

    private static String formatSetting(Setting setting) {
        return setting.path()
                + ": "
                + (setting.after().isEmpty() ? "not set" : setting.after())
                + (setting.before().isEmpty() ? ", was not set" : ", was " + setting.before());
    }

    private static void addOmittedCount(List<String> lines, int all) {
        if (all > MAX_LINES) {
            lines.add(formatRow("", "and " + (all - MAX_LINES) + " more"));
        }
    }

    /// Adds the table of significant differences, or of all differences if none is significant.
    private void addMetricsTable(List<String> lines) {
        var shown = comparison.significantChanges();
        var measured = comparison.nonzeroDifferences();
        var table = shown.isEmpty() ? measured : shown;
        if (!table.isEmpty()) {
            lines.add("");
            var rows = new ArrayList<String[]>();
            var title = shown.isEmpty() ? "measured, may be noise" : "significant";
            rows.add(new String[] {title, "base", "new", "change", "95 % interval"});
            table.stream().limit(MAX_METRICS).map(ComparisonText::tableCells).forEach(rows::add);
            addAlignedRows(lines, rows);
        }
        int further = comparison.metricDifferences().size() - Math.min(table.size(), MAX_METRICS);
        if (comparison.pairing().pairsBySeed().isEmpty() || further == 0) {
            return;
        }
        var others = new ArrayList<String>();
        addCount(others, table.size() - MAX_METRICS, "like these");
        addCount(others, shown.isEmpty() ? 0 : measured.size() - shown.size(), "not significant");
        addCount(others, comparison.metricDifferences().size() - measured.size(), "unchanged");
        lines.add(COLUMN_GAP + "other metrics: " + String.join(", ", others));
    }

    private static void addCount(List<String> counts, int count, String what) {
        if (count > 0) {
            counts.add(count + " " + what);
        }
    }

    private static String[] tableCells(PairedDifference difference) {
        return Stream.concat(
                        Stream.of(difference.metric().name()), difference.tableCells().stream())
                .toArray(String[]::new);
    }

    private static void addAlignedRows(List<String> lines, List<String[]> rows) {
        var widths = new int[rows.getFirst().length];
        rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row[i].length())));
        for (var row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.length; i++) {
                line.append(COLUMN_GAP).append(row[i]).repeat(" ", widths[i] - row[i].length());
            }
            lines.add(line.toString().stripTrailing());
        }
    }

    private static void addFailures(List<String> lines, String label, List<Failures> failures) {
        if (!failures.isEmpty()) {
            lines.add("");
        }
        failures.stream()
                .limit(MAX_LINES)
                .map(it ->
                        "%s × %s; seed %s"
                                .formatted(
                                        Math.max(it.baseRunCount(), it.newRunCount()),
                                        Signature.inWords(it.signature()),
                                        it.exampleRun().seed()))
                .forEach(text -> lines.add(formatRow(label, text)));
        addOmittedCount(lines, failures.size());
    }

    private void addVerdicts(List<String> lines) {
        var changed = comparison.seedsByVerdictChange();
        if (!changed.isEmpty()) {
            lines.add("");
        }
        for (var verdict : changed.entrySet()) {
            lines.add(formatRow("verdict", verdict.getKey() + ": " + formatSeeds(verdict)));
        }
    }

    private static String formatSeeds(Map.Entry<String, List<Long>> verdict) {
        var all = verdict.getValue();
        var first = all.stream().limit(MAX_SEEDS).map(seed -> Long.toString(seed)).toList();
        return Quantity.count(all.size(), "run")
                + (all.size() == 1 ? ", seed " : ", seeds ")
                + String.join(", ", first)
                + (all.size() > MAX_SEEDS ? ", …" : "");
    }

    private void addConditionResults(List<String> lines) {
        if (comparison.usesDefaultConditions()) {
            return;
        }
        lines.add("");
        for (var condition : comparison.answersByCondition().keySet()) {
            lines.add(
                    formatRow("fail if", condition + ": " + comparison.describeAnswer(condition)));
        }
    }
}

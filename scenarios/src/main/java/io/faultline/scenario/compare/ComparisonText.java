package io.faultline.scenario.compare;

import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.Seeds;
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

    private static final int MOST_FIGURES = 12;
    private static final int MOST_LINES = 8;
    private static final int MOST_SEEDS = 5;
    private static final String GAP = "  ";
    private static final int LABEL = 12;

    String text() {
        var lines = new ArrayList<String>();
        lines.add(headline());
        lines.add("");
        new ImpactComparison(comparison.pairing())
                .table()
                .ifPresent(table -> {
                    lines.addAll(table.lines(MOST_FIGURES, "--json and --page"));
                    lines.add("");
                });
        lines.add(row("base", runs(comparison.pairing().before())));
        lines.add(row("new", runs(comparison.pairing().after())));
        lines.add(row("compared", compared()));
        comparison.leftOut().forEach(remark -> lines.add(row("note", remark)));
        settings(lines);
        comparison
                .logs()
                .ifPresent(logs -> {
                    lines.add("");
                    lines.addAll(logs.text());
                });
        figures(lines);
        failures(lines, "new failure", comparison.newFailures());
        failures(lines, "disappeared", comparison.vanishedFailures());
        verdicts(lines);
        conditions(lines);
        return String.join("\n", lines) + "\n";
    }

    private static String row(String label, String text) {
        return GAP + label + " ".repeat(LABEL - label.length()) + GAP + text;
    }

    private String headline() {
        var outcome = comparison.outcome();
        var name = comparison.pairing().after().name();
        return outcome.name().replace('_', ' ')
                + GAP
                + (name.isEmpty() ? "" : name + ": ")
                + reason(outcome);
    }

    /// The reason for an outcome, for the headline.
    String reason(Outcome outcome) {
        return switch (outcome) {
            case REGRESSION -> regression();
            case NOTHING_COMPARED -> "no run has a counterpart on the other side";
            case IDENTICAL ->
                    Quantity.count(comparison.pairing().runs().size(), "run")
                            + " unchanged, event for event";
            case DIFFERENT ->
                    comparison.isJudgedOtherwise()
                            ? String.join(", ", changedVerdicts())
                                    + (comparison.pairing().isIdentical()
                                            ? ", although the events are identical"
                                            : "")
                            : sentence(comparison.shown().getFirst()) + andVerdicts();
            case NO_DIFFERENCE_SHOWN ->
                    (comparison.verdicts().isEmpty()
                                    ? ""
                                    : String.join(", ", changedVerdicts()) + "; ")
                            + notShown(comparison.pairing().pairs().size());
        };
    }

    private String notShown(int pairs) {
        var all = Quantity.count(pairs, "pair") + " of runs";
        if (comparison.measured().isEmpty()) {
            return "no metric differs in " + all;
        }
        return "no significant difference with "
                + all
                + (pairs < comparison.neededPairs()
                        ? "; at least %s are needed".formatted(comparison.neededPairs())
                        : "");
    }

    private String andVerdicts() {
        return comparison.verdicts().isEmpty() ? "" : "; " + String.join(", ", changedVerdicts());
    }

    /// Changes such as `violated → held`, with counts if several runs are compared.
    private List<String> changedVerdicts() {
        boolean isOne = comparison.pairing().runs().size() == 1;
        return comparison.verdicts().entrySet().stream()
                .map(it ->
                        it.getKey()
                                + (isOne
                                        ? ""
                                        : " in " + Quantity.count(it.getValue().size(), "run")))
                .toList();
    }

    private String regression() {
        for (var condition : comparison.conditions().entrySet()) {
            if (condition.getValue() == Answer.MET) {
                var figure = condition.getKey().figure();
                return (figure.equals(ChangeCondition.NEW_SIGNATURES)
                                ? Quantity.count(
                                        comparison.newFailures().size(), "new failure signature")
                                : sentence(comparison.pairing().difference(figure)))
                        + andVerdicts();
            }
        }
        var pair = comparison.pairing().runs().getFirst();
        var findings = pair.after().findings().entrySet().stream().findFirst();
        return comparison.verdicts().isEmpty()
                ? "the run exits with %s, previously %s"
                        .formatted(pair.after().exitCode(), pair.before().exitCode())
                : comparison.verdicts().firstEntry().getKey()
                        + findings.map(it -> ": " + it.getKey() + ", " + it.getValue()).orElse("");
    }

    private static String sentence(PairedDifference difference) {
        var figure = difference.figure();
        if (figure.equals(ComparedMetric.FAILING)) {
            return "%s of runs fail, previously %s"
                    .formatted(figure.written(difference.to()), figure.written(difference.from()));
        }
        return "%s %s from %s to %s"
                .formatted(
                        figure,
                        difference.change() > 0 ? "rose" : "fell",
                        figure.written(difference.from()),
                        figure.written(difference.to()));
    }

    private static String runs(StoredRuns runs) {
        long count = runs.cells().stream().mapToLong(cell -> cell.rows().size()).sum();
        return runs.path()
                + ": "
                + Quantity.count(count, "run")
                + (count == 0 ? "" : ", " + seeds(runs.seeds()))
                + (runs.cells().size() > 1
                        ? ", in " + Quantity.count(runs.cells().size(), "cell")
                        : "");
    }

    private static String seeds(Seeds seeds) {
        var text = seeds.toString();
        return (seeds.count() == 1 ? "seed " : "seeds ")
                + (seeds.ranges().size() > MOST_SEEDS
                        ? seeds.ranges().getFirst() + ", …, " + seeds.ranges().getLast()
                        : text);
    }

    private String compared() {
        var pairing = comparison.pairing();
        int pairs = pairing.pairs().size();
        return pairs == 0
                ? "nothing"
                : Quantity.count(pairs, "pair")
                        + (pairing.cells().size() > 1
                                ? " in " + Quantity.count(pairing.cells().size(), "cell")
                                : " of runs")
                        + (pairing.sameSeeds()
                                ? ", paired by seed: " + seeds(pairing.seeds())
                                : ", paired in seed order");
    }

    private void settings(List<String> lines) {
        if (!comparison.knowsSettings()) {
            lines.add(row("settings", "unknown; scenario.resolved.yaml is missing"));
            return;
        }
        var settings = comparison.settings();
        if (settings.isEmpty()) {
            lines.add(row("settings", "identical"));
        }
        settings.stream()
                .limit(MOST_LINES)
                .map(ComparisonText::written)
                .forEach(text -> lines.add(row("setting", text)));
        more(lines, settings.size());
    }

    private static String written(Setting setting) {
        return setting.path()
                + ": "
                + (setting.after().isEmpty() ? "not set" : setting.after())
                + (setting.before().isEmpty() ? ", was not set" : ", was " + setting.before());
    }

    private static void more(List<String> lines, int all) {
        if (all > MOST_LINES) {
            lines.add(row("", "and " + (all - MOST_LINES) + " more"));
        }
    }

    /// Adds the table of significant differences, or of all differences if none is significant.
    private void figures(List<String> lines) {
        var shown = comparison.shown();
        var measured = comparison.measured();
        var table = shown.isEmpty() ? measured : shown;
        if (!table.isEmpty()) {
            lines.add("");
            var rows = new ArrayList<String[]>();
            var title = shown.isEmpty() ? "measured, may be noise" : "significant";
            rows.add(new String[] {title, "base", "new", "change", "95 % interval"});
            table.stream().limit(MOST_FIGURES).map(ComparisonText::cells).forEach(rows::add);
            align(lines, rows);
        }
        int further = comparison.differences().size() - Math.min(table.size(), MOST_FIGURES);
        if (comparison.pairing().pairs().isEmpty() || further == 0) {
            return;
        }
        var others = new ArrayList<String>();
        add(others, table.size() - MOST_FIGURES, "like these");
        add(others, shown.isEmpty() ? 0 : measured.size() - shown.size(), "not significant");
        add(others, comparison.differences().size() - measured.size(), "unchanged");
        lines.add(GAP + "other metrics: " + String.join(", ", others));
    }

    private static void add(List<String> counts, int count, String what) {
        if (count > 0) {
            counts.add(count + " " + what);
        }
    }

    private static String[] cells(PairedDifference difference) {
        return Stream.concat(Stream.of(difference.figure().name()), difference.written().stream())
                .toArray(String[]::new);
    }

    private static void align(List<String> lines, List<String[]> rows) {
        var widths = new int[rows.getFirst().length];
        rows.forEach(row -> Arrays.setAll(widths, i -> Math.max(widths[i], row[i].length())));
        for (var row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < row.length; i++) {
                line.append(GAP).append(row[i]).repeat(" ", widths[i] - row[i].length());
            }
            lines.add(line.toString().stripTrailing());
        }
    }

    private static void failures(List<String> lines, String label, List<Failures> failures) {
        if (!failures.isEmpty()) {
            lines.add("");
        }
        failures.stream()
                .limit(MOST_LINES)
                .map(it ->
                        "%s × %s; seed %s"
                                .formatted(
                                        Math.max(it.before(), it.after()),
                                        it.signature(),
                                        it.example().seed()))
                .forEach(text -> lines.add(row(label, text)));
        more(lines, failures.size());
    }

    private void verdicts(List<String> lines) {
        var changed = comparison.verdicts();
        if (!changed.isEmpty()) {
            lines.add("");
        }
        for (var verdict : changed.entrySet()) {
            lines.add(row("verdict", verdict.getKey() + ": " + seeds(verdict)));
        }
    }

    private static String seeds(Map.Entry<String, List<Long>> verdict) {
        var all = verdict.getValue();
        var first = all.stream().limit(MOST_SEEDS).map(seed -> Long.toString(seed)).toList();
        return Quantity.count(all.size(), "run")
                + (all.size() == 1 ? ", seed " : ", seeds ")
                + String.join(", ", first)
                + (all.size() > MOST_SEEDS ? ", …" : "");
    }

    private void conditions(List<String> lines) {
        if (comparison.isDefault()) {
            return;
        }
        lines.add("");
        comparison
                .conditions()
                .forEach((condition, answer) -> {
                    var said =
                            switch (answer) {
                                case MET -> "regression";
                                case NOT_MET -> "no regression";
                                case OPEN -> "not significant; compare more seeds";
                            };
                    lines.add(row("fail if", condition + ": " + said));
                });
    }
}

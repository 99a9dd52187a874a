package io.faultline.scenario.compare;

import io.faultline.model.Kind;
import io.faultline.report.Unchecked;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Statistic;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.compare.ChangeCondition.Answer;
import io.faultline.scenario.compare.Pairing.Cells;
import io.faultline.scenario.store.StoredRuns;
import io.faultline.scenario.store.StoredRuns.Made;
import io.faultline.scenario.store.StoredRuns.Row;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares two stored results (runs, searches or sweeps), called base and new, and decides whether
/// the new one is a regression.
///
/// Runs are paired by seed, and each metric gets a paired permutation test, with Holm's correction
/// for multiple comparisons. docs/guide/compare.md describes the rules.
public final class Comparison {

    /// The family-wise significance level, which holds however many metrics are compared.
    private static final double SIGNIFICANCE_LEVEL = 0.05;

    /// Half of the level is for the failure rate, and half for all other metrics together.
    private static final double HALF_SIGNIFICANCE_LEVEL = SIGNIFICANCE_LEVEL / 2;

    private static final int EXIT_REGRESSION = 4;
    private static final int EXIT_INCONCLUSIVE = 2;

    private final Pairing pairing;
    private final List<PairedDifference> metricDifferences;
    private final Set<ComparedMetric> significantChanges;
    private final SequencedMap<ChangeCondition, Answer> answersByCondition = new LinkedHashMap<>();
    private final boolean usesDefaultConditions;
    private final Optional<LogComparison> logComparison;

    /// The result of a comparison, in order of precedence.
    enum Outcome {
        /// A regression condition is met, or a single run has a more severe exit code.
        REGRESSION,
        /// No run has a counterpart.
        NOTHING_COMPARED,
        /// One of the user's conditions is neither met nor excluded.
        INCONCLUSIVE,

        /// All paired runs are identical, event for event.
        IDENTICAL,
        /// There is a difference that noise does not explain.
        DIFFERENT,
        /// No difference is statistically significant.
        NO_DIFFERENCE_SHOWN
    }

    /// A setting that differs between the scenarios.
    ///
    /// @param before empty if the base scenario lacks the setting
    /// @param after empty if the new scenario lacks it
    record Setting(String path, String before, String after) {}

    /// The runs that share one failure signature.
    ///
    /// @param baseRunCount their number in the base results
    /// @param newRunCount their number in the new results
    /// @param exampleRun one of the runs
    record Failures(String signature, long baseRunCount, long newRunCount, Row exampleRun) {}

    private Comparison(
            Pairing pairing,
            List<PairedDifference> metricDifferences,
            List<ChangeCondition> asked,
            boolean isRun,
            Optional<LogComparison> logComparison) {
        this.logComparison = logComparison;
        this.pairing = pairing;
        this.metricDifferences = metricDifferences;
        this.significantChanges = significantChanges(metricDifferences);
        this.usesDefaultConditions = asked.isEmpty();
        var all =
                asked.isEmpty() && !isRun
                        ? List.of(ChangeCondition.parse(ComparedMetric.FAILURE_RATE + " > +0"))
                        : asked;
        double level = asked.isEmpty() ? HALF_SIGNIFICANCE_LEVEL : SIGNIFICANCE_LEVEL / all.size();
        for (var condition : all) {
            var answer =
                    condition.figure().equals(ChangeCondition.NEW_SIGNATURE_COUNT)
                            ? pairing.pairsBySeed().isEmpty()
                                    ? Answer.OPEN
                                    : condition.evaluate(newFailures().size())
                            : condition.evaluate(pairing.difference(condition.figure()), level);
            answersByCondition.put(condition, answer);
        }
    }

    /// Reads and compares two results.
    ///
    /// @param before the base results: a directory, or a file in it
    /// @param after the new results
    /// @param asked the regression conditions; empty for the default
    /// @param chosen the metrics to compare; empty for the default
    /// @throws IllegalArgumentException if the results are of different kinds or lack a metric
    public static Comparison of(
            Path before, Path after, List<ChangeCondition> asked, List<ComparedMetric> chosen) {
        var named =
                Stream.concat(chosen.stream(), asked.stream().map(ChangeCondition::figure))
                        .map(ComparedMetric::name)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        var statistics =
                named.stream()
                        .flatMap(name -> new ComparedMetric(name).statistic().stream())
                        .toList();
        var first =
                StoredRuns.read(
                        before,
                        statistics,
                        name -> named.contains(name) || isComparedByDefault(name));
        var second =
                StoredRuns.read(
                        after,
                        statistics,
                        name -> named.contains(name) || isComparedByDefault(name));
        if (first.kind() != second.kind()) {
            throw new IllegalArgumentException(
                    "%s is a %s, but %s is a %s; you must compare two runs, two searches or two sweeps"
                            .formatted(before, first.kind(), after, second.kind()));
        }
        for (var name : named) {
            requireKnownMetric(first, name);
            requireKnownMetric(second, name);
        }
        var pairing = Pairing.of(first, second);
        var figures = new LinkedHashSet<>(chosen);
        if (figures.isEmpty()) {
            figures.add(ComparedMetric.FAILURE_RATE);
            first.numberNames().stream()
                    .filter(second.numberNames()::contains)
                    .filter(Comparison::isComparedByDefault)
                    .map(ComparedMetric::new)
                    .forEach(figures::add);
        }
        var differences =
                figures.stream()
                        .map(pairing::difference)
                        .filter(difference -> difference.pairCount() > 0)
                        .toList();
        boolean isRun = first.kind() == Made.RUN;
        var logs =
                isRun && !pairing.hasIdenticalTraces() && hasPrograms(first)
                        ? Unchecked.get(() -> LogComparison.of(before, after))
                        : Optional.<LogComparison>empty();
        return new Comparison(pairing, differences, asked, isRun, logs);
    }

    private static boolean hasPrograms(StoredRuns run) {
        return run.cells().getFirst().allSettings().keySet().stream()
                .anyMatch(path -> path.startsWith("programs."));
    }

    /// How the logs differ, for two runs of programs.
    Optional<LogComparison> logComparison() {
        return logComparison;
    }

    /// By default, one statistic of each metric is compared: the mean, except for the gaps between
    /// successes, where only the longest gap is an outage.
    private static boolean isComparedByDefault(String name) {
        var statistic = new ComparedMetric(name).statistic();
        boolean isGap = name.startsWith(ProgramMetrics.SUCCESS_GAP.key());
        return statistic.isEmpty()
                || statistic.get() == (isGap ? Statistic.Plain.MAX : Statistic.Plain.MEAN);
    }

    private static void requireKnownMetric(StoredRuns runs, String name) {
        var figure = new ComparedMetric(name);
        if (figure.equals(ComparedMetric.FAILURE_RATE)
                || figure.equals(ChangeCondition.NEW_SIGNATURE_COUNT)
                || runs.numberNames().contains(name)
                || runs.cells().stream().allMatch(cell -> cell.rows().isEmpty())) {
            return;
        }
        var mean =
                Stream.of(" mean", " max")
                        .map(statistic -> figure.nameWithoutStatistic() + statistic)
                        .filter(Comparison::isComparedByDefault)
                        .findFirst()
                        .orElseThrow();
        if (runs.numberNames().contains(mean) && figure.statistic().isEmpty()) {
            throw new IllegalArgumentException(
                    "'%s' is a distribution, so you must name a statistic, as in '%s'"
                            .formatted(name, mean));
        }
        if (runs.numberNames().contains(mean)) {
            throw new IllegalArgumentException(
                    "%s does not record '%s'; available statistics: mean, p50, p90, p99, p99.9 and max"
                            .formatted(runs.path(), name));
        }
        throw new IllegalArgumentException(
                "no run in %s has the metric '%s'; available: %s, %s%s"
                        .formatted(
                                runs.path(),
                                name,
                                ComparedMetric.FAILURE_RATE,
                                runs.numberNames().stream()
                                        .filter(Comparison::isComparedByDefault)
                                        .sorted()
                                        .collect(Collectors.joining(", ")),
                                runs.describeSample().map(it -> "; " + it).orElse("")));
    }

    /// The metrics that differ significantly, by Holm's step-down method (1979). Metrics that are
    /// equal in every pair do not count as tests, since they cannot be significant.
    public static Set<ComparedMetric> significantChanges(List<? extends MetricChange> differences) {
        var shown = new LinkedHashSet<ComparedMetric>();
        var pValues = new LinkedHashMap<ComparedMetric, Double>();
        for (var difference : differences) {
            if (!difference.metric().equals(ComparedMetric.FAILURE_RATE)) {
                if (!difference.isUnchanged()) {
                    pValues.put(difference.metric(), difference.pValue());
                }
            } else if (difference.pValue() <= HALF_SIGNIFICANCE_LEVEL) {
                shown.add(difference.metric());
            }
        }
        var sorted = pValues.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
        for (int i = 0; i < sorted.size(); i++) {
            if (sorted.get(i).getValue() > HALF_SIGNIFICANCE_LEVEL / (sorted.size() - i)) {
                break;
            }
            shown.add(sorted.get(i).getKey());
        }
        return shown;
    }

    /// The fewest pairs of runs with which one of some differences can be significant. Even if all
    /// n pairs agree, the p-value is 2 / 2^n.
    public static int minPairsForSignificance(List<? extends MetricChange> differences) {
        long tests =
                differences.stream()
                        .filter(it ->
                                !it.isUnchanged()
                                        && !it.metric().equals(ComparedMetric.FAILURE_RATE))
                        .count();
        return (int)
                Math.ceil(Math.log(2 * Math.max(1, tests) / HALF_SIGNIFICANCE_LEVEL) / Math.log(2));
    }

    Pairing pairing() {
        return pairing;
    }

    /// The differences of all compared metrics that both sides have.
    List<PairedDifference> metricDifferences() {
        return metricDifferences;
    }

    boolean isSignificant(PairedDifference difference) {
        return significantChanges.contains(difference.metric());
    }

    /// The significant differences: the failure rate first, then by decreasing size.
    List<PairedDifference> significantChanges() {
        return sortLargestFirst(metricDifferences.stream().filter(this::isSignificant));
    }

    /// All nonzero differences, significant or not.
    List<PairedDifference> nonzeroDifferences() {
        return sortLargestFirst(
                metricDifferences.stream().filter(difference -> !difference.isUnchanged()));
    }

    private static List<PairedDifference> sortLargestFirst(Stream<PairedDifference> differences) {
        return differences
                .sorted(
                        Comparator.comparing((PairedDifference difference) ->
                                        !difference.metric().equals(ComparedMetric.FAILURE_RATE))
                                .thenComparingDouble(difference -> -difference.relativeMagnitude()))
                .toList();
    }

    /// The fewest pairs that give a significant result if all differ in the same direction.
    int minPairsIfAllAgree() {
        long tested =
                Math.max(1, metricDifferences.stream().filter(it -> !it.isUnchanged()).count());
        int pairs = 1;
        while (Math.scalb(1.0, 1 - pairs) > HALF_SIGNIFICANCE_LEVEL / tested) {
            pairs++;
        }
        return pairs;
    }

    SequencedMap<ChangeCondition, Answer> answersByCondition() {
        return answersByCondition;
    }

    /// The number of pairs by which a condition is judged.
    int pairCount(ChangeCondition condition) {
        boolean countsFailures =
                condition.figure().equals(ComparedMetric.FAILURE_RATE)
                        || condition.figure().equals(ChangeCondition.NEW_SIGNATURE_COUNT);
        return countsFailures ? pairing.pairsBySeed().size() : pairing.sampledPairCount();
    }

    /// The answer to a condition in words, with its limits.
    String describeAnswer(ChangeCondition condition) {
        int pairs = pairCount(condition);
        boolean isSample = pairs < pairing.pairsBySeed().size();
        var scope =
                isSample
                        ? " in the %s; search with --samples to test all"
                                .formatted(Quantity.count(pairs, "sampled pair"))
                        : "";
        return switch (answersByCondition.get(condition)) {
            case MET -> "regression";
            case NOT_MET -> "no regression" + scope;
            case OPEN -> "not significant" + (isSample ? scope : "; compare more seeds");
        };
    }

    /// Whether a single run has a more severe exit code than the base run with the same seed.
    boolean isMoreSevere() {
        return pairing.before().kind() == Made.RUN
                && pairing.sameSeeds()
                && pairing.allPairs().stream()
                        .anyMatch(pair ->
                                isMoreSevere(pair.before().exitCode(), pair.after().exitCode()));
    }

    private static boolean isMoreSevere(int before, int after) {
        return before != after && RunRecord.worse(before, after) == after;
    }

    /// Whether the user gave no regression conditions.
    boolean usesDefaultConditions() {
        return usesDefaultConditions;
    }

    Outcome outcome() {
        if (answersByCondition.containsValue(Answer.MET)
                || usesDefaultConditions && isMoreSevere()) {
            return Outcome.REGRESSION;
        }
        if (pairing.pairsBySeed().isEmpty()) {
            return Outcome.NOTHING_COMPARED;
        }
        if (!usesDefaultConditions && answersByCondition.containsValue(Answer.OPEN)) {
            return Outcome.INCONCLUSIVE;
        }
        if (hasConclusiveVerdictChange()) {
            return Outcome.DIFFERENT;
        }
        if (pairing.hasIdenticalTraces()) {
            return Outcome.IDENTICAL;
        }
        return significantChanges.isEmpty() ? Outcome.NO_DIFFERENCE_SHOWN : Outcome.DIFFERENT;
    }

    /// Whether verdicts differ in a way that noise cannot explain: a single run was rerun with its
    /// seed, or the runs are identical and only the checks differ.
    boolean hasConclusiveVerdictChange() {
        return !seedsByVerdictChange().isEmpty()
                && (pairing.before().kind() == Made.RUN || pairing.hasIdenticalTraces());
    }

    /// 4 for a regression; 2 if there was nothing to compare, or if one of the user's conditions is
    /// undecided; 0 otherwise.
    public int exitCode() {
        return switch (outcome()) {
            case REGRESSION -> EXIT_REGRESSION;
            case NOTHING_COMPARED, INCONCLUSIVE -> EXIT_INCONCLUSIVE;
            case IDENTICAL, DIFFERENT, NO_DIFFERENCE_SHOWN -> 0;
        };
    }

    /// The settings that differ. For a sweep, values come from the first cell pair that differs.
    List<Setting> changedSettings() {
        var settings = new LinkedHashMap<String, Setting>();
        for (var cells : pairing.commonCells()) {
            if (!cells.before().scenario().equals(cells.after().scenario())) {
                changedSettings(cells)
                        .forEach(setting -> settings.putIfAbsent(setting.path(), setting));
            }
        }
        return List.copyOf(settings.values());
    }

    private static List<Setting> changedSettings(Cells cells) {
        var before = cells.before().allSettings();
        var after = cells.after().allSettings();
        var paths = new LinkedHashSet<>(before.keySet());
        paths.addAll(after.keySet());
        // Each run has a seed of its own.
        paths.remove("seed");
        return before.isEmpty() || after.isEmpty()
                ? List.of()
                : paths.stream()
                        .map(path ->
                                new Setting(
                                        path,
                                        before.getOrDefault(path, ""),
                                        after.getOrDefault(path, "")))
                        .filter(setting -> !setting.before().equals(setting.after()))
                        .toList();
    }

    /// Whether the scenarios of both sides are known, so that their settings can be compared.
    boolean hasBothScenarios() {
        return pairing.commonCells().stream()
                .allMatch(cells ->
                        !cells.before().scenario().isEmpty()
                                && !cells.after().scenario().isEmpty());
    }

    /// The failure signatures of the compared runs, the largest increase first.
    List<Failures> failuresBySignature() {
        var before = failedRunsBySignature(Pairing.Pair::before);
        var after = failedRunsBySignature(Pairing.Pair::after);
        var signatures = new LinkedHashSet<>(after.keySet());
        signatures.addAll(before.keySet());
        return signatures.stream()
                .map(signature -> {
                    var earlier = before.getOrDefault(signature, List.of());
                    var later = after.getOrDefault(signature, List.of());
                    return new Failures(
                            signature,
                            earlier.size(),
                            later.size(),
                            (later.isEmpty() ? earlier : later).getFirst());
                })
                .sorted(
                        Comparator.comparingLong((Failures failures) ->
                                failures.baseRunCount() - failures.newRunCount()))
                .toList();
    }

    private SequencedMap<String, List<Row>> failedRunsBySignature(
            Function<Pairing.Pair, Row> side) {
        var rows = new LinkedHashMap<String, List<Row>>();
        pairing.allPairs().stream()
                .map(side)
                .filter(row -> !row.signature().isEmpty())
                .forEach(row ->
                        rows.computeIfAbsent(row.signature(), _ -> new ArrayList<>()).add(row));
        return rows;
    }

    /// The failures that occur only in the new results.
    List<Failures> newFailures() {
        return failuresBySignature().stream()
                .filter(failures -> failures.baseRunCount() == 0)
                .toList();
    }

    /// The failures that occur only in the base results.
    List<Failures> vanishedFailures() {
        return failuresBySignature().stream()
                .filter(failures -> failures.newRunCount() == 0)
                .toList();
    }

    /// The seeds whose verdict changed, keyed by the change, as in `held → violated`. Empty if the
    /// runs of a pair have different seeds.
    SequencedMap<String, List<Long>> seedsByVerdictChange() {
        var changed = new TreeMap<String, List<Long>>();
        if (pairing.sameSeeds()) {
            for (var pair : pairing.allPairs()) {
                if (pair.before().answer() != pair.after().answer()) {
                    changed.computeIfAbsent(
                                    Kind.name(pair.before().answer())
                                            + " → "
                                            + Kind.name(pair.after().answer()),
                                    _ -> new ArrayList<>())
                            .add(pair.after().seed());
                }
            }
        }
        return changed;
    }

    /// Notes on ignored runs and on other limits of the comparison.
    List<String> caveats() {
        var remarks = new ArrayList<String>();
        var before = pairing.before();
        var after = pairing.after();
        if (!before.scenarioName().equals(after.scenarioName())
                && !before.scenarioName().isEmpty()
                && !after.scenarioName().isEmpty()) {
            remarks.add(
                    "the scenarios differ (%s and %s), so the metrics do not show the effect of a single change"
                            .formatted(before.scenarioName(), after.scenarioName()));
        }
        if (!before.versionStamp().equals(after.versionStamp())
                && !before.versionStamp().versions().isEmpty()
                && !after.versionStamp().versions().isEmpty()) {
            remarks.add(
                    "base was produced by Faultline %s and new by %s, which may also cause differences"
                            .formatted(before.versionStamp(), after.versionStamp()));
        }
        if (!pairing.sameSeeds() && !pairing.pairsBySeed().isEmpty()) {
            remarks.add(
                    "the two sides share no seeds, so each pair includes random variation and only"
                            + " larger differences are significant");
        }
        if (pairing.isSample()) {
            remarks.add(
                    "metrics and impact cover only the %s sampled of %s, and failures cover all; search with --samples to compare the metrics of all"
                            .formatted(
                                    Quantity.count(pairing.sampledPairCount()),
                                    Quantity.count(pairing.pairsBySeed().size(), "pair")));
        }
        caveats(remarks, before, after);
        caveats(remarks, after, before);
        return remarks;
    }

    private void caveats(List<String> remarks, StoredRuns one, StoredRuns other) {
        var values = other.cells().stream().map(StoredRuns.Cell::variedSettings).toList();
        var cells =
                one.cells().stream()
                        .filter(cell -> !values.contains(cell.variedSettings()))
                        .toList();
        if (!cells.isEmpty()) {
            remarks.add(
                    "ignored %s of %s with no counterpart in %s: %s%s"
                            .formatted(
                                    Quantity.count(cells.size(), "cell"),
                                    one.path(),
                                    other.path(),
                                    cells.getFirst().variedSettings().entrySet().stream()
                                            .map(Object::toString)
                                            .collect(Collectors.joining(" ")),
                                    cells.size() == 1 ? "" : ", …"));
        }
        long runs =
                one.cells().stream()
                        .filter(cell -> values.contains(cell.variedSettings()))
                        .mapToLong(cell -> cell.rows().size())
                        .sum();
        long left = runs - pairing.allPairs().size();
        if (left > 0) {
            remarks.add(
                    "ignored %s of %s with no counterpart in %s"
                            .formatted(Quantity.count(left, "run"), one.path(), other.path()));
        }
    }

    /// A summary for the terminal that fits on one screen.
    public String toText() {
        return new ComparisonText(this).render();
    }

    /// The HTML report, which includes both timelines if single runs are compared.
    public String toHtml() {
        return ComparisonPage.of(this).render();
    }

    /// The comparison as one JSON object.
    ///
    /// @param version the Faultline version
    public String toJson(String version) {
        return ComparisonJson.of(this, version);
    }
}

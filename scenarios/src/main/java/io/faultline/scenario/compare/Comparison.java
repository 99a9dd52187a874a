package io.faultline.scenario.compare;

import io.faultline.model.Kind;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Statistic;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.compare.ChangeCondition.Answer;
import io.faultline.scenario.compare.Pairing.Cells;
import io.faultline.scenario.store.StoredRuns;
import io.faultline.scenario.store.StoredRuns.Made;
import io.faultline.scenario.store.StoredRuns.Row;

import java.io.IOException;
import java.io.UncheckedIOException;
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

/// What differs between two results, and whether the second are worse. docs/guide/compare.md says
/// how that is decided.
public final class Comparison {

    /// How often chance is taken for a difference: in this share of all comparisons at most,
    /// however many figures are compared.
    private static final double LEVEL = 0.05;

    /// One half is for runs that fail, the other for all other figures together.
    private static final double HALF = LEVEL / 2;

    private static final int REGRESSION = 4;
    private static final int NOTHING_KNOWN = 2;

    private final Pairing pairing;
    private final List<Difference> differences;
    private final Set<Figure> shown;
    private final SequencedMap<ChangeCondition, Answer> conditions = new LinkedHashMap<>();
    private final boolean isDefault;
    private final Optional<LogComparison> logs;

    /// What came of a comparison, the most important first.
    enum Outcome {
        /// What was asked for has become worse, and that is not by chance.
        REGRESSION,
        /// There was nothing to compare.
        NOTHING_COMPARED,
        /// All runs went in the same way, event by event.
        IDENTICAL,
        /// Something differs, and not by chance.
        DIFFERENT,
        /// What differs may be chance.
        NO_DIFFERENCE_SHOWN
    }

    /// A setting that differs.
    ///
    /// @param before empty where the first scenario does not have it
    /// @param after empty where the second does not
    record Setting(String path, String before, String after) {}

    /// Runs that failed in one way.
    ///
    /// @param before how many of the first
    /// @param after how many of the second
    /// @param example one of them
    record Failures(String signature, long before, long after, Row example) {}

    private Comparison(
            Pairing pairing,
            List<Difference> differences,
            List<ChangeCondition> asked,
            boolean isRun,
            Optional<LogComparison> logs) {
        this.logs = logs;
        this.pairing = pairing;
        this.differences = differences;
        this.shown = shown(differences);
        this.isDefault = asked.isEmpty();
        var all =
                asked.isEmpty() && !isRun
                        ? List.of(ChangeCondition.parse(Figure.FAILING + " > +0"))
                        : asked;
        double level = asked.isEmpty() ? HALF : LEVEL / all.size();
        for (var condition : all) {
            var answer =
                    condition.figure().equals(ChangeCondition.NEW_SIGNATURES)
                            ? pairing.pairs().isEmpty()
                                    ? Answer.OPEN
                                    : condition.answer(newFailures().size())
                            : condition.answer(pairing.difference(condition.figure()), level);
            conditions.put(condition, answer);
        }
    }

    /// Compares results.
    ///
    /// @param before a folder of results, or a file in it
    /// @param after another one
    /// @param asked what counts as a regression; the usual if there is nothing
    /// @param chosen the figures that are compared; the usual if there are none
    /// @throws IllegalArgumentException if these cannot be compared, or not in this way
    public static Comparison of(
            Path before, Path after, List<ChangeCondition> asked, List<Figure> chosen) {
        var named =
                Stream.concat(chosen.stream(), asked.stream().map(ChangeCondition::figure))
                        .map(Figure::name)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        var statistics =
                named.stream().flatMap(name -> new Figure(name).statistic().stream()).toList();
        var first =
                StoredRuns.read(before, statistics, name -> named.contains(name) || isUsual(name));
        var second =
                StoredRuns.read(after, statistics, name -> named.contains(name) || isUsual(name));
        if (first.made() != second.made()) {
            throw new IllegalArgumentException(
                    "%s is a %s, but %s is a %s; you must compare two runs, two searches or two sweeps"
                            .formatted(before, first.made(), after, second.made()));
        }
        for (var name : named) {
            check(first, name);
            check(second, name);
        }
        var pairing = Pairing.of(first, second);
        var figures = new LinkedHashSet<>(chosen);
        if (figures.isEmpty()) {
            figures.add(Figure.FAILING);
            first.names().stream()
                    .filter(second.names()::contains)
                    .filter(Comparison::isUsual)
                    .map(Figure::new)
                    .forEach(figures::add);
        }
        var differences =
                figures.stream()
                        .map(pairing::difference)
                        .filter(difference -> difference.pairs() > 0)
                        .toList();
        boolean isRun = first.made() == Made.RUN;
        try {
            var logs =
                    isRun && !pairing.isIdentical() && hasPrograms(first)
                            ? LogComparison.of(before, after)
                            : Optional.<LogComparison>empty();
            return new Comparison(pairing, differences, asked, isRun, logs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasPrograms(StoredRuns run) {
        return run.cells().getFirst().settings().keySet().stream()
                .anyMatch(path -> path.startsWith("programs."));
    }

    /// How the logs differ, for two runs of programs.
    Optional<LogComparison> logs() {
        return logs;
    }

    /// One figure of each metric. Of the gaps between successes, only the longest is an outage.
    private static boolean isUsual(String name) {
        var statistic = new Figure(name).statistic();
        boolean isGap = name.startsWith(ProgramMetrics.SUCCESS_GAP.key());
        return statistic.isEmpty()
                || statistic.get() == (isGap ? Statistic.Plain.MAX : Statistic.Plain.MEAN);
    }

    private static void check(StoredRuns runs, String name) {
        var figure = new Figure(name);
        if (figure.equals(Figure.FAILING)
                || figure.equals(ChangeCondition.NEW_SIGNATURES)
                || runs.names().contains(name)
                || runs.cells().stream().allMatch(cell -> cell.rows().isEmpty())) {
            return;
        }
        var mean =
                Stream.of(" mean", " max")
                        .map(statistic -> figure.metric() + statistic)
                        .filter(Comparison::isUsual)
                        .findFirst()
                        .orElseThrow();
        if (runs.names().contains(mean) && figure.statistic().isEmpty()) {
            throw new IllegalArgumentException(
                    "'%s' is a distribution, so you must name a statistic, as in '%s'"
                            .formatted(name, mean));
        }
        if (runs.names().contains(mean)) {
            throw new IllegalArgumentException(
                    "%s does not record '%s'; available statistics: mean, p50, p90, p99, p99.9 and max"
                            .formatted(runs.path(), name));
        }
        throw new IllegalArgumentException(
                "no run in %s has the metric '%s'; available: %s, %s"
                        .formatted(
                                runs.path(),
                                name,
                                Figure.FAILING,
                                runs.names().stream()
                                        .filter(Comparison::isUsual)
                                        .sorted()
                                        .collect(Collectors.joining(", "))));
    }

    /// The figures whose difference is not by chance (Holm 1979). Those that differ in no pair are
    /// not tested, since nothing could be shown of them.
    public static Set<Figure> shown(List<? extends Contrast> differences) {
        var shown = new LinkedHashSet<Figure>();
        var chances = new LinkedHashMap<Figure, Double>();
        for (var difference : differences) {
            if (!difference.figure().equals(Figure.FAILING)) {
                if (!difference.isNone()) {
                    chances.put(difference.figure(), difference.chance());
                }
            } else if (difference.chance() <= HALF) {
                shown.add(difference.figure());
            }
        }
        var sorted = chances.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList();
        for (int i = 0; i < sorted.size(); i++) {
            if (sorted.get(i).getValue() > HALF / (sorted.size() - i)) {
                break;
            }
            shown.add(sorted.get(i).getKey());
        }
        return shown;
    }

    Pairing pairing() {
        return pairing;
    }

    /// All figures that both have.
    List<Difference> differences() {
        return differences;
    }

    boolean isShown(Difference difference) {
        return shown.contains(difference.figure());
    }

    /// The differences that are not by chance; first that more or fewer runs fail, and then the
    /// largest.
    List<Difference> shown() {
        return largestFirst(differences.stream().filter(this::isShown));
    }

    /// What differs, be it by chance.
    List<Difference> measured() {
        return largestFirst(differences.stream().filter(difference -> !difference.isNone()));
    }

    private static List<Difference> largestFirst(Stream<Difference> differences) {
        return differences
                .sorted(
                        Comparator.comparing((Difference difference) ->
                                        !difference.figure().equals(Figure.FAILING))
                                .thenComparingDouble(difference -> -difference.size()))
                .toList();
    }

    /// How many pairs could show a difference if all of them differed in the same direction.
    int neededPairs() {
        long tested = Math.max(1, differences.stream().filter(it -> !it.isNone()).count());
        int pairs = 1;
        while (Math.scalb(1.0, 1 - pairs) > HALF / tested) {
            pairs++;
        }
        return pairs;
    }

    SequencedMap<ChangeCondition, Answer> conditions() {
        return conditions;
    }

    /// Whether a single run has come to a graver end than the one with the same seed before.
    boolean isGraver() {
        return pairing.before().made() == Made.RUN
                && pairing.sameSeeds()
                && pairing.runs().stream()
                        .anyMatch(pair ->
                                isGraver(pair.before().exitCode(), pair.after().exitCode()));
    }

    private static boolean isGraver(int before, int after) {
        return before != after && RunRecord.worse(before, after) == after;
    }

    /// Whether nothing was said of what counts as a regression.
    boolean isDefault() {
        return isDefault;
    }

    Outcome outcome() {
        if (conditions.containsValue(Answer.MET) || isDefault && isGraver()) {
            return Outcome.REGRESSION;
        }
        if (pairing.pairs().isEmpty()) {
            return Outcome.NOTHING_COMPARED;
        }
        if (isJudgedOtherwise()) {
            return Outcome.DIFFERENT;
        }
        if (pairing.isIdentical()) {
            return Outcome.IDENTICAL;
        }
        return shown.isEmpty() ? Outcome.NO_DIFFERENCE_SHOWN : Outcome.DIFFERENT;
    }

    /// Whether verdicts differ and no chance is in that: a single run was made again with its seed,
    /// or the runs went as before and are judged in another way.
    boolean isJudgedOtherwise() {
        return !verdicts().isEmpty()
                && (pairing.before().made() == Made.RUN || pairing.isIdentical());
    }

    /// 4 for a regression; 2 if there was nothing to compare, or if a condition that was asked for
    /// may be met by chance; 0 otherwise.
    public int exitCode() {
        return switch (outcome()) {
            case REGRESSION -> REGRESSION;
            case NOTHING_COMPARED -> NOTHING_KNOWN;
            case IDENTICAL, DIFFERENT, NO_DIFFERENCE_SHOWN ->
                    !isDefault && conditions.containsValue(Answer.OPEN) ? NOTHING_KNOWN : 0;
        };
    }

    /// The settings that differ. Of a sweep, those of the first two cells that differ in them.
    List<Setting> settings() {
        var settings = new LinkedHashMap<String, Setting>();
        for (var cells : pairing.cells()) {
            if (!cells.before().scenario().equals(cells.after().scenario())) {
                settings(cells).forEach(setting -> settings.putIfAbsent(setting.path(), setting));
            }
        }
        return List.copyOf(settings.values());
    }

    private static List<Setting> settings(Cells cells) {
        var before = cells.before().settings();
        var after = cells.after().settings();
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
    boolean knowsSettings() {
        return pairing.cells().stream()
                .allMatch(cells ->
                        !cells.before().scenario().isEmpty()
                                && !cells.after().scenario().isEmpty());
    }

    /// The ways in which compared runs did not hold, those that became more frequent first.
    List<Failures> failures() {
        var before = bySignature(Pairing.Pair::before);
        var after = bySignature(Pairing.Pair::after);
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
                        Comparator.comparingLong(
                                (Failures failures) -> failures.before() - failures.after()))
                .toList();
    }

    private SequencedMap<String, List<Row>> bySignature(Function<Pairing.Pair, Row> side) {
        var rows = new LinkedHashMap<String, List<Row>>();
        pairing.runs().stream()
                .map(side)
                .filter(row -> !row.signature().isEmpty())
                .forEach(row ->
                        rows.computeIfAbsent(row.signature(), _ -> new ArrayList<>()).add(row));
        return rows;
    }

    /// Those of the second results only.
    List<Failures> newFailures() {
        return failures().stream().filter(failures -> failures.before() == 0).toList();
    }

    /// Those of the first results only.
    List<Failures> vanishedFailures() {
        return failures().stream().filter(failures -> failures.after() == 0).toList();
    }

    /// The seeds of the runs whose verdict differs, by what it was and is: `held → violated`.
    /// Nothing where the runs of a pair have different seeds.
    SequencedMap<String, List<Long>> verdicts() {
        var changed = new TreeMap<String, List<Long>>();
        if (pairing.sameSeeds()) {
            for (var pair : pairing.runs()) {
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

    /// What was not compared, and why.
    List<String> leftOut() {
        var remarks = new ArrayList<String>();
        var before = pairing.before();
        var after = pairing.after();
        if (!before.name().equals(after.name())
                && !before.name().isEmpty()
                && !after.name().isEmpty()) {
            remarks.add(
                    "the scenarios differ (%s and %s), so the metrics do not show the effect of a single change"
                            .formatted(before.name(), after.name()));
        }
        if (!before.madeBy().equals(after.madeBy())
                && !before.madeBy().versions().isEmpty()
                && !after.madeBy().versions().isEmpty()) {
            remarks.add(
                    "base was produced by Faultline %s and new by %s, which may also cause differences"
                            .formatted(before.madeBy(), after.madeBy()));
        }
        if (!pairing.sameSeeds() && !pairing.pairs().isEmpty()) {
            remarks.add(
                    "the two sides share no seeds, so each pair includes random variation and only"
                            + " larger differences are significant");
        }
        leftOut(remarks, before, after);
        leftOut(remarks, after, before);
        return remarks;
    }

    private void leftOut(List<String> remarks, StoredRuns one, StoredRuns other) {
        var values = other.cells().stream().map(StoredRuns.Cell::values).toList();
        var cells = one.cells().stream().filter(cell -> !values.contains(cell.values())).toList();
        if (!cells.isEmpty()) {
            remarks.add(
                    "ignored %s of %s with no counterpart in %s: %s%s"
                            .formatted(
                                    Quantity.count(cells.size(), "cell"),
                                    one.path(),
                                    other.path(),
                                    cells.getFirst().values().entrySet().stream()
                                            .map(Object::toString)
                                            .collect(Collectors.joining(" ")),
                                    cells.size() == 1 ? "" : ", …"));
        }
        long runs =
                one.cells().stream()
                        .filter(cell -> values.contains(cell.values()))
                        .mapToLong(cell -> cell.rows().size())
                        .sum();
        long left = runs - pairing.runs().size();
        if (left > 0) {
            remarks.add(
                    "ignored %s of %s with no counterpart in %s"
                            .formatted(Quantity.count(left, "run"), one.path(), other.path()));
        }
    }

    /// It on one screen, for people.
    public String text() {
        return new ComparisonText(this).text();
    }

    /// It as a page, with the timelines of both if they are runs.
    public String html() {
        return ComparisonPage.of(this).html();
    }

    /// It as one JSON object, for machines.
    ///
    /// @param version the version of the product
    public String json(String version) {
        return ComparisonJson.of(this, version);
    }
}

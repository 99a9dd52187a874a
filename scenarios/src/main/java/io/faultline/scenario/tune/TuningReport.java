package io.faultline.scenario.tune;

import io.faultline.report.Conclusion;
import io.faultline.report.chart.ParetoChart.Role;
import io.faultline.report.chart.TailChart;
import io.faultline.report.json.JsonObject;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Ratio;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.TextColumns;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.compare.Comparison;
import io.faultline.scenario.compare.MetricChange;
import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.store.CampaignDirectory;
import io.faultline.scenario.sweep.Axis;
import io.faultline.scenario.sweep.ParameterSweep;
import io.faultline.scenario.sweep.SweepReport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The results of `faultline tune`: the verdict, the best settings and their comparison with the
/// current ones. Rendered as terminal text, `tune.json`, `tune.html`, and `tuned.yaml`, the
/// scenario with the best settings. `docs/reference/files.md` describes the files.
public final class TuningReport {

    /// Incremented when a change to the JSON could break a reader.
    public static final int SCHEMA_VERSION = 1;

    static final List<String> COMPARISON_COLUMNS =
            List.of("current", "best", "change", "95 % interval", "");

    private static final int MAX_CANDIDATES_SHOWN = 10;

    private final Tuner tuner;
    private final Tuner.Plan plan;
    private final Source written;
    private final ParameterSweep.Plan sweepPlan;
    private final boolean isComplete;
    private final String faultlineVersion;
    private final OutsideEvents outsideEvents;
    private final ParetoSelection selection;
    private final Optional<HoldoutValidation> validation;
    private final Optional<TimeoutAnswer> answer;
    private TimeoutTradeoff.Histogram silences = TimeoutTradeoff.Histogram.NONE;

    /// @param tuner the candidates and their runs
    /// @param written the source text of the scenario
    /// @param sweepPlan the cells without the thresholds that [MeasuredCells] adds
    /// @param isComplete whether all runs have finished
    /// @param faultlineVersion the Faultline version
    public TuningReport(
            Tuner tuner,
            Source written,
            ParameterSweep.Plan sweepPlan,
            boolean isComplete,
            String faultlineVersion,
            OutsideEvents outsideEvents) {
        this.tuner = tuner;
        this.outsideEvents = outsideEvents;
        this.plan = tuner.plan();
        this.written = written;
        this.sweepPlan = sweepPlan;
        this.isComplete = isComplete;
        this.faultlineVersion = faultlineVersion;
        this.answer =
                plan.answer().filter(_ -> isComplete).map(it -> TimeoutCheck.apply(it, tuner));
        answer.ifPresent(
                it -> tuner.choose(it.advised().map(_ -> TimeoutCheck.candidateOf(it, tuner))));
        this.selection = tuner.choice();
        this.validation =
                isComplete && answer.isEmpty() && !tuner.holdoutCandidates().isEmpty()
                        ? Optional.of(
                                HoldoutValidation.of(
                                        tuner.holdoutCandidates().getFirst(),
                                        tuner.holdoutCandidates().getLast(),
                                        plan))
                        : Optional.empty();
    }

    /// Reruns the best settings for the histogram of silences, if the report has one.
    public void measureSilences(LocalEngine engine) {
        if (isComplete && picture().isEmpty()) {
            timeoutTradeoff().ifPresent(it -> silences = it.measureSilences(engine));
        }
    }

    Optional<TimeoutWording> wording() {
        return answer.map(TimeoutWording::new);
    }

    Optional<TailChart> picture() {
        return answer.flatMap(TimeoutPicture::of);
    }

    TimeoutTradeoff.Histogram silences() {
        return silences;
    }

    Optional<TimeoutTradeoff> timeoutTradeoff() {
        return isComplete ? TimeoutTradeoff.of(this, tuner) : Optional.empty();
    }

    /// The comparison of the best with the current settings, if they differ.
    Optional<HoldoutValidation> comparison() {
        return validation.filter(it -> !it.isOfCurrentSettings());
    }

    private List<GoalBound> goalBounds() {
        return validation
                .filter(it -> !it.best().isDisqualified())
                .map(it ->
                        GoalBound.of(
                                plan.goals(),
                                it.best(),
                                tuner.rejected().size(),
                                MeasuredCells.parse(it.best().cell().scenario()).phases().chaos()))
                .orElse(List.of());
    }

    /// The bounds of the goals and the caveats, each without a full stop.
    List<String> qualifications() {
        if (answer.isPresent()) {
            return new TimeoutWording(answer.get())
                    .facts().entrySet().stream()
                            .map(it -> it.getKey() + ": " + it.getValue())
                            .toList();
        }
        return isComplete
                ? Stream.concat(
                                // A caveat gives the interval of the pooled error rate.
                                goalBounds().stream()
                                        .filter(it -> !it.goal().boundsErrorRate())
                                        .map(GoalBound::sentence),
                                new TuningCaveats(tuner).sentences().stream())
                        .toList()
                : List.of();
    }

    /// The conclusion, if a broken run or a disturbance overrules the comparison of the settings.
    Optional<Conclusion> overruling() {
        var broken = tuner.firstBrokenRun().map(SweepReport.Fault::conclusion);
        return outsideEvents
                .overrule(broken.map(Conclusion::exitCode).orElse(verdictOfRuns().exitCode()))
                .or(() -> broken);
    }

    Verdict verdict() {
        return overruling()
                .map(it ->
                        it.status() == Conclusion.Status.INTERRUPTED
                                ? Verdict.INTERRUPTED
                                : Verdict.UNSURE)
                .orElseGet(this::verdictOfRuns);
    }

    private Verdict verdictOfRuns() {
        if (!isComplete) {
            return Verdict.INTERRUPTED;
        }
        if (answer.isPresent()) {
            return answer.get().verdict();
        }
        if (doubt().isPresent()) {
            return Verdict.UNSURE;
        }
        if (selection.chosen().isEmpty()) {
            return missingDataReason().isPresent() ? Verdict.UNSURE : Verdict.UNREACHED;
        }
        if (untestedFault().isPresent()) {
            return Verdict.UNSURE;
        }
        return validation.map(HoldoutValidation::verdict).orElse(Verdict.TODAY);
    }

    /// Why the best settings, or else any, are not known to meet a goal that they may meet. The
    /// current ones stay if the best are not known to be needed.
    private Optional<String> doubt() {
        var doubted =
                selection
                        .chosen()
                        .map(best ->
                                plan.budget().isPresent()
                                        ? List.of(best, tuner.current())
                                        : List.of(best))
                        .orElseGet(this::measuredCandidates);
        return doubted.stream()
                .flatMap(it ->
                        plan.goals().stream()
                                .flatMap(goal ->
                                        RateCaveats.doubt(goal, tuner.allRuns(it)).stream()))
                .findFirst();
    }

    /// A budget of failovers is forecast, but other goals know only the faults of the runs.
    private Optional<String> untestedFault() {
        if (plan.goals().stream().allMatch(it -> it.budget().isPresent())) {
            return Optional.empty();
        }
        return selection
                .chosen()
                .flatMap(it -> tuner.allRuns(it).untestedFault())
                .map(it -> "%s meets %s, but %s".formatted(describeBest(), describeGoals(), it));
    }

    /// Why the runs allow no choice, if they measured too little. For a model, that is so only if
    /// some settings met the goals.
    private Optional<String> missingDataReason() {
        if (!plan.ofPrograms() && selection.meetingGoals().isEmpty()) {
            return Optional.empty();
        }
        if (measuredCandidates().isEmpty()) {
            return Optional.of(
                    "no settings could be evaluated: " + tuner.current().pruningReason());
        }
        return plan.comparedMetrics().stream()
                .filter(figure ->
                        measuredCandidates().stream().allMatch(it -> it.value(figure).isEmpty()))
                .findFirst()
                .map(figure -> "no run has samples of " + figure);
    }

    /// The settings that were measured. A single numeric setting is in ascending order.
    List<TuningCandidate> measuredCandidates() {
        return tuner.candidates().stream()
                .filter(trial -> trial.runs() > 0 && !trial.isDisqualified())
                .sorted(Comparator.comparingDouble(TuningReport::sortKey))
                .toList();
    }

    private static double sortKey(TuningCandidate trial) {
        var values = trial.cell().values();
        return values.size() == 1
                ? Axis.magnitudeForSorting(values.firstEntry().getValue()).orElse(0)
                : 0;
    }

    Role chartRole(TuningCandidate trial) {
        if (trial == tuner.current()) {
            return Role.TODAY;
        }
        if (selection.chosen().filter(best -> best == trial).isPresent()) {
            return Role.BEST;
        }
        return selection.paretoFront().contains(trial) ? Role.FRONT : Role.TRIED;
    }

    /// The settings with which programs did not run properly, a sentence for each.
    Stream<String> disqualificationNotes() {
        return tuner.candidates().stream()
                .filter(trial -> trial.isDisqualified() && !measuredCandidates().isEmpty())
                .limit(MAX_CANDIDATES_SHOWN)
                .map(trial ->
                        "%s is excluded: %s"
                                .formatted(trial.cell().label(), trial.pruningReason()));
    }

    public int exitCode() {
        return overruling().map(Conclusion::exitCode).orElseGet(() -> verdict().exitCode());
    }

    /// The scenario with the best settings, if any meet the goals. The user's file is edited in
    /// place if possible; otherwise the scenario is written with all defaults spelled out.
    public Optional<String> tunedScenario() {
        if (selection.chosen().isEmpty()) {
            return Optional.empty();
        }
        var best = selection.chosen().get();
        var comment =
                exitCode() == 0
                        ? "# %s: found by 'faultline tune' for %s"
                                .formatted(best.cell().label(), describeGoals())
                        : "# found by 'faultline tune' for %s: %s, %s"
                                .formatted(describeGoals(), verdictName(), verdictExplanation());
        return Optional.of(comment.replaceAll("\\p{Cntrl}", " ") + "\n" + scenarioText(best));
    }

    private String scenarioText(TuningCandidate best) {
        var full = sweepPlan.cells().get(best.cell().number()).scenario();
        return ScenarioTextEditor.withValues(written, changedSettings(best), full).orElse(full);
    }

    /// The values that differ from the current settings.
    private Map<String, String> changedSettings(TuningCandidate best) {
        var changes = new LinkedHashMap<>(best.cell().values());
        changes.entrySet().removeAll(tuner.current().cell().values().entrySet());
        return changes;
    }

    /// Writes all result files except the run log, which already exists.
    public void write(CampaignDirectory folder) throws IOException {
        if (tunedScenario().isPresent()) {
            folder.write("tuned.yaml", tunedScenario().get());
        }
        if (picture().orElse(null) instanceof TailChart chart) {
            folder.write(TailChart.SVG_FILE, chart.toSvgFile());
            folder.write(TailChart.PNG_FILE, out -> out.write(chart.toPng()));
        }
        folder.write(TuningPage.NAME, renderPage(Optional.empty()));
        folder.write(folder.resultsFile().getFileName().toString(), json());
    }

    /// Renders `tune.html`.
    ///
    /// @param howFar a description of the progress, if tuning is still running
    public String renderPage(Optional<String> howFar) {
        return new TuningPage(this, tuner, comparison(), howFar).html();
    }

    private String describeGoals() {
        if (answer.isPresent()) {
            return answer.get().goal().toString();
        }
        return plan.goals().isEmpty()
                ? "minimal "
                        + plan.costs().stream()
                                .map(cost -> cost.figure().name())
                                .collect(Collectors.joining(", "))
                : plan.goals().stream()
                        .map(TuningGoal::toString)
                        .collect(Collectors.joining(" and "));
    }

    String faultlineVersion() {
        return faultlineVersion;
    }

    /// The verdict in capitals.
    String verdictName() {
        return overruling().map(it -> it.status().name()).orElseGet(() -> verdict().name());
    }

    /// A sentence that explains the verdict.
    String verdictExplanation() {
        var reason = overruling().flatMap(Conclusion::reason);
        if (reason.isPresent()) {
            return reason.get();
        }
        if (answer.isPresent()) {
            return new TimeoutWording(answer.get()).headline();
        }
        return switch (verdict()) {
            case BETTER ->
                    "%s is significantly better than the current settings: %s"
                            .formatted(
                                    describeBest(),
                                    validation
                                            .flatMap(HoldoutValidation::firstImprovement)
                                            .orElseThrow());
            case MIXED ->
                    "%s is a trade-off: %s, but %s"
                            .formatted(
                                    describeBest(),
                                    validation
                                            .flatMap(HoldoutValidation::firstImprovement)
                                            .orElseThrow(),
                                    validation
                                            .flatMap(HoldoutValidation::firstRegression)
                                            .orElseThrow());
            case TODAY ->
                    "no settings that %s are better than the current ones"
                            .formatted(consideredClause());
            case UNSURE ->
                    untestedFault()
                            .or(this::doubt)
                            .or(() -> validation.map(this::unconfirmedReason))
                            .or(this::missingDataReason)
                            .orElseThrow();
            case UNREACHED ->
                    "no settings that %s meet %s".formatted(consideredClause(), describeGoals())
                            + describeClosestCandidate().orElse("");
            case INTERRUPTED -> "not all runs were completed";
        };
    }

    private String consideredClause() {
        return rejectedByLint().isEmpty() ? "were tried" : "were tried and pass lint";
    }

    /// The candidates for the best settings that lint rejects.
    private List<TuningCandidate> rejectedByLint() {
        return tuner.candidates().stream()
                .filter(trial -> tuner.lintGate().cachedObjection(trial.cell()).isPresent())
                .toList();
    }

    /// Lint's objections to rejected candidates, and the problems that remain in the best one.
    private Stream<String> lintNotes() {
        var rejected = rejectedByLint();
        var more = rejected.size() > 1 ? " and %s more".formatted(rejected.size() - 1) : "";
        var passedOver =
                rejected.stream()
                        .limit(1)
                        .map(trial -> {
                            var objection =
                                    tuner.lintGate().firstObjection(trial.cell()).orElseThrow();
                            return "lint rejects %s%s: %s"
                                    .formatted(
                                            trial.cell().label(),
                                            more,
                                            describeContradiction(objection));
                        });
        var kept =
                selection.chosen().stream()
                        .flatMap(best -> tuner.lintGate().contradictions(best.cell()).stream())
                        .map(found ->
                                "still to fix (run lint for the remedy): "
                                        + describeContradiction(found))
                        .distinct();
        return Stream.concat(passedOver, kept);
    }

    private static String describeContradiction(Contradiction found) {
        return "%s [%s]".formatted(found.consequence(), found.ruleName());
    }

    private String describeBest() {
        return selection.chosen().orElseThrow().cell().label();
    }

    /// Why the held-out seeds did not confirm the best candidate.
    private String unconfirmedReason(HoldoutValidation proof) {
        long first = plan.cells().seeds().count();
        long further = plan.confirming().count();
        if (proof.best().isDisqualified()) {
            return "%s looks best on the first %s, but %s"
                    .formatted(
                            describeBest(),
                            Quantity.count(first, "seed"),
                            proof.best().pruningReason());
        }
        if (proof.missedGoal().isPresent()) {
            var goal = proof.missedGoal().get();
            return "%s meets %s on the first %s, but measures %s on %s, and no other candidate was confirmed; try further values"
                    .formatted(
                            describeBest(),
                            goal,
                            Quantity.count(first, "seed"),
                            written(goal.metric(), proof.best().value(goal.metric())),
                            Quantity.count(further, "fresh seed"));
        }
        if (proof.differences().stream().allMatch(MetricChange::isUnchanged)) {
            return "%s looks best on the first %s, but is identical to the current settings on %s"
                    .formatted(
                            describeBest(),
                            Quantity.count(first, "seed"),
                            Quantity.count(further, "fresh seed"));
        }
        int needed = Comparison.minPairsForSignificance(proof.differences());
        if (further < needed) {
            return "%s looks best, but %s cannot show a significant difference; use --confirm %s or more"
                    .formatted(describeBest(), Quantity.count(further, "fresh seed"), needed);
        }
        return proof.firstRegression()
                .map(price ->
                        "%s looks best on the first %s, but regresses (%s) on %s"
                                .formatted(
                                        describeBest(),
                                        Quantity.count(first, "seed"),
                                        price,
                                        Quantity.count(further, "fresh seed")))
                .orElseGet(() ->
                        describeBest()
                                + " looks best, but the difference is not significant; raise"
                                + " --confirm to use more seeds");
    }

    /// Describes the candidate that comes closest to an unmet goal, and its extra cost.
    private Optional<String> describeClosestCandidate() {
        return plan.goals().stream()
                .filter(goal -> goal.budget().isEmpty() && candidates().noneMatch(goal::isMetBy))
                .findFirst()
                .flatMap(goal ->
                        candidates()
                                .filter(trial -> goal.marginObjective().costOf(trial).isPresent())
                                .min(
                                        Comparator.comparingDouble(trial ->
                                                goal.marginObjective().costOf(trial).getAsDouble()))
                                .map(trial ->
                                        "; %s comes closest, with %s%s"
                                                .formatted(
                                                        trial.cell().label(),
                                                        written(
                                                                goal.metric(),
                                                                trial.value(goal.metric())),
                                                        describeWorseCost(trial))));
    }

    private Stream<TuningCandidate> candidates() {
        return tuner.candidates().stream().filter(trial -> !trial.isDisqualified());
    }

    /// Describes the first cost in which a candidate is worse than the current settings so far.
    private String describeWorseCost(TuningCandidate trial) {
        var current = tuner.current();
        for (var cost : plan.costs()) {
            if (!cost.isSetting()
                    && cost.costOf(trial).isPresent()
                    && cost.costOf(current).isPresent()
                    && cost.costOf(trial).getAsDouble() > cost.costOf(current).getAsDouble()) {
                var figure = cost.figure();
                return ", but its %s is %s, against %s with the current settings"
                        .formatted(
                                figure,
                                written(figure, trial.value(figure)),
                                written(figure, current.value(figure)));
            }
        }
        return "";
    }

    /// Describes the seeds used for selection and for confirmation.
    String describeSeeds() {
        return "%s, and %s to compare the best settings with the current ones"
                .formatted(plan.cells().seeds(), plan.confirming());
    }

    /// The number of candidates that were run.
    long triedCount() {
        return tuner.candidates().stream().filter(trial -> trial.runs() > 0).count();
    }

    /// The number of candidates that were run and then pruned.
    long prunedCount() {
        return tuner.candidates().stream()
                .filter(trial ->
                        trial.runs() > 0 && trial.isPruned() && tuner.holdoutRuns(trial).isEmpty())
                .count();
    }

    /// The result on one screen.
    public String text() {
        var lines = new ArrayList<String>();
        lines.add(verdictName() + "  " + plan.cells().name() + ": " + verdictExplanation());
        qualifications().forEach(sentence -> lines.add("  " + sentence));
        lines.add("");
        if (answer.isPresent()) {
            lines.addAll(TextColumns.alignColumns(new TimeoutWording(answer.get()).table()));
            return String.join("\n", lines) + "\n";
        }
        lines.add(
                "%s tried, %s pruned early%s"
                        .formatted(
                                Quantity.count(triedCount(), "candidate"),
                                Quantity.count(prunedCount()),
                                plan.goals().isEmpty()
                                        ? ""
                                        : ", %s met %s"
                                                .formatted(
                                                        Quantity.count(
                                                                selection.meetingGoals().size()),
                                                        describeGoals())));
        if (tuner.candidates().size() > triedCount()) {
            lines.add(
                    Quantity.count(tuner.candidates().size() - triedCount(), "candidate")
                            + " cannot be run: see tune.json");
        }
        plan.derived().forEach(it -> lines.addAll(it.explanationLines()));
        lintNotes().forEach(lines::add);
        disqualificationNotes().forEach(lines::add);
        lines.add("");
        lines.addAll(candidateTable());
        comparison()
                .filter(_ -> plan.budget().isEmpty() || decidingMetrics().size() > 1)
                .ifPresent(it -> {
                    lines.add("");
                    var rows = new ArrayList<List<String>>();
                    var head =
                            new ArrayList<>(
                                    List.of(
                                            Quantity.count(
                                                    plan.confirming().count(), "fresh seed")));
                    head.addAll(COMPARISON_COLUMNS);
                    rows.add(head);
                    for (var difference : it.differences()) {
                        var row = new ArrayList<>(List.of(difference.metric().name()));
                        row.addAll(tableRow(it, difference));
                        rows.add(row);
                    }
                    lines.addAll(TextColumns.alignColumns(rows));
                });
        if (!tuner.sensitivities().hasNothingToCompare()) {
            lines.add("");
            lines.addAll(tuner.sensitivities().textLines());
        }
        return String.join("\n", lines) + "\n";
    }

    /// The statistics that determine the choice: the failure rate if any run failed, the goals and
    /// the costs.
    List<ComparedMetric> decidingMetrics() {
        boolean isFailing =
                tuner.candidates().stream()
                        .anyMatch(trial ->
                                tuner.shownRuns(trial).value(ComparedMetric.FAILURE_RATE).orElse(0)
                                        > 0);
        return Stream.concat(
                        isFailing ? Stream.of(ComparedMetric.FAILURE_RATE) : Stream.empty(),
                        plan.comparedMetrics().stream())
                .toList();
    }

    /// Among few values, the rejected ones show the reason for the choice.
    boolean listsAllCandidates() {
        return plan.ofPrograms() ? triedCount() <= MAX_CANDIDATES_SHOWN : plan.comparesEveryValue();
    }

    private List<String> candidateTable() {
        var rows = new ArrayList<List<String>>();
        var head =
                new ArrayList<>(
                        List.of(Quantity.count(tuner.shownRuns(tuner.current()).runs(), "seed")));
        head.addAll(tuner.current().cell().values().sequencedKeySet());
        tabledMetrics().forEach(figure -> head.add(figure.name()));
        rows.add(head);
        if (listsAllCandidates()) {
            var tradeoff = timeoutTradeoff();
            tradeoff.ifPresent(it -> head.addAll(it.columns()));
            boolean hasPruned =
                    measuredCandidates().stream()
                            .anyMatch(it -> it.runs() < plan.cells().seeds().count());
            if (hasPruned) {
                head.add("runs");
            }
            for (var trial : measuredCandidates()) {
                var row =
                        tableRow(
                                switch (chartRole(trial)) {
                                    case TODAY -> "current";
                                    case BEST -> "best";
                                    case FRONT, TRIED -> "";
                                },
                                trial);
                tradeoff.ifPresent(it -> row.addAll(it.cells(trial)));
                if (hasPruned) {
                    row.add(Quantity.count(trial.runs()));
                }
                rows.add(row);
            }
            return rows.size() == 1 ? List.of() : TextColumns.alignColumns(rows);
        }
        rows.add(tableRow("current", tuner.current()));
        selection
                .chosen()
                .filter(best -> best != tuner.current())
                .ifPresent(best -> rows.add(tableRow("best", best)));
        selection.paretoFront().stream()
                .filter(trial -> selection.chosen().filter(best -> best == trial).isEmpty())
                .filter(trial -> trial != tuner.current())
                .limit(MAX_CANDIDATES_SHOWN)
                .forEach(trial -> rows.add(tableRow("trade-off", trial)));
        return TextColumns.alignColumns(rows);
    }

    private List<String> tableRow(String what, TuningCandidate trial) {
        var row = new ArrayList<>(List.of(what));
        row.addAll(trial.cell().values().sequencedValues());
        tabledMetrics().forEach(figure -> row.add(written(figure, tuner.shownRuns(trial))));
        return row;
    }

    /// A budget's rate has its own column.
    private List<ComparedMetric> tabledMetrics() {
        return decidingMetrics().stream()
                .filter(it ->
                        plan.budget().isEmpty()
                                || !listsAllCandidates()
                                || !it.name().equals(plan.budget().get().metric().key()))
                .toList();
    }

    /// A budget is written as its rate. An error rate without an error is written as its upper
    /// bound.
    String written(ComparedMetric figure, TuningCandidate runs) {
        var budget = plan.budget().filter(it -> it.metric().key().equals(figure.name()));
        if (budget.isPresent()) {
            return budget.get().format(runs.rate(budget.get().metric()).value())
                    + "/"
                    + budget.get().budget().period();
        }
        if (plan.goals().stream().anyMatch(it -> it.boundsErrorRate() && it.metric().equals(figure))
                && runs.pooledMeasurement(figure).orElse(null) instanceof Ratio errors
                && errors.hits() == 0
                && !errors.isEmpty()) {
            return "< " + Confidence.ofShare(0, errors.of()).percent().getLast();
        }
        return written(figure, runs.value(figure));
    }

    static String written(ComparedMetric figure, OptionalDouble value) {
        return value.isPresent() ? figure.unit().format(value.getAsDouble()) : "–";
    }

    /// The table row that compares a statistic between the current and the best settings.
    List<String> tableRow(HoldoutValidation it, MetricChange difference) {
        if (difference.pairCount() == 0) {
            return List.of("–", "–", "", "", "nothing to compare");
        }
        var row = new ArrayList<>(difference.tableCells());
        row.add(
                difference.isUnchanged()
                        ? "unchanged"
                        : it.significantMetrics().contains(difference.metric())
                                ? "significant"
                                : "not significant");
        return row;
    }

    /// `tune.json` as a text.
    public String json() {
        var differences = comparison().map(HoldoutValidation::differences).orElse(List.of());
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", faultlineVersion)
                .with("scenario", plan.cells().name())
                .with("ended", isComplete ? "all" : "interrupted")
                .with("verdict", verdict())
                .with("status", overruling().map(Conclusion::status))
                .with("buildChange", outsideEvents.buildChange())
                .with("set", plan.cells().fixedSettings())
                .with("varied", plan.cells().variedPaths())
                .with("chosen", selection.chosen().map(it -> it.cell().label()))
                .with("goals", plan.goals().stream().map(TuningGoal::toString))
                .with("seeds", plan.cells().seeds().toString())
                .with("confirmingSeeds", plan.confirming().toString())
                .with("best", selection.chosen().map(it -> it.cell().number()))
                .with("replay", selection.chosen().map(it -> it.cell().replay()))
                .with("comparison", differences.stream().map(this::json))
                .with("goalBounds", goalBounds().stream().map(TuningReport::json))
                .with(
                        "caveats",
                        answer.isPresent()
                                ? qualifications()
                                : isComplete ? new TuningCaveats(tuner).sentences() : List.of())
                .with("timeout", answer.map(TimeoutAnswer::json))
                .with("influence", tuner.sensitivities().json())
                .with("front", selection.paretoFront().stream().map(it -> it.cell().number()))
                .with("cells", tuner.candidates().stream().map(this::json))
                .toIndentedJson();
    }

    private static JsonObject json(GoalBound bound) {
        return new JsonObject()
                .with("goal", bound.goal().toString())
                .with("missed", bound.missed())
                .with("runs", bound.runs())
                .with("atMost", bound.atMost())
                .with("atMostPerDay", bound.atMostPerDay());
    }

    private JsonObject json(MetricChange difference) {
        var json =
                new JsonObject()
                        .with("number", difference.metric().name())
                        .with("pairs", difference.pairCount());
        if (difference.pairCount() > 0) {
            json.with("before", difference.baseValue())
                    .with("after", difference.newValue())
                    .with("change", difference.change())
                    .with("low95", difference.confidenceInterval().map(Confidence::low))
                    .with("high95", difference.confidenceInterval().map(Confidence::high))
                    .with("chance", difference.pValue());
        }
        return json.with(
                "shown",
                validation.orElseThrow().significantMetrics().contains(difference.metric()));
    }

    private JsonObject json(TuningCandidate trial) {
        var numbers = new JsonObject();
        decidingMetrics().forEach(figure -> numbers.with(figure.name(), trial.value(figure)));
        var json =
                new JsonObject()
                        .with("cell", trial.cell().number())
                        .with("values", trial.cell().values())
                        .with("runs", trial.runs());
        if (isComplete
                && trial.runs() > 0
                && plan.budget()
                        .map(it -> it.metric() == Metrics.NEEDLESS_FAILOVERS)
                        .orElseGet(() -> timeoutTradeoff().isPresent())) {
            var rate = tuner.allRuns(trial).rate(Metrics.NEEDLESS_FAILOVERS);
            json.with(
                    "needlessFailoversPerDay",
                    new JsonObject()
                            .with("estimate", rate.value())
                            .with("low95", rate.low())
                            .with("high95", rate.high()));
        }
        tuner.lintGate()
                .cachedObjection(trial.cell())
                .ifPresent(it -> json.with("rejectedByLint", it.ruleName()));
        return (trial.isPruned()
                        ? json.with("givenUp", trial.pruningReason())
                        : json.with("reached", selection.meetingGoals().contains(trial)))
                .with("numbers", numbers);
    }
}

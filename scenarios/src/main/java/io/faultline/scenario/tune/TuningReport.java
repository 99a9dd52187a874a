package io.faultline.scenario.tune;

import io.faultline.report.chart.ParetoChart.Role;
import io.faultline.report.chart.ValueUnit;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.Source;
import io.faultline.scenario.campaign.Confidence;
import io.faultline.scenario.campaign.TextColumns;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.compare.Comparison;
import io.faultline.scenario.compare.MetricChange;
import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.store.CampaignDirectory;
import io.faultline.scenario.sweep.Axis;
import io.faultline.scenario.sweep.ParameterSweep;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    static final List<String> COLUMNS = List.of("current", "best", "change", "95 % interval", "");

    private static final int MOST_SHOWN = 10;

    private final Tuner tuning;
    private final Tuner.Plan plan;
    private final Source written;
    private final ParameterSweep.Plan cells;
    private final boolean isComplete;
    private final String version;
    private final ParetoSelection choice;
    private final Optional<HoldoutValidation> proof;

    /// @param tuning the candidates and their runs
    /// @param written the source text of the scenario
    /// @param cells the cells without the thresholds that [MeasuredCells] adds
    /// @param isComplete whether all runs have finished
    /// @param version the Faultline version
    public TuningReport(
            Tuner tuning,
            Source written,
            ParameterSweep.Plan cells,
            boolean isComplete,
            String version) {
        this.tuning = tuning;
        this.plan = tuning.plan();
        this.written = written;
        this.cells = cells;
        this.isComplete = isComplete;
        this.version = version;
        this.choice = tuning.choice();
        this.proof =
                isComplete && !tuning.fresh().isEmpty()
                        ? Optional.of(
                                HoldoutValidation.of(
                                        tuning.fresh().getFirst(), tuning.fresh().getLast(), plan))
                        : Optional.empty();
    }

    Verdict verdict() {
        if (!isComplete) {
            return Verdict.INTERRUPTED;
        }
        if (choice.chosen().isEmpty()) {
            return unmeasured().isPresent() ? Verdict.UNSURE : Verdict.UNREACHED;
        }
        return proof.map(HoldoutValidation::verdict).orElse(Verdict.TODAY);
    }

    /// Why the runs allow no choice, if they measured too little. For a model, that is so only if
    /// some settings met the goals.
    private Optional<String> unmeasured() {
        if (!plan.ofPrograms() && choice.reached().isEmpty()) {
            return Optional.empty();
        }
        if (byValue().isEmpty()) {
            return Optional.of("no settings could be evaluated: " + tuning.today().givenUp());
        }
        return plan.figures().stream()
                .filter(figure -> byValue().stream().allMatch(it -> it.value(figure).isEmpty()))
                .findFirst()
                .map(figure -> "no run has samples of " + figure);
    }

    /// The settings that were measured. A single numeric setting is in ascending order.
    List<TuningCandidate> byValue() {
        return tuning.trials().stream()
                .filter(trial -> trial.runs() > 0 && !trial.isDisqualified())
                .sorted(Comparator.comparingDouble(TuningReport::position))
                .toList();
    }

    private static double position(TuningCandidate trial) {
        var values = trial.cell().values();
        return values.size() == 1 ? Axis.magnitude(values.firstEntry().getValue()).orElse(0) : 0;
    }

    Role role(TuningCandidate trial) {
        if (trial == tuning.today()) {
            return Role.TODAY;
        }
        if (choice.chosen().filter(best -> best == trial).isPresent()) {
            return Role.BEST;
        }
        return choice.front().contains(trial) ? Role.FRONT : Role.TRIED;
    }

    /// The settings with which programs did not run properly, a sentence for each.
    Stream<String> disqualified() {
        return tuning.trials().stream()
                .filter(trial -> trial.isDisqualified() && !byValue().isEmpty())
                .limit(MOST_SHOWN)
                .map(trial ->
                        "%s is excluded: %s".formatted(trial.cell().words(), trial.givenUp()));
    }

    public int exitCode() {
        return verdict().exitCode();
    }

    /// The scenario with the best settings, if any meet the goals. The user's file is edited in
    /// place if possible; otherwise the scenario is written with all defaults spelled out.
    public Optional<String> tuned() {
        return choice.chosen()
                .map(best ->
                        (exitCode() == 0
                                                ? "# %s: found by 'faultline tune' for %s"
                                                        .formatted(best.cell().words(), goals())
                                                : "# found by 'faultline tune' for %s: %s, %s"
                                                        .formatted(goals(), word(), sentence()))
                                        .replaceAll("\\p{Cntrl}", " ")
                                + "\n"
                                + scenario(best));
    }

    private String scenario(TuningCandidate best) {
        var full = cells.cells().get(best.cell().number()).scenario();
        return ScenarioTextEditor.of(written, changes(best), full).orElse(full);
    }

    /// The values that differ from the current settings.
    private Map<String, String> changes(TuningCandidate best) {
        var changes = new LinkedHashMap<>(best.cell().values());
        changes.entrySet().removeAll(tuning.today().cell().values().entrySet());
        return changes;
    }

    /// Writes all result files except the run log, which already exists.
    public void write(CampaignDirectory folder) throws IOException {
        if (tuned().isPresent()) {
            write(folder, "tuned.yaml", tuned().get());
        }
        write(folder, TuningPage.NAME, page(Optional.empty()));
        write(folder, folder.results().getFileName().toString(), json());
    }

    /// Renders `tune.html`.
    ///
    /// @param howFar a description of the progress, if tuning is still running
    public String page(Optional<String> howFar) {
        return new TuningPage(this, tuning, proof, howFar).html();
    }

    private static void write(CampaignDirectory folder, String name, String text)
            throws IOException {
        folder.write(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private String goals() {
        return plan.goals().isEmpty()
                ? "minimal "
                        + plan.costs().stream()
                                .map(cost -> cost.figure().name())
                                .collect(Collectors.joining(", "))
                : plan.goals().stream()
                        .map(TuningGoal::toString)
                        .collect(Collectors.joining(" and "));
    }

    String version() {
        return version;
    }

    /// The verdict in capitals.
    String word() {
        return verdict().name();
    }

    /// A sentence that explains the verdict.
    String sentence() {
        return switch (verdict()) {
            case BETTER ->
                    "%s is significantly better than the current settings: %s"
                            .formatted(
                                    best(), proof.flatMap(HoldoutValidation::gain).orElseThrow());
            case MIXED ->
                    "%s is a trade-off: %s, but %s"
                            .formatted(
                                    best(),
                                    proof.flatMap(HoldoutValidation::gain).orElseThrow(),
                                    proof.flatMap(HoldoutValidation::price).orElseThrow());
            case TODAY ->
                    "no settings that %s are better than the current ones".formatted(considered());
            case UNSURE -> proof.map(this::doubt).or(this::unmeasured).orElseThrow();
            case UNREACHED ->
                    "no settings that %s meet %s".formatted(considered(), goals())
                            + closest().orElse("");
            case INTERRUPTED -> "not all runs were completed";
        };
    }

    private String considered() {
        return rejected().isEmpty() ? "were tried" : "were tried and pass lint";
    }

    /// The candidates for the best settings that lint rejects.
    private List<TuningCandidate> rejected() {
        return tuning.trials().stream()
                .filter(trial -> tuning.gate().knownObjection(trial.cell()).isPresent())
                .toList();
    }

    /// Lint's objections to rejected candidates, and the problems that remain in the best one.
    private Stream<String> lintNotes() {
        var rejected = rejected();
        var passedOver =
                rejected.stream()
                        .limit(1)
                        .map(trial ->
                                "lint rejects %s%s: %s"
                                        .formatted(
                                                trial.cell().words(),
                                                rejected.size() > 1
                                                        ? " and %s more"
                                                                .formatted(rejected.size() - 1)
                                                        : "",
                                                words(
                                                        tuning.gate()
                                                                .objection(trial.cell())
                                                                .orElseThrow())));
        var kept =
                choice.chosen().stream()
                        .flatMap(best -> tuning.gate().contradictions(best.cell()).stream())
                        .map(found -> "still to fix (run lint for the remedy): " + words(found))
                        .distinct();
        return Stream.concat(passedOver, kept);
    }

    private static String words(Contradiction found) {
        return "%s [%s]".formatted(found.consequence(), found.rule());
    }

    private String best() {
        return choice.chosen().orElseThrow().cell().words();
    }

    /// Why the held-out seeds did not confirm the best candidate.
    private String doubt(HoldoutValidation proof) {
        long first = plan.cells().seeds().count();
        long further = plan.confirming().count();
        if (proof.best().isDisqualified()) {
            return "%s looks best on the first %s, but %s"
                    .formatted(best(), Quantity.count(first, "seed"), proof.best().givenUp());
        }
        if (proof.missed().isPresent()) {
            var goal = proof.missed().get();
            return "%s meets %s on the first %s, but measures %s on %s; use --repeat %s to choose with more seeds"
                    .formatted(
                            best(),
                            goal,
                            Quantity.count(first, "seed"),
                            written(goal.figure(), proof.best().value(goal.figure())),
                            Quantity.count(further, "fresh seed"),
                            first + further);
        }
        if (proof.differences().stream().allMatch(MetricChange::isNone)) {
            return "%s looks best on the first %s, but is identical to the current settings on %s"
                    .formatted(
                            best(),
                            Quantity.count(first, "seed"),
                            Quantity.count(further, "fresh seed"));
        }
        int needed = Comparison.pairsNeeded(proof.differences());
        if (further < needed) {
            return "%s looks best, but %s cannot show a significant difference; use --confirm %s or more"
                    .formatted(best(), Quantity.count(further, "fresh seed"), needed);
        }
        return proof.price()
                .map(price ->
                        "%s looks best on the first %s, but regresses (%s) on %s"
                                .formatted(
                                        best(),
                                        Quantity.count(first, "seed"),
                                        price,
                                        Quantity.count(further, "fresh seed")))
                .orElseGet(() ->
                        best()
                                + " looks best, but the difference is not significant; raise"
                                + " --confirm to use more seeds");
    }

    /// Describes the candidate that comes closest to an unmet goal, and its extra cost.
    private Optional<String> closest() {
        return plan.goals().stream()
                .filter(goal -> candidates().noneMatch(goal::isReached))
                .findFirst()
                .flatMap(goal ->
                        candidates()
                                .filter(trial -> goal.margin().of(trial).isPresent())
                                .min(
                                        Comparator.comparingDouble(
                                                trial -> goal.margin().of(trial).getAsDouble()))
                                .map(trial ->
                                        "; %s comes closest, with %s%s"
                                                .formatted(
                                                        trial.cell().words(),
                                                        written(
                                                                goal.figure(),
                                                                trial.value(goal.figure())),
                                                        price(trial))));
    }

    private Stream<TuningCandidate> candidates() {
        return tuning.trials().stream().filter(trial -> !trial.isDisqualified());
    }

    /// Describes the first cost in which a candidate is worse than the current settings so far.
    private String price(TuningCandidate trial) {
        return plan.costs().stream()
                .filter(cost -> cost.of(trial).isPresent() && cost.of(tuning.today()).isPresent())
                .filter(cost ->
                        cost.of(trial).getAsDouble() > cost.of(tuning.today()).getAsDouble())
                .findFirst()
                .map(cost ->
                        ", but its %s is %s, against %s with the current settings"
                                .formatted(
                                        cost.figure(),
                                        written(cost.figure(), trial.value(cost.figure())),
                                        written(
                                                cost.figure(),
                                                tuning.today().value(cost.figure()))))
                .orElse("");
    }

    /// Describes the seeds used for selection and for confirmation.
    String seeds() {
        return "%s, and %s to compare the best settings with the current ones"
                .formatted(plan.cells().seeds(), plan.confirming());
    }

    /// The number of candidates that were run.
    long tried() {
        return tuning.trials().stream().filter(trial -> trial.runs() > 0).count();
    }

    /// The number of candidates that were run and then pruned.
    long givenUp() {
        return tuning.trials().stream()
                .filter(trial -> trial.runs() > 0 && trial.isGivenUp())
                .count();
    }

    /// The result on one screen.
    public String text() {
        var lines = new ArrayList<String>();
        lines.add(word() + "  " + plan.cells().name() + ": " + sentence());
        lines.add("");
        lines.add(
                "%s tried, %s pruned early%s"
                        .formatted(
                                Quantity.count(tried(), "cell"),
                                Quantity.count(givenUp()),
                                plan.goals().isEmpty()
                                        ? ""
                                        : ", %s met %s"
                                                .formatted(
                                                        Quantity.count(choice.reached().size()),
                                                        goals())));
        if (tuning.trials().size() > tried()) {
            lines.add(
                    Quantity.count(tuning.trials().size() - tried(), "cell")
                            + " cannot be run: see tune.json");
        }
        plan.derived().forEach(it -> lines.addAll(it.lines()));
        lintNotes().forEach(lines::add);
        disqualified().forEach(lines::add);
        lines.add("");
        lines.addAll(table());
        proof.ifPresent(it -> {
            lines.add("");
            var rows = new ArrayList<List<String>>();
            var head =
                    new ArrayList<>(
                            List.of(Quantity.count(plan.confirming().count(), "fresh seed")));
            head.addAll(COLUMNS);
            rows.add(head);
            for (var difference : it.differences()) {
                var row = new ArrayList<>(List.of(difference.figure().name()));
                row.addAll(row(it, difference));
                rows.add(row);
            }
            lines.addAll(TextColumns.aligned(rows));
        });
        if (!tuning.influences().isEmpty()) {
            lines.add("");
            lines.addAll(tuning.influences().lines());
        }
        return String.join("\n", lines) + "\n";
    }

    /// The statistics that determine the choice: the failure rate if any run failed, the goals and
    /// the costs.
    List<ComparedMetric> judged() {
        boolean isFailing =
                tuning.trials().stream()
                        .anyMatch(trial -> trial.value(ComparedMetric.FAILING).orElse(0) > 0);
        return Stream.concat(
                        isFailing ? Stream.of(ComparedMetric.FAILING) : Stream.empty(),
                        plan.figures().stream())
                .toList();
    }

    /// Programs are tuned with few values, and the rejected ones show the reason for the choice.
    boolean listsAll() {
        return plan.ofPrograms() && tried() <= MOST_SHOWN;
    }

    private List<String> table() {
        var rows = new ArrayList<List<String>>();
        var head = new ArrayList<>(List.of(""));
        head.addAll(tuning.today().cell().values().sequencedKeySet());
        judged().forEach(figure -> head.add(figure.name()));
        rows.add(head);
        if (listsAll()) {
            head.add("runs");
            for (var trial : byValue()) {
                var row =
                        row(
                                switch (role(trial)) {
                                    case TODAY -> "current";
                                    case BEST -> "best";
                                    case FRONT, TRIED -> "";
                                },
                                trial);
                row.add(Quantity.count(trial.runs()));
                rows.add(row);
            }
            return rows.size() == 1 ? List.of() : TextColumns.aligned(rows);
        }
        rows.add(row("current", tuning.today()));
        choice.chosen()
                .filter(best -> best != tuning.today())
                .ifPresent(best -> rows.add(row("best", best)));
        choice.front().stream()
                .filter(trial -> choice.chosen().filter(best -> best == trial).isEmpty())
                .filter(trial -> trial != tuning.today())
                .limit(MOST_SHOWN)
                .forEach(trial -> rows.add(row("front", trial)));
        return TextColumns.aligned(rows);
    }

    private List<String> row(String what, TuningCandidate trial) {
        var row = new ArrayList<>(List.of(what));
        row.addAll(trial.cell().values().sequencedValues());
        judged().forEach(figure -> row.add(written(figure, trial.value(figure))));
        return row;
    }

    static String written(ComparedMetric figure, OptionalDouble value) {
        return value.isPresent() ? scale(figure).text(value.getAsDouble()) : "–";
    }

    static ValueUnit scale(ComparedMetric figure) {
        return switch (figure.unit()) {
            case TIME -> ValueUnit.TIME;
            case SHARE -> ValueUnit.SHARE;
            case NUMBER -> ValueUnit.NUMBER;
        };
    }

    /// The table row that compares a statistic between the current and the best settings.
    List<String> row(HoldoutValidation it, MetricChange difference) {
        if (difference.pairs() == 0) {
            return List.of("–", "–", "", "", "nothing to compare");
        }
        var row = new ArrayList<>(difference.written());
        row.add(
                difference.isNone()
                        ? "unchanged"
                        : it.shown().contains(difference.figure())
                                ? "significant"
                                : "not significant");
        return row;
    }

    /// `tune.json` as a text.
    public String json() {
        var differences = proof.map(HoldoutValidation::differences).orElse(List.of());
        return new JsonObject()
                .with("schemaVersion", SCHEMA_VERSION)
                .with("version", version)
                .with("scenario", plan.cells().name())
                .with("ended", isComplete ? "all" : "interrupted")
                .with("verdict", verdict())
                .with("goals", plan.goals().stream().map(TuningGoal::toString))
                .with("seeds", plan.cells().seeds().toString())
                .with("confirmingSeeds", plan.confirming().toString())
                .with("best", choice.chosen().map(it -> it.cell().number()))
                .with("replay", choice.chosen().map(it -> it.cell().replay()))
                .with("comparison", differences.stream().map(this::json))
                .with("influence", tuning.influences().json())
                .with("front", choice.front().stream().map(it -> it.cell().number()))
                .with("cells", tuning.trials().stream().map(this::json))
                .text();
    }

    private JsonObject json(MetricChange difference) {
        var json =
                new JsonObject()
                        .with("number", difference.figure().name())
                        .with("pairs", difference.pairs());
        if (difference.pairs() > 0) {
            json.with("before", difference.from())
                    .with("after", difference.to())
                    .with("change", difference.change())
                    .with("low95", difference.interval().map(Confidence::low))
                    .with("high95", difference.interval().map(Confidence::high))
                    .with("chance", difference.pValue());
        }
        return json.with("shown", proof.orElseThrow().shown().contains(difference.figure()));
    }

    private JsonObject json(TuningCandidate trial) {
        var numbers = new JsonObject();
        judged().forEach(figure -> numbers.with(figure.name(), trial.value(figure)));
        var json =
                new JsonObject()
                        .with("cell", trial.cell().number())
                        .with("values", trial.cell().values())
                        .with("runs", trial.runs());
        tuning.gate()
                .knownObjection(trial.cell())
                .ifPresent(it -> json.with("rejectedByLint", it.rule()));
        return (trial.isGivenUp()
                        ? json.with("givenUp", trial.givenUp())
                        : json.with("reached", choice.reached().contains(trial)))
                .with("numbers", numbers);
    }
}

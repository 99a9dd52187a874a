package io.faultline.scenario.tune;

import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.verdict.CheckKind;
import io.faultline.scenario.Judge;
import io.faultline.scenario.campaign.Campaign.Ending;
import io.faultline.scenario.campaign.Planner;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.compare.ComparedMetric;
import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.sweep.ParameterSweep;
import io.faultline.scenario.sweep.Sensitivity;
import io.faultline.scenario.sweep.SensitivityTable;
import io.faultline.scenario.sweep.SweepReport.Fault;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The [Planner] behind `faultline tune`: searches candidate settings for those that meet the goals
/// at the lowest cost, using a racing algorithm.
///
/// All candidates run with the same seeds, in stages of increasing size. The best candidate so far
/// runs with all seeds at once and becomes a benchmark ([Incumbent]); candidates that cannot meet
/// the goals or beat a benchmark are pruned early. Finally, the winner and the current settings are
/// compared on held-out seeds, because the best of many candidates may just have been lucky. If the
/// winner misses a goal there, the race resumes without it.
public final class Tuner implements Planner {

    /// The fractions of the seeds after which candidates are pruned.
    private static final List<Double> STAGE_FRACTIONS = List.of(0.1, 0.2, 0.4, 0.7, 1.0);

    /// The minimum number of runs, since one run gives no estimate of the variance.
    private static final int MIN_RUNS = 2;

    /// The most candidates that run with all seeds in one stage.
    private static final int MAX_INCUMBENTS_PER_STAGE = 4;

    /// After this many rejections in a row, all candidates are linted at once.
    private static final int BULK_LINT_THRESHOLD = 4;

    /// The most candidates that are tried on the held-out seeds.
    private static final int MAX_CONFIRMATIONS = 8;

    private static final int FEW_VALUES = 10;

    private final Plan plan;
    private final LintGate lintGate;
    private final Forecasts forecasts;
    private final List<TuningCandidate> candidates;
    private List<Long> seeds;
    private int racingStage;
    private int incumbentsThisStage; // of this stage
    private ParetoSelection choice = ParetoSelection.NONE;
    private SensitivityTable sensitivities = new SensitivityTable(new LinkedHashMap<>());
    private final Map<TuningCandidate, TuningCandidate> holdoutRuns = new LinkedHashMap<>();
    private final List<TuningCandidate> rejected = new ArrayList<>();
    private List<TuningCandidate> holdoutCandidates = List.of();
    private boolean isConfirming;
    private Optional<Fault> firstBrokenRun = Optional.empty();

    /// The candidates and objectives of a tuning.
    ///
    /// @param cells the candidates, the current settings first, and the seeds for all of them
    /// @param goals the constraints to meet
    /// @param costs the objectives to optimise
    /// @param confirming the held-out seeds for comparing the winner with the current settings
    /// @param thorough whether pruning is disabled
    /// @param ofPrograms whether the system consists of real programs
    /// @param derived the timeouts whose values come from measured latencies
    /// @param answer present if a forecast has chosen one timeout
    public record Plan(
            ParameterSweep.Plan cells,
            List<TuningGoal> goals,
            List<TuningObjective> costs,
            Seeds confirming,
            boolean thorough,
            boolean ofPrograms,
            List<TimeoutCandidates> derived,
            Optional<TimeoutAnswer> answer) {

        public Plan {
            goals = List.copyOf(goals);
            costs = List.copyOf(costs);
        }

        /// All statistics by which candidates are compared, those of the goals first.
        public List<ComparedMetric> comparedMetrics() {
            return Stream.concat(
                            goals.stream().map(TuningGoal::metric),
                            costs.stream()
                                    .filter(it -> !it.isSetting())
                                    .map(TuningObjective::figure))
                    .distinct()
                    .toList();
        }

        /// The rate that a goal allows, if one does.
        Optional<TimeoutGoal.Rate> budget() {
            return goals.stream()
                    .filter(it -> it.budget().isPresent())
                    .findFirst()
                    .flatMap(TimeoutGoal::of)
                    .map(TimeoutGoal.Rate.class::cast);
        }

        /// The maximum number of runs.
        public long maxRuns() {
            return cells.totalRuns() + maxConfirmed() * confirming.count();
        }

        /// The most settings that run with the held-out seeds, including the current ones.
        public int maxConfirmed() {
            int all = cells.cells().size();
            return comparesEveryValue()
                    ? all
                    : Math.min(all, goals.isEmpty() ? 2 : MAX_CONFIRMATIONS + 1);
        }

        /// Whether one setting of a model has so few values that each of them runs with every seed,
        /// which makes them comparable in one table.
        boolean comparesEveryValue() {
            return !ofPrograms
                    && cells.cells().size() <= FEW_VALUES
                    && cells.cells().getFirst().values().size() == 1;
        }

        private boolean prunes() {
            return !thorough && !comparesEveryValue();
        }
    }

    /// @param lint finds the contradictions of a cell
    public Tuner(
            Plan plan,
            Function<ParameterSweep.Cell, List<Contradiction>> lint,
            Forecasts forecasts) {
        this.forecasts = forecasts;
        this.lintGate = new LintGate(plan.cells().cells().getFirst(), lint);
        this.plan = plan;
        int all = (int) plan.cells().seeds().count();
        this.candidates =
                plan.cells().cells().stream().map(cell -> createCandidate(cell, all)).toList();
        if (plan.budget().isPresent()) {
            // The campaign asks for them while it holds its lock.
            candidates.stream()
                    .filter(it -> !it.isPruned())
                    .forEach(it -> it.forecast(plan.budget().get().metric()));
        }
        this.seeds = plan.cells().seeds().stream().toList();
    }

    private TuningCandidate createCandidate(ParameterSweep.Cell cell, int runs) {
        var metrics =
                Stream.concat(plan.comparedMetrics().stream(), TimeoutTradeoff.METRICS.stream())
                        .map(ComparedMetric::nameWithoutStatistic)
                        .distinct()
                        .toList();
        var trial = new TuningCandidate(cell, metrics, runs, forecasts);
        if (cell.isSkipped()) {
            trial.prune("it cannot run: " + cell.skipped());
        }
        return trial;
    }

    @Override
    public Iterable<Task> nextRound() {
        while (!isConfirming || rejectIfUnconfirmed()) {
            var tasks = race();
            if (tasks.iterator().hasNext()) {
                return tasks;
            }
            tasks = confirm();
            if (!isConfirming || tasks.iterator().hasNext()) {
                return tasks;
            }
        }
        return List.of();
    }

    /// The next runs of the race; none if it is decided.
    private Iterable<Task> race() {
        if (racingStage == 1 && incumbentsThisStage == 0 && rejected.isEmpty()) {
            sensitivities = computeSensitivities();
        }
        var best = racingStage > 0 ? pruneAndSelectBest() : List.<TuningCandidate>of();
        if (!best.isEmpty()) {
            return tasks(best, seeds.size());
        }
        while (racingStage < STAGE_FRACTIONS.size()) {
            int part = (int) Math.ceil(STAGE_FRACTIONS.get(racingStage++) * seeds.size());
            int until = Math.min(Math.max(MIN_RUNS, part), seeds.size());
            var behind = candidatesNeedingRuns(unprunedCandidates(), until);
            incumbentsThisStage = 0;
            if (!behind.isEmpty()) {
                return tasks(behind, until);
            }
        }
        updateChoice();
        return List.of();
    }

    /// The runs with the held-out seeds that the winner and the current settings still lack.
    private Iterable<Task> confirm() {
        if (choice.chosen().isEmpty() && !rejected.isEmpty()) {
            // No other candidate is left, so the last one remains as the unconfirmed best.
            choice = choice.withChosen(rejected.removeLast());
            return List.of();
        }
        if (choice.chosen().isEmpty() || chosenCandidate() == current() && plan.goals().isEmpty()) {
            return List.of();
        }
        isConfirming = true;
        int confirming = (int) plan.confirming().count();
        var wanted =
                plan.comparesEveryValue()
                        ? candidates.stream().filter(trial -> trial.runs() > 0)
                        : Stream.of(current(), chosenCandidate());
        wanted.forEach(trial ->
                holdoutRuns.computeIfAbsent(trial, it -> createCandidate(it.cell(), confirming)));
        holdoutCandidates = List.of(holdoutRuns.get(current()), holdoutRuns.get(chosenCandidate()));
        return tasks(
                holdoutRuns.values().stream().filter(trial -> trial.runs() == 0).toList(),
                plan.confirming());
    }

    /// Resumes the race if the winner missed a goal with the held-out seeds.
    ///
    /// @return whether it did
    private boolean rejectIfUnconfirmed() {
        var missed =
                plan.goals().stream()
                        .filter(goal -> !goal.isMetBy(holdoutCandidates.getLast()))
                        .findFirst();
        if (missed.isEmpty() || rejected.size() + 1 == MAX_CONFIRMATIONS) {
            return false;
        }
        chosenCandidate().prune("it misses " + missed.get() + " on fresh seeds");
        rejected.add(chosenCandidate());
        candidates.forEach(TuningCandidate::reinstate);
        isConfirming = false;
        racingStage = 1;
        incumbentsThisStage = 0;
        return true;
    }

    /// Prunes candidates and selects the best of the others.
    ///
    /// @return the best candidate if it should now run with all seeds; otherwise empty
    private List<TuningCandidate> pruneAndSelectBest() {
        if (plan.prunes()) {
            pruneCandidates();
        }
        updateChoice();
        return !plan.prunes() || incumbentsThisStage++ == MAX_INCUMBENTS_PER_STAGE
                ? List.of()
                : candidatesNeedingRuns(choice.chosen().stream().toList(), seeds.size());
    }

    private void updateChoice() {
        choice = choice(unprunedCandidates());
    }

    /// Chooses among the trials that pass lint.
    private ParetoSelection choice(List<TuningCandidate> among) {
        for (int round = 0; ; round++) {
            var left =
                    among.stream()
                            .filter(trial -> lintGate.cachedObjection(trial.cell()).isEmpty())
                            .toList();
            var next = ParetoSelection.of(current(), left, plan.goals(), plan.costs());
            var candidates =
                    round < BULK_LINT_THRESHOLD ? next.frontMeetingGoals() : next.meetingGoals();
            if (candidates.stream()
                    .flatMap(it -> lintGate.firstObjection(it.cell()).stream())
                    .toList()
                    .isEmpty()) {
                return next;
            }
        }
    }

    LintGate lintGate() {
        return lintGate;
    }

    private Iterable<Task> tasks(List<TuningCandidate> those, Seeds seeds) {
        return () ->
                those.stream().flatMap(trial -> plan.cells().tasks(trial.cell(), seeds)).iterator();
    }

    /// The tasks that bring each candidate up to a number of runs.
    private Iterable<Task> tasks(List<TuningCandidate> those, int until) {
        return those.stream()
                .flatMap(trial ->
                        plan.cells()
                                .tasks(trial.cell(), Seeds.of(trial.remainingSeeds(seeds, until))))
                .toList();
    }

    private static List<TuningCandidate> candidatesNeedingRuns(
            List<TuningCandidate> those, int until) {
        return those.stream().filter(trial -> trial.runs() < until).toList();
    }

    private List<TuningCandidate> unprunedCandidates() {
        return candidates.stream().filter(trial -> !trial.isPruned()).toList();
    }

    /// Prunes the candidates that further seeds are unlikely to make the winner.
    private void pruneCandidates() {
        var finished =
                unprunedCandidates().stream()
                        .filter(trial -> trial.runs() == seeds.size())
                        .toList();
        var rivals =
                choice(finished).frontMeetingGoals().stream()
                        .map(trial -> new Incumbent(trial, current(), plan.costs(), plan.goals()))
                        .toList();
        seeds = seedsHardestFirst(rivals);
        for (var trial : candidatesNeedingRuns(unprunedCandidates(), seeds.size())) {
            if (trial != current()) {
                plan.goals().stream()
                        .filter(goal -> goal.isUnlikelyToBeMet(trial, seeds.size()))
                        .findFirst()
                        .ifPresentOrElse(
                                goal -> trial.prune("it misses " + goal),
                                () ->
                                        Incumbent.pruningReason(rivals, trial)
                                                .ifPresent(trial::outrank));
            }
        }
    }

    /// Orders first the seeds on which the benchmarks made mistakes. Other candidates usually make
    /// the same mistakes, and so can be pruned sooner.
    private List<Long> seedsHardestFirst(List<Incumbent> rivals) {
        var mistakes = new HashMap<Long, Double>();
        for (var rival : rivals) {
            rival.countedCostsBySeed()
                    .forEach((seed, count) -> mistakes.merge(seed, count, Double::sum));
        }
        return seeds.stream()
                .sorted()
                .sorted(Comparator.comparingDouble(seed -> -mistakes.getOrDefault(seed, 0.0)))
                .toList();
    }

    /// The sensitivity analysis. Computed after the first stage, when all cells have the same
    /// seeds.
    private SensitivityTable computeSensitivities() {
        var tried = candidates.stream().filter(trial -> trial.runs() > 0).toList();
        var values = tried.stream().map(trial -> trial.cell().values()).toList();
        var numbers = new LinkedHashMap<String, Sensitivity>();
        for (var figure : plan.comparedMetrics()) {
            double[] found =
                    tried.stream()
                            .mapToDouble(trial -> trial.value(figure).orElse(Double.NaN))
                            .toArray();
            Sensitivity.of(values, found).ifPresent(it -> numbers.put(figure.name(), it));
        }
        return new SensitivityTable(numbers);
    }

    @Override
    public Optional<Ending> onResult(Supplier<RunRecord> run) {
        var record = run.get();
        var trial =
                isConfirming
                        ? holdoutRuns.get(candidates.get(record.cell()))
                        : candidates.get(record.cell());
        trial.recordRun(record.seed(), record.exitCode(), record.measurements());
        trial.recordEffects(record.effective());
        if (record.isViolation()) {
            record.findings().sequencedKeySet().stream().limit(1).forEach(trial::recordViolation);
        }
        if (plan.ofPrograms() && !trial.isPruned()) {
            whyRunIsInvalid(record).ifPresent(trial::disqualify);
        }
        if (firstBrokenRun.isEmpty() && record.isFault()) {
            var cell = plan.cells().cells().get(record.cell());
            firstBrokenRun =
                    Optional.of(
                            new Fault(
                                    record.exitCode(),
                                    record.findings().firstEntry().getValue(),
                                    cell.replay() + " --seed " + record.seed()));
        }
        return Optional.empty();
    }

    /// Why a run of programs is no evidence about its settings. Its counts are zero, which would
    /// otherwise look ideal.
    private Optional<String> whyRunIsInvalid(RunRecord record) {
        for (var check : List.of(CheckKind.SUPPORTED_FEATURES, CheckKind.STARTUP)) {
            var finding = record.findings().get(check.idWithoutKey().name());
            if (finding != null) {
                return Optional.of("with seed %s, %s".formatted(record.seed(), finding));
            }
        }
        boolean needsCalls =
                plan.comparedMetrics().stream()
                        .map(figure -> Judge.part(figure.nameWithoutStatistic()).metric())
                        .anyMatch(ProgramMetrics.callMetrics()::contains);
        var latency = record.measurements().get(ProgramMetrics.CLIENT_LATENCY.key());
        return needsCalls && !record.isFault() && (latency == null || latency.isEmpty())
                ? Optional.of(
                        "with seed %s, no program printed a call line (docs/guide/checks.md#call-lines)"
                                .formatted(record.seed()))
                : Optional.empty();
    }

    Plan plan() {
        return plan;
    }

    /// All candidates, the current settings first.
    List<TuningCandidate> candidates() {
        return candidates;
    }

    TuningCandidate current() {
        return candidates.getFirst();
    }

    private TuningCandidate chosenCandidate() {
        return choice.chosen().orElseThrow();
    }

    ParetoSelection choice() {
        return choice;
    }

    /// Overrules the race, whose runs only check a [TimeoutAnswer].
    void choose(Optional<TuningCandidate> advised) {
        choice = new ParetoSelection(choice.meetingGoals(), choice.paretoFront(), advised);
    }

    /// The sensitivity of the metrics to each setting, from the first stage.
    SensitivityTable sensitivities() {
        return sensitivities;
    }

    /// The runs of the current and the best settings with the held-out seeds; empty if there was
    /// nothing to confirm. Both are the same if the current settings are the best.
    List<TuningCandidate> holdoutCandidates() {
        return holdoutCandidates;
    }

    /// The runs of a candidate with the held-out seeds, if it had any.
    Optional<TuningCandidate> holdoutRuns(TuningCandidate candidate) {
        return Optional.ofNullable(holdoutRuns.get(candidate));
    }

    /// The runs of a candidate with all seeds that it had, the held-out ones included.
    TuningCandidate allRuns(TuningCandidate candidate) {
        return holdoutRuns(candidate).map(candidate::plus).orElse(candidate);
    }

    /// The runs by which a candidate is shown beside the others.
    TuningCandidate shownRuns(TuningCandidate candidate) {
        return plan.comparesEveryValue() ? allRuns(candidate) : candidate;
    }

    /// The earlier winners that missed a goal with the held-out seeds, in order.
    List<TuningCandidate> rejected() {
        return rejected;
    }

    /// The first run that broke down or was nondeterministic, if any.
    public Optional<Fault> firstBrokenRun() {
        return firstBrokenRun;
    }
}

package io.faultline.scenario.tune;

import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.verdict.CheckKind;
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

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The [Planner] behind `faultline tune`: searches candidate settings for those that meet the goals
/// at the lowest cost, using a racing algorithm.
///
/// All candidates run with the same seeds, in stages of increasing size. The best candidate so far
/// runs with all seeds at once and becomes a benchmark ([Incumbent]); candidates that cannot meet
/// the goals or beat a benchmark are pruned early. Finally, the winner and the current settings are
/// compared on held-out seeds, because the best of many candidates may just have been lucky.
public final class Tuner implements Planner {

    /// The fractions of the seeds after which candidates are pruned.
    private static final List<Double> STAGE_FRACTIONS = List.of(0.1, 0.2, 0.4, 0.7, 1.0);

    /// The minimum number of runs, since one run gives no estimate of the variance.
    private static final int MIN_RUNS = 2;

    /// The most candidates that run with all seeds in one stage.
    private static final int MAX_INCUMBENTS_PER_STAGE = 4;

    /// After this many rejections in a row, all candidates are linted at once.
    private static final int BULK_LINT_THRESHOLD = 4;

    private final Plan plan;
    private final LintGate lintGate;
    private final List<TuningCandidate> candidates;
    private List<Long> seeds;
    private int racingStage;
    private int incumbentsThisStage; // of this stage
    private ParetoSelection choice = ParetoSelection.NONE;
    private SensitivityTable sensitivities = new SensitivityTable(new LinkedHashMap<>());
    private List<TuningCandidate> holdoutCandidates = List.of();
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
    public record Plan(
            ParameterSweep.Plan cells,
            List<TuningGoal> goals,
            List<TuningObjective> costs,
            Seeds confirming,
            boolean thorough,
            boolean ofPrograms,
            List<TimeoutCandidates> derived) {

        public Plan {
            goals = List.copyOf(goals);
            costs = List.copyOf(costs);
        }

        /// All statistics by which candidates are compared, those of the goals first.
        public List<ComparedMetric> comparedMetrics() {
            return Stream.concat(
                            goals.stream().map(TuningGoal::metric),
                            costs.stream().map(TuningObjective::figure))
                    .distinct()
                    .toList();
        }

        /// The maximum number of runs.
        public long maxRuns() {
            return cells.totalRuns() + 2 * confirming.count();
        }
    }

    /// @param lint finds the contradictions of a cell
    public Tuner(Plan plan, Function<ParameterSweep.Cell, List<Contradiction>> lint) {
        this.lintGate = new LintGate(plan.cells().cells().getFirst(), lint);
        this.plan = plan;
        int all = (int) plan.cells().seeds().count();
        this.candidates =
                plan.cells().cells().stream().map(cell -> createCandidate(cell, all)).toList();
        this.seeds = StreamSupport.stream(plan.cells().seeds().spliterator(), false).toList();
    }

    private TuningCandidate createCandidate(ParameterSweep.Cell cell, int runs) {
        var metrics =
                plan.comparedMetrics().stream()
                        .map(ComparedMetric::nameWithoutStatistic)
                        .distinct()
                        .toList();
        var trial = new TuningCandidate(cell, metrics, runs);
        if (cell.isSkipped()) {
            trial.prune("it cannot run: " + cell.skipped());
        }
        return trial;
    }

    @Override
    public Iterable<Task> nextRound() {
        if (!holdoutCandidates.isEmpty()) {
            return List.of();
        }
        if (racingStage == 1 && incumbentsThisStage == 0) {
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
        if (choice.chosen().isEmpty() || chosenCandidate() == current()) {
            return List.of();
        }
        int confirming = (int) plan.confirming().count();
        holdoutCandidates =
                Stream.of(current(), chosenCandidate())
                        .map(trial -> createCandidate(trial.cell(), confirming))
                        .toList();
        return tasks(holdoutCandidates, plan.confirming());
    }

    /// Prunes candidates and selects the best of the others.
    ///
    /// @return the best candidate if it should now run with all seeds; otherwise empty
    private List<TuningCandidate> pruneAndSelectBest() {
        if (!plan.thorough()) {
            pruneCandidates();
        }
        updateChoice();
        return plan.thorough() || incumbentsThisStage++ == MAX_INCUMBENTS_PER_STAGE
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
                        .map(goal -> "it misses " + goal)
                        .or(() -> Incumbent.pruningReason(rivals, trial))
                        .ifPresent(trial::prune);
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
                holdoutCandidates.isEmpty()
                        ? candidates.get(record.cell())
                        : holdoutCandidates.get(record.cell() == current().cell().number() ? 0 : 1);
        trial.recordRun(record.seed(), record.exitCode(), record.measurements());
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
                        .map(figure -> Part.parse(figure.nameWithoutStatistic()).metric())
                        .anyMatch(ProgramMetrics.callMetrics()::contains);
        var latency = record.measurements().get(ProgramMetrics.CLIENT_LATENCY.key());
        return needsCalls && !record.isFault() && (latency == null || latency.isEmpty())
                ? Optional.of(
                        "with seed %s, no program printed a call line (docs/guide/histories.md)"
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

    /// The sensitivity of the metrics to each setting, from the first stage.
    SensitivityTable sensitivities() {
        return sensitivities;
    }

    /// The runs of the current and the best settings with the held-out seeds; empty if no candidate
    /// was chosen over the current settings.
    List<TuningCandidate> holdoutCandidates() {
        return holdoutCandidates;
    }

    /// The first run that broke down or was nondeterministic, if any.
    public Optional<Fault> firstBrokenRun() {
        return firstBrokenRun;
    }
}

package io.faultline.scenario.tune;

import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.verdict.CheckKind;
import io.faultline.scenario.campaign.Campaign.Ending;
import io.faultline.scenario.campaign.Planner;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.compare.Figure;
import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.sweep.Influence;
import io.faultline.scenario.sweep.Influences;
import io.faultline.scenario.sweep.Sweep;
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

/// Looks for the settings that reach some goals at the least cost.
///
/// All settings are run with the same seeds: first with a few, then with more and more. The best so
/// far is run with all of them at once, and is a measure for the others: what would not reach the
/// goals, or would not be chosen before it, is given up early. If another one is the best then, it
/// is the next measure. The best is run with seeds that had no say in the choice, and so are
/// today's settings: that shows whether it is better, since of many the one that was lucky looks
/// best.
public final class Tuning implements Planner {

    /// The parts of the seeds after which settings are given up.
    private static final List<Double> STAGES = List.of(0.1, 0.2, 0.4, 0.7, 1.0);

    /// One run shows nothing of chance.
    private static final int FEWEST = 2;

    /// How many settings are run with all seeds before the others are run with more.
    private static final int MEASURES = 4;

    /// After this many rejections in a row, all candidates are linted at once.
    private static final int LINTED_SINGLY = 4;

    private final Plan plan;
    private final LintGate gate;
    private final List<Trial> trials;
    private List<Long> seeds;
    private int stage;
    private int measures; // of this stage
    private Choice choice = Choice.NONE;
    private Influences influences = new Influences(new LinkedHashMap<>());
    private List<Trial> fresh = List.of();
    private Optional<Fault> fault = Optional.empty();

    /// What is tried, and what for.
    ///
    /// @param cells the settings, today's first; and the seeds with which all are run
    /// @param goals what is to be reached
    /// @param costs what shall be small then
    /// @param confirming the seeds with which the best is compared with today's settings
    /// @param thorough whether nothing is given up early
    /// @param ofPrograms whether the system consists of programs
    public record Plan(
            Sweep.Plan cells,
            List<Goal> goals,
            List<Cost> costs,
            Seeds confirming,
            boolean thorough,
            boolean ofPrograms) {

        /// The plan for a model.
        public Plan(
                Sweep.Plan cells,
                List<Goal> goals,
                List<Cost> costs,
                Seeds confirming,
                boolean thorough) {
            this(cells, goals, costs, confirming, thorough, false);
        }

        public Plan {
            goals = List.copyOf(goals);
            costs = List.copyOf(costs);
        }

        /// All numbers that settings are judged by, those of the goals first.
        public List<Figure> figures() {
            return Stream.concat(goals.stream().map(Goal::figure), costs.stream().map(Cost::figure))
                    .distinct()
                    .toList();
        }

        /// The most runs that there may be.
        public long size() {
            return cells.size() + 2 * confirming.count();
        }
    }

    /// @param lint finds the contradictions of a cell
    public Tuning(Plan plan, Function<Sweep.Cell, List<Contradiction>> lint) {
        this.gate = new LintGate(plan.cells().cells().getFirst(), lint);
        this.plan = plan;
        int all = (int) plan.cells().seeds().count();
        this.trials = plan.cells().cells().stream().map(cell -> trial(cell, all)).toList();
        this.seeds = StreamSupport.stream(plan.cells().seeds().spliterator(), false).toList();
    }

    private Trial trial(Sweep.Cell cell, int runs) {
        var metrics = plan.figures().stream().map(Figure::metric).distinct().toList();
        var trial = new Trial(cell, metrics, runs);
        if (cell.isSkipped()) {
            trial.giveUp("it cannot run: " + cell.skipped());
        }
        return trial;
    }

    @Override
    public Iterable<Task> next() {
        if (!fresh.isEmpty()) {
            return List.of();
        }
        if (stage == 1 && measures == 0) {
            influences = influence();
        }
        var best = stage > 0 ? best() : List.<Trial>of();
        if (!best.isEmpty()) {
            return tasks(best, seeds.size());
        }
        while (stage < STAGES.size()) {
            int part = (int) Math.ceil(STAGES.get(stage++) * seeds.size());
            int until = Math.min(Math.max(FEWEST, part), seeds.size());
            var behind = unfinished(worth(), until);
            measures = 0;
            if (!behind.isEmpty()) {
                return tasks(behind, until);
            }
        }
        choose();
        if (choice.chosen().isEmpty() || chosen() == today()) {
            return List.of();
        }
        int confirming = (int) plan.confirming().count();
        fresh = Stream.of(today(), chosen()).map(trial -> trial(trial.cell(), confirming)).toList();
        return tasks(fresh, plan.confirming());
    }

    /// Chooses among what is worth further runs.
    ///
    /// @return the best, if that is the next measure for the others
    private List<Trial> best() {
        if (!plan.thorough()) {
            giveUp();
        }
        choose();
        return plan.thorough() || measures++ == MEASURES
                ? List.of()
                : unfinished(choice.chosen().stream().toList(), seeds.size());
    }

    private void choose() {
        choice = choice(worth());
    }

    /// Chooses among the trials that pass lint.
    private Choice choice(List<Trial> among) {
        for (int round = 0; ; round++) {
            var left =
                    among.stream()
                            .filter(trial -> gate.knownObjection(trial.cell()).isEmpty())
                            .toList();
            var next = Choice.of(today(), left, plan.goals(), plan.costs());
            var candidates = round < LINTED_SINGLY ? next.rivals() : next.reached();
            if (candidates.stream()
                    .flatMap(it -> gate.objection(it.cell()).stream())
                    .toList()
                    .isEmpty()) {
                return next;
            }
        }
    }

    LintGate gate() {
        return gate;
    }

    private Iterable<Task> tasks(List<Trial> those, Seeds seeds) {
        return () ->
                those.stream().flatMap(trial -> plan.cells().tasks(trial.cell(), seeds)).iterator();
    }

    /// The runs with the first seeds that were not made yet.
    private Iterable<Task> tasks(List<Trial> those, int until) {
        return those.stream()
                .flatMap(trial ->
                        plan.cells().tasks(trial.cell(), Seeds.of(trial.left(seeds, until))))
                .toList();
    }

    private static List<Trial> unfinished(List<Trial> those, int until) {
        return those.stream().filter(trial -> trial.runs() < until).toList();
    }

    private List<Trial> worth() {
        return trials.stream().filter(trial -> !trial.isGivenUp()).toList();
    }

    /// Gives up what will not be chosen, whatever further seeds bring.
    private void giveUp() {
        var finished = worth().stream().filter(trial -> trial.runs() == seeds.size()).toList();
        var rivals =
                choice(finished).rivals().stream()
                        .map(trial -> new Rival(trial, today(), plan.costs(), plan.goals()))
                        .toList();
        seeds = hardestFirst(rivals);
        for (var trial : unfinished(worth(), seeds.size())) {
            if (trial != today()) {
                plan.goals().stream()
                        .filter(goal -> goal.isHopeless(trial, seeds.size()))
                        .findFirst()
                        .map(goal -> "it misses " + goal)
                        .or(() -> Rival.beats(rivals, trial))
                        .ifPresent(trial::giveUp);
            }
        }
    }

    /// The seeds with which the best settings made mistakes come first: others make them as well,
    /// as a rule, and are known to be no better then.
    private List<Long> hardestFirst(List<Rival> rivals) {
        var mistakes = new HashMap<Long, Double>();
        for (var rival : rivals) {
            rival.counted().forEach((seed, count) -> mistakes.merge(seed, count, Double::sum));
        }
        return seeds.stream()
                .sorted()
                .sorted(Comparator.comparingDouble(seed -> -mistakes.getOrDefault(seed, 0.0)))
                .toList();
    }

    /// After the first runs, since all cells have the same seeds then.
    private Influences influence() {
        var tried = trials.stream().filter(trial -> trial.runs() > 0).toList();
        var values = tried.stream().map(trial -> trial.cell().values()).toList();
        var numbers = new LinkedHashMap<String, Influence>();
        for (var figure : plan.figures()) {
            double[] found =
                    tried.stream()
                            .mapToDouble(trial -> trial.value(figure).orElse(Double.NaN))
                            .toArray();
            Influence.of(values, found).ifPresent(it -> numbers.put(figure.name(), it));
        }
        return new Influences(numbers);
    }

    @Override
    public Optional<Ending> learn(Supplier<RunRecord> run) {
        var record = run.get();
        var trial =
                fresh.isEmpty()
                        ? trials.get(record.cell())
                        : fresh.get(record.cell() == today().cell().number() ? 0 : 1);
        trial.add(record.seed(), record.exitCode(), record.measurements());
        if (plan.ofPrograms() && !trial.isGivenUp()) {
            defect(record).ifPresent(trial::disqualify);
        }
        if (fault.isEmpty() && record.isFault()) {
            var cell = plan.cells().cells().get(record.cell());
            fault =
                    Optional.of(
                            new Fault(
                                    record.exitCode(),
                                    record.findings().firstEntry().getValue(),
                                    cell.replay() + " --seed " + record.seed()));
        }
        return Optional.empty();
    }

    /// Why a run of programs says nothing about its settings. Its counts are zero, which would
    /// otherwise look ideal.
    private Optional<String> defect(RunRecord record) {
        for (var check : List.of(CheckKind.SUPPORTED_FEATURES, CheckKind.STARTUP)) {
            var finding = record.findings().get(check.id().name());
            if (finding != null) {
                return Optional.of("with seed %s, %s".formatted(record.seed(), finding));
            }
        }
        boolean needsCalls =
                plan.figures().stream()
                        .map(figure -> Part.parse(figure.metric()).metric())
                        .anyMatch(ProgramMetrics.ofCalls()::contains);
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

    /// All settings that were tried, today's first.
    List<Trial> trials() {
        return trials;
    }

    Trial today() {
        return trials.getFirst();
    }

    private Trial chosen() {
        return choice.chosen().orElseThrow();
    }

    Choice choice() {
        return choice;
    }

    /// Which settings matter, by the first runs.
    Influences influences() {
        return influences;
    }

    /// Today's settings and the best with seeds that had no say in the choice; nothing if no others
    /// are better.
    List<Trial> fresh() {
        return fresh;
    }

    /// What is wrong with the runs themselves, if anything is: one broke down, or went differently
    /// a second time.
    public Optional<Fault> fault() {
        return fault;
    }
}

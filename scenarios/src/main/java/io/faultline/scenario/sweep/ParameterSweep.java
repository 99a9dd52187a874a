package io.faultline.scenario.sweep;

import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Launcher;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.campaign.Campaign.Ending;
import io.faultline.scenario.campaign.PlanNormalizer;
import io.faultline.scenario.campaign.Planner;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.format.FormerKeys;
import io.faultline.scenario.format.Problem;
import io.faultline.scenario.parse.ParsedScenario;
import io.faultline.scenario.parse.ScenarioWriter;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The [Planner] behind `faultline sweep`: runs a scenario for many combinations of setting values,
/// called cells. Every cell runs with the same seeds, so that differences come from the settings
/// and not from randomness.
///
/// The report rereads the runs from the log, so it does not depend on parallelism or on whether the
/// sweep was resumed.
public final class ParameterSweep implements Planner {

    private final Plan plan;
    private boolean isPlanned;

    /// One combination of setting values.
    ///
    /// @param number the cell's index, from 0
    /// @param values the value of each varied setting
    /// @param scenario the scenario with these values; empty if the cell cannot be run
    /// @param replay the command that reproduces a run, without the seed
    /// @param skipped why the cell cannot be run; empty if it can
    public record Cell(
            int number,
            SequencedMap<String, String> values,
            String scenario,
            String replay,
            String skipped) {

        public Cell {
            values = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(values));
        }

        /// The cell's values, as in `suspect=3s topology.partitions=4`.
        public String label() {
            return values.entrySet().stream()
                    .map(value -> value.getKey() + "=" + value.getValue())
                    .collect(Collectors.joining(" "));
        }

        public boolean isSkipped() {
            return !skipped.isEmpty();
        }
    }

    /// The cells and seeds of a sweep.
    ///
    /// @param name the name of the scenario
    /// @param classPath the class path for classes that the scenario names, as in [Task]
    /// @param cells the cells
    /// @param leftOut the number of combinations that constraints excluded
    /// @param seeds the seeds of every cell; a partial set selects the same fraction of all runs
    public record Plan(
            String name, List<String> classPath, List<Cell> cells, int leftOut, Seeds seeds) {

        public Plan {
            cells = List.copyOf(cells);
        }

        /// @param name the name of the scenario
        /// @param classPath the class path for classes that the scenario names, as in [Task]
        /// @param points the candidate combinations of values
        /// @param wanted whether a combination becomes a cell
        /// @param read parses the scenario with a combination of values
        /// @param replay the command that reproduces a run with a combination, without the seed
        /// @param seeds the seeds of every cell
        public static Plan of(
                String name,
                List<String> classPath,
                List<SequencedMap<String, String>> points,
                Predicate<Map<String, String>> wanted,
                Function<Map<String, String>, Scenario> read,
                Function<Map<String, String>, String> replay,
                Seeds seeds) {
            var chosen = points.stream().filter(wanted).toList();
            var cells =
                    IntStream.range(0, chosen.size())
                            .mapToObj(i -> createCell(i, chosen.get(i), read, replay))
                            .toList();
            return new Plan(name, classPath, cells, points.size() - chosen.size(), seeds);
        }

        public List<String> variedPaths() {
            return cells.isEmpty()
                    ? List.of()
                    : List.copyOf(cells.getFirst().values().sequencedKeySet());
        }

        /// The values of `--set` that all cells have.
        public List<String> fixedSettings() {
            return cells.stream()
                    .limit(1)
                    .flatMap(it -> Launcher.settingsIn(it.replay()).stream())
                    .filter(it ->
                            variedPaths().stream().noneMatch(path -> it.startsWith(path + "=")))
                    .toList();
        }

        /// A copy with the unmodified scenario as the first cell. Other cells that equal the
        /// unmodified scenario are dropped.
        ///
        /// @param axes the settings that the other cells vary
        /// @param replay the command that reproduces a run of the first cell, without the seed
        public Plan after(ParsedScenario written, List<Axis> axes, String replay) {
            var scenario = written.scenario();
            var text = ScenarioWriter.write(scenario);
            var settings = Axis.settingsByPath(scenario);
            var values = new LinkedHashMap<String, String>();
            settings.putAll(new SystemAxes(written).currentValues(axes));
            for (var axis : axes) {
                var whole = written.places().value(axis.settingPath()).orElse("default");
                values.put(
                        axis.settingPath(),
                        settings.getOrDefault(FormerKeys.currentPath(axis.settingPath()), whole));
            }
            var all = new ArrayList<Cell>();
            all.add(new Cell(0, values, text, replay, ""));
            for (var cell : cells) {
                if (!PlanNormalizer.equalIgnoringComments(cell.scenario(), text)) {
                    all.add(
                            new Cell(
                                    all.size(),
                                    cell.values(),
                                    cell.scenario(),
                                    cell.replay(),
                                    cell.skipped()));
                }
            }
            return new Plan(name, classPath, all, leftOut, seeds);
        }

        /// A copy with other seeds.
        public Plan withSeeds(Seeds other) {
            return new Plan(name, classPath, cells, leftOut, other);
        }

        /// The seeds of a cell. If the sweep is split across machines, each cell gets a different
        /// subset.
        Seeds seeds(Cell cell) {
            return seeds.dealtAgain(cell.number());
        }

        /// The runs of a cell with some seeds.
        public Stream<Task> tasks(Cell cell, Seeds seeds) {
            return seeds.stream()
                    .map(seed ->
                            new Task(
                                    cell.number(),
                                    cell.scenario(),
                                    classPath,
                                    cell.replay(),
                                    seed,
                                    Task.isSampled(seed, Task.SAMPLED)));
        }

        /// The total number of runs.
        public long totalRuns() {
            return cells.stream()
                    .filter(cell -> !cell.isSkipped())
                    .mapToLong(cell -> seeds(cell).count())
                    .sum();
        }

        /// The number of planned runs that a log already contains.
        public long completedRuns(RunLog log) {
            return cells.stream()
                    .flatMapToLong(cell ->
                            seeds(cell).stream()
                                    .mapToLong(seed -> log.has(cell.number(), seed) ? 1 : 0))
                    .sum();
        }

        /// The plan as stored in the sweep's directory, one line per cell: everything that the runs
        /// depend on except their seeds.
        public String storedDescription(String version) {
            return cells.stream()
                    .map(cell ->
                            new JsonObject()
                                    .with("schemaVersion", RunRecord.SCHEMA_VERSION)
                                    .with("version", version)
                                    .with("cell", cell.number())
                                    .with("values", cell.values())
                                    .with("scenario", cell.scenario())
                                    .with("replay", cell.replay())
                                    .with("skipped", cell.skipped()))
                    .map(JsonObject::toCompactJson)
                    .collect(Collectors.joining("\n", "", "\n"));
        }
    }

    public ParameterSweep(Plan plan) {
        this.plan = plan;
    }

    private static Cell createCell(
            int number,
            SequencedMap<String, String> values,
            Function<Map<String, String>, Scenario> read,
            Function<Map<String, String>, String> replay) {
        try {
            var text = ScenarioWriter.write(read.apply(values));
            return new Cell(number, values, text, replay.apply(values), "");
        } catch (ScenarioException invalid) {
            var why =
                    invalid.problems().stream()
                            .map(Problem::message)
                            .collect(Collectors.joining("; "));
            return new Cell(number, values, "", replay.apply(values), why);
        }
    }

    @Override
    public Iterable<Task> nextRound() {
        if (isPlanned) {
            return List.of();
        }
        isPlanned = true;
        return () ->
                plan.cells().stream()
                        .filter(cell -> !cell.isSkipped())
                        .flatMap(cell -> plan.tasks(cell, plan.seeds(cell)))
                        .iterator();
    }

    /// A sweep never ends early.
    @Override
    public Optional<Ending> onResult(Supplier<RunRecord> run) {
        return Optional.empty();
    }
}

package io.faultline.scenario.search;

import io.faultline.model.Probability;
import io.faultline.report.program.PassingRuns;
import io.faultline.scenario.Alteration;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.campaign.Baseline;
import io.faultline.scenario.campaign.Campaign.Ending;
import io.faultline.scenario.campaign.Planner;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.guidance.GuidedPlan;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/// Runs a scenario with many seeds, and ends by what it has counted.
public final class Search implements Planner {

    /// Runs whose measurements are merged at once.
    private static final int BATCH = 256;

    private final Plan plan;
    private final String text;
    private boolean isPlanned;
    private Summary summary = Summary.EMPTY;
    private final List<Summary> unmerged = new ArrayList<>();
    private final List<News> news = new ArrayList<>();
    private final Map<String, List<Long>> seeds = new HashMap<>();
    private final Optional<Baseline> baseline;
    private final Optional<GuidedRounds> rounds;
    private final GuidedResults.Collector guided = new GuidedResults.Collector();
    private final FailureGroups causes = new FailureGroups();
    private long withoutNews;

    /// What is searched.
    ///
    /// @param scenario the scenario; its own seed does not matter
    /// @param classPath where classes are that the scenario names, as in [Task]
    /// @param replay the command that repeats a run, but for its seed
    /// @param seeds the seeds
    /// @param failures after how many failures the search ends
    /// @param stable after how many seeds in a row that brought nothing new it ends
    /// @param budget after how long it begins no more runs
    /// @param recheck the share of runs that are made twice and compared
    /// @param timeout how much real time each run may take
    /// @param isGuided whether runs are planned from the feedback of earlier ones
    public record Plan(
            Scenario scenario,
            List<String> classPath,
            String replay,
            Seeds seeds,
            OptionalLong failures,
            OptionalLong stable,
            Optional<Duration> budget,
            Probability recheck,
            Optional<Duration> timeout,
            boolean isGuided) {

        /// An unguided search whose runs may take any time.
        public Plan(
                Scenario scenario,
                List<String> classPath,
                String replay,
                Seeds seeds,
                OptionalLong failures,
                OptionalLong stable,
                Optional<Duration> budget,
                Probability recheck) {
            this(
                    scenario,
                    classPath,
                    replay,
                    seeds,
                    failures,
                    stable,
                    budget,
                    recheck,
                    Optional.empty(),
                    false);
        }

        /// What the folder of the search keeps of it: all that its runs depend on, but for their
        /// seeds. Guided runs depend on all seeds from the first.
        public String text(String version) {
            var guidance =
                    isGuided ? "# guided from seed " + seeds.ranges().getFirst().from() + "\n" : "";
            return "# by faultline " + version + "\n" + guidance + ScenarioWriter.write(scenario);
        }
    }

    public Search(Plan plan) {
        this(plan, Optional.empty());
    }

    /// @param baseline the failure of a run without faults, if any
    public Search(Plan plan, Optional<Baseline> baseline) {
        this.plan = plan;
        this.baseline = baseline;
        this.text = ScenarioWriter.write(plan.scenario());
        this.rounds =
                Optional.of(plan)
                        .filter(Plan::isGuided)
                        .map(it -> new GuidedRounds(it.scenario(), it.seeds()));
    }

    public Plan plan() {
        return plan;
    }

    /// The summary of all that is counted.
    public synchronized Summary summary() {
        mergeMeasurements();
        return summary;
    }

    /// What was found so far, of a search that goes on.
    ///
    /// @param version the version of the product
    /// @param howFar how far it is, in words
    /// @param folder where it is kept
    public String page(String version, String howFar, Path folder) {
        SearchReport found;
        synchronized (this) {
            found = new SearchReport(this, Ending.INTERRUPTED, version);
        }
        return new SearchPage(found, Optional.of(folder), Optional.of(howFar)).html();
    }

    /// What was new when, in the order in which runs are counted.
    public synchronized List<News> news() {
        return List.copyOf(news);
    }

    /// The seeds of the runs that are not clean, by signature.
    synchronized SortedMap<String, Seeds> seeds() {
        var all = new TreeMap<String, Seeds>();
        seeds.forEach((signature, list) -> all.put(signature, Seeds.of(list)));
        return all;
    }

    /// Whether the programs cannot be tested even without faults, so that no seed is run.
    boolean isPointless() {
        return baseline.filter(it -> !it.isViolation()).isPresent();
    }

    synchronized Optional<GuidedResults> guided() {
        return rounds.map(_ -> guided.results());
    }

    /// The log records of the passing runs so far.
    public PassingRuns passingRuns() {
        return causes.passing();
    }

    /// The groups into which the logs divide the failures of some signatures.
    synchronized SortedMap<String, List<FailureGroups.Group>> causes() {
        return causes.groups();
    }

    Optional<Baseline> baseline() {
        return baseline;
    }

    /// How many of the runs that are counted failed.
    public synchronized long failures() {
        return summary.failures();
    }

    /// How many signatures those that are not clean have.
    public synchronized int signatures() {
        return summary.groups().size();
    }

    @Override
    public Iterable<Task> next() {
        if (isPlanned || isPointless()) {
            return List.of();
        }
        if (rounds.isPresent()) {
            return rounds.get().next().entrySet().stream()
                    .map(it -> task(it.getKey(), it.getValue()))
                    .toList();
        }
        isPlanned = true;
        return () ->
                StreamSupport.stream(plan.seeds().spliterator(), false)
                        .map(seed -> task(seed, text, Optional.empty()))
                        .iterator();
    }

    private Task task(long seed, GuidedPlan run) {
        return task(
                seed,
                ScenarioWriter.write(run.applyTo(plan.scenario())),
                Optional.of(new Task.Guided(run.settings())));
    }

    private Task task(long seed, String scenario, Optional<Task.Guided> guidance) {
        boolean twice = Task.isSampled(seed, plan.recheck());
        return new Task(
                0,
                scenario,
                plan.classPath(),
                plan.replay(),
                seed,
                twice,
                Alteration.NONE,
                Optional.of(new Task.InSearch(plan.timeout().map(Duration::toMillis), guidance)));
    }

    @Override
    public synchronized Optional<Ending> learn(Supplier<RunRecord> run) {
        var record = run.get();
        var brought = News.of(record, summary);
        rounds.ifPresent(it -> it.learn(record));
        if (plan.scenario().programs().isPresent()) {
            causes.add(record);
        }
        boolean coversMore = guided.add(record, summary);
        withoutNews = brought.isNothing() && !coversMore ? withoutNews + 1 : 0;
        if (!brought.isNothing()) {
            news.add(brought);
        }
        if (!record.signature().isClean()) {
            seeds.computeIfAbsent(record.signature().text(), _ -> new ArrayList<>())
                    .add(record.seed());
        }
        var one = Summary.of(record);
        summary = summary.merge(one.withoutMeasurements());
        unmerged.add(one);
        if (unmerged.size() == BATCH) {
            mergeMeasurements();
        }
        if (plan.failures().isPresent() && summary.failures() >= plan.failures().getAsLong()) {
            return Optional.of(Ending.FAILURES);
        }
        return plan.stable().isPresent() && withoutNews >= plan.stable().getAsLong()
                ? Optional.of(Ending.STABLE)
                : Optional.empty();
    }

    /// Takes in the measurements of the runs counted last. One by one, each would cost as much as
    /// all those before it together take up.
    private void mergeMeasurements() {
        summary = summary.withMeasurementsOf(unmerged);
        unmerged.clear();
    }
}

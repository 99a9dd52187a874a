package io.faultline.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.search.MeasurementPool;
import io.faultline.scenario.search.PoolFile;
import io.faultline.scenario.search.Sample;
import io.faultline.scenario.search.Search;
import io.faultline.scenario.search.SearchPage;
import io.faultline.scenario.search.SearchReport;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/// A search stores the measurements of few seeds, and still summarises those of all.
class PooledSearchTest {

    private static final int SEEDS = 60;
    private static final int SAMPLED = 20;
    private static final Search.Plan PLAN = Lossy.plan("1.." + SEEDS);
    private static final Map<Long, RunRecord> RECORDS = new ConcurrentHashMap<>();

    @TempDir private Path folder;

    private final List<Long> executed = new ArrayList<>();
    private Optional<Duration> budget = Optional.empty();
    private long bufferBytes = Long.MAX_VALUE;
    private UnaryOperator<RunRecord> alteration = UnaryOperator.identity();
    private boolean isBackwards;
    private boolean samplesAll;

    @BeforeAll
    static void runEachSeedOnce() {
        var tasks = Lossy.search(PLAN).nextRound().iterator();
        new LocalEngine(2).run(tasks, it -> RECORDS.put(it.seed(), it));
    }

    /// Hands out the known records, and notes which were asked for.
    private final class Replaying implements Engine {
        @Override
        public void run(Iterator<Task> tasks, Consumer<RunRecord> records) {
            var held = new ArrayList<RunRecord>();
            while (tasks.hasNext()) {
                long seed = tasks.next().seed();
                executed.add(seed);
                var record = alteration.apply(RECORDS.get(seed));
                if (isBackwards) {
                    held.addFirst(record);
                } else {
                    records.accept(record);
                }
            }
            held.forEach(records);
        }

        @Override
        public void interrupt() {}
    }

    /// Begins or resumes the search in a directory.
    private SearchReport search(String name, Search.Plan plan, String... merged)
            throws IOException {
        executed.clear();
        var directory = Files.createDirectories(folder.resolve(name));
        var pools = new ArrayList<MeasurementPool>(PoolFile.read(directory));
        try (var log = RunLog.resume(logOf(name))) {
            for (var other : merged) {
                try (var part = RunLog.open(logOf(other))) {
                    log.append(part);
                }
                pools.addAll(PoolFile.read(folder.resolve(other)));
            }
            var sample = samplesAll ? Sample.EVERY_SEED : Sample.of(plan);
            var search = new Search(plan, Optional.empty(), List.of(), sample, pools);
            var buffer = new RecordBuffer(bufferBytes);
            var ending = new Campaign(search, log, new Replaying(), budget, buffer).run();
            PoolFile.write(directory, search.checkpoint());
            return new SearchReport(search, ending, "test");
        }
    }

    private Path logOf(String name) {
        return folder.resolve(name).resolve("runs.ndjson");
    }

    private Path poolOf(String name) {
        return folder.resolve(name).resolve(PoolFile.NAME);
    }

    private static String reports(SearchReport report) throws IOException {
        var latencies = new ByteArrayOutputStream();
        report.latencies().write(latencies);
        return report.json()
                + report.text()
                + new SearchPage(report, Optional.empty(), Optional.empty()).html()
                + latencies.toString(StandardCharsets.UTF_8);
    }

    /// Compares with a search that keeps every measurement in its log.
    private void assertWhole(SearchReport report) throws IOException {
        var own = new PooledSearchTest();
        own.folder = Files.createTempDirectory(folder, "expected");
        own.samplesAll = true;
        assertThat(reports(report)).isEqualTo(reports(own.search("all", report.plan())));
    }

    private static List<Long> seeds(long from, long to) {
        return LongStream.rangeClosed(from, to).boxed().toList();
    }

    private static Search.Plan shard(int part, int parts) {
        return Lossy.plan(PLAN.scenario(), PLAN.seeds().part(part, parts));
    }

    private List<Long> seedsWithMeasurements(String name) throws IOException {
        return Files.readAllLines(logOf(name)).stream()
                .map(RunRecord::ofJson)
                .filter(it -> !it.measurements().isEmpty() || it.impact().isPresent())
                .map(RunRecord::seed)
                .toList();
    }

    @Test
    void onlyTheFirstSeedsStoreMeasurementsButTheSummaryCoversAll() throws IOException {
        var report = search("one", PLAN);

        assertThat(executed).isEqualTo(seeds(1, SEEDS));
        assertThat(seedsWithMeasurements("one")).isEqualTo(seeds(1, SAMPLED));
        assertThat(Files.readAllLines(logOf("one")).subList(SAMPLED, SEEDS))
                .filteredOn(line -> line.contains("\"answer\":\"held\""))
                .isNotEmpty()
                .allMatch(line -> line.length() < 1000);
        assertThat(report.summary().metrics().impact().runCount()).isEqualTo(SEEDS);
        assertThat(report.summary().metrics().partial()).isEmpty();
        assertWhole(report);
    }

    @Test
    void aResumedSearchRunsOnlyItsNewSeeds() throws IOException {
        search("one", Lossy.plan("1..45"));
        var report = search("one", PLAN);

        assertThat(executed).isEqualTo(seeds(46, SEEDS));
        assertWhole(report);
        search("whole", PLAN);
        assertThat(poolOf("one")).hasSameBinaryContentAs(poolOf("whole"));
    }

    @Test
    void theSeedsAfterTheLastCheckpointAreRunAgain() throws IOException {
        search("one", Lossy.plan("1..30"));
        var checkpoint = Files.readAllBytes(poolOf("one"));
        search("one", Lossy.plan("1..50"));
        Files.write(poolOf("one"), checkpoint);
        var report = search("one", PLAN);

        assertThat(executed).isEqualTo(seeds(31, SEEDS));
        assertThat(Files.readAllLines(logOf("one"))).hasSize(SEEDS);
        assertWhole(report);
    }

    @Test
    void aCheckpointThatIsAheadOfTheLogCountsNoSeedTwice() throws IOException {
        search("one", PLAN);
        Files.write(logOf("one"), Files.readAllLines(logOf("one")).subList(0, 40));

        assertWhole(search("one", PLAN));
    }

    @Test
    void aDamagedPoolIsMeasuredAgain() throws IOException {
        search("one", PLAN);
        var bytes = Files.readAllBytes(poolOf("one"));
        bytes[bytes.length / 2] ^= 1;
        Files.write(poolOf("one"), bytes);
        var report = search("one", PLAN);

        assertThat(executed).isEqualTo(seeds(SAMPLED + 1, SEEDS));
        assertWhole(report);
    }

    @Test
    void mergedShardsEqualTheWholeSearchWithoutAnyRun() throws IOException {
        search("a", shard(1, 2));
        search("b", shard(2, 2));
        var report = search("both", PLAN, "a", "b");

        assertThat(executed).isEmpty();
        assertThat(seedsWithMeasurements("both"))
                .containsExactlyInAnyOrderElementsOf(seeds(1, SAMPLED));
        assertWhole(report);
    }

    @Test
    void overlappingPoolsCountNoSeedTwice() throws IOException {
        search("a", shard(1, 2));
        search("b", shard(1, 3));
        search("c", Lossy.plan("25..60"));

        assertWhole(search("all", PLAN, "c", "a", "b"));
    }

    @Test
    void aNarrowerSearchHasItsOwnMetricsAndKeepsThePoolOfTheWiderOne() throws IOException {
        search("one", PLAN);

        assertWhole(search("one", Lossy.plan("15..50")));
        var wide = search("one", PLAN);
        assertThat(executed).isEmpty();
        assertWhole(wide);
    }

    @Test
    void aSearchThatStopsWithinAStoredPoolMeasuresOnlyTheCountedSeeds() throws IOException {
        long failures = search("one", Lossy.plan("1..40")).summary().failureCount();
        search("one", PLAN);
        var plan = Lossy.plan("1.." + SEEDS, OptionalLong.of(failures), OptionalLong.empty());
        var report = search("one", plan);

        assertThat(report.summary().runCount()).isBetween(SAMPLED + 1L, 40L);
        assertWhole(report);
    }

    @Test
    void runsThatFinishOutOfOrderAreMeasuredAgainOnlyIfTheBufferIsFull() throws IOException {
        isBackwards = true;
        assertWhole(search("roomy", PLAN));
        assertThat(executed).hasSize(SEEDS);

        bufferBytes = 50_000;
        assertWhole(search("tight", PLAN));
        assertThat(executed).hasSizeGreaterThan(SEEDS);
    }

    @Test
    void aSearchWithoutTimeToMeasureAgainSaysWhatItsMetricsCover() throws IOException {
        search("one", PLAN);
        Files.delete(poolOf("one"));
        budget = Optional.of(Duration.ZERO);
        var report = search("one", PLAN);

        assertThat(executed).isEmpty();
        assertThat(report.summary().metrics().partial()).containsEntry("detection.latency", 20L);
        assertThat(report.text()).contains("metrics        cover only 20 of 60 runs");
        assertThat(reports(report))
                .contains("\"partialMetrics\"", "The metrics cover only 20 of 60 runs")
                .contains("#[detection.latency covers 20 of 60 runs]");
    }

    @Test
    void theMeasurementsOfOtherRunsWithTheSameSeedsAreNotUsed() throws IOException {
        search("one", PLAN);
        alteration = it -> RecordCopier.in(it, "fingerprint", "f".repeat(64));
        search("other", PLAN);
        Files.write(poolOf("one"), Files.readAllBytes(poolOf("other")));

        assertThat(search("one", PLAN).summary().metrics().unmeasuredRuns())
                .isEqualTo(SEEDS - SAMPLED);
        alteration = UnaryOperator.identity();
        assertWhole(search("one", PLAN));
    }

    @Test
    void samplingEverySeedOfAStoredSearchCompletesItsLines() throws IOException {
        search("one", PLAN);
        samplesAll = true;
        search("all", PLAN);

        assertWhole(search("one", PLAN));
        assertThat(logOf("one")).hasSameTextualContentAs(logOf("all"));
    }

    @Test
    void linesWithMeasurementsNeedNoPool() throws IOException {
        samplesAll = true;
        search("one", PLAN);
        samplesAll = false;
        var report = search("one", PLAN);

        assertThat(poolOf("one")).doesNotExist();
        assertThat(executed).isEmpty();
        assertThat(seedsWithMeasurements("one")).hasSize(SEEDS);
        assertWhole(report);
    }
}

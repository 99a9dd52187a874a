package io.faultline.scenario.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.Coverage;
import io.faultline.scenario.campaign.OutsideEvents;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.SearchAssertions;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Signature;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.IntStream;

/// Which metrics are said to differ between the cells of a sweep.
class MetricDifferenceTest {

    private static final long SECOND = 1_000_000_000;

    @TempDir private Path folder;
    private int fileCount;

    /// What a run of a cell measures.
    @FunctionalInterface
    private interface Runs {
        Measurement measure(int cell, Random chance);
    }

    @Test
    void theLargestDifferenceComesFirstAndNoiseIsFilteredOut() throws IOException {
        var metrics = new LinkedHashMap<String, Runs>();
        // Far more metrics than one in twenty would let pass are chance and nothing else.
        for (int i = 0; i < 100; i++) {
            metrics.put("chance." + i, (_, chance) -> new Tally(chance.nextInt(100)));
        }
        metrics.put("constant", (_, _) -> new Tally(7));
        metrics.put("a.little", (cell, chance) -> new Tally(1000 + 100 * cell + chance.nextInt(9)));
        metrics.put("a.lot", (cell, chance) -> new Tally(10 + 200 * cell + chance.nextInt(9)));

        var found = MetricDifference.findSignificant(cells(3, 10, metrics));

        assertThat(found).extracting(MetricDifference::metric).startsWith("a.lot", "a.little");
        assertThat(found).hasSizeBetween(2, 3).noneMatch(it -> it.metric().equals("constant"));
    }

    @Test
    void eachMetricIsListedOnceAndByItsMeanIfTheMeanDiffers() throws IOException {
        var metrics = new LinkedHashMap<String, Runs>();
        metrics.put("latency", (cell, _) -> Samples.of(SECOND, (2 + cell) * SECOND));
        metrics.put("share", (cell, _) -> new Ratio(cell, 4));

        var found = MetricDifference.findSignificant(cells(2, 3, metrics));

        assertThat(found)
                .extracting(MetricDifference::statisticName)
                .containsExactly("share", "latency mean");
        assertThat(found.getLast().formatCellMean(0)).isEqualTo("1.500s");
        assertThat(found.getFirst().formatCellMean(1)).isEqualTo("25 %");
    }

    @Test
    void withOneRunInEachCellEveryDifferenceCounts() throws IOException {
        var metrics = new LinkedHashMap<String, Runs>();
        metrics.put("same", (_, _) -> new Tally(3));
        metrics.put("other", (cell, _) -> new Tally(100 + cell));

        var found = MetricDifference.findSignificant(cells(2, 1, metrics));

        assertThat(found).extracting(MetricDifference::statisticName).containsExactly("other");
        assertThat(found.getFirst().formatCellMean(1)).isEqualTo("101");
    }

    @Test
    void aSweepWithOneCellHasNoDifferences() throws IOException {
        var metrics = new LinkedHashMap<String, Runs>();
        metrics.put("chance", (_, chance) -> new Tally(chance.nextInt(100)));
        assertThat(MetricDifference.findSignificant(cells(1, 10, metrics))).isEmpty();
    }

    /// What was not run yet is not the same.
    @Test
    void anInterruptedSweepWithoutRunsReportsNoDifferences() throws IOException {
        var cells =
                IntStream.range(0, 2)
                        .mapToObj(i ->
                                new ParameterSweep.Cell(i, values("size", "" + i), "", "run", ""))
                        .toList();
        var plan = new ParameterSweep.Plan("made", List.of(), cells, 0, Seeds.from(1, 3));
        try (var log = RunLog.open(folder.resolve("empty.ndjson"))) {
            var report = new SweepReport(plan, log, "test", OutsideEvents.NONE);
            assertThat(report.text())
                    .contains("interrupted after 0 of 6 runs")
                    .doesNotContain("differ");
            assertThat(report.html(Optional.empty()))
                    .contains("<span class=\"word\">Interrupted</span>", "Nothing was run.");
            assertThat(report.html(Optional.of("sweep 0/6 runs")))
                    .contains("still running, after 0 of 6 runs")
                    .doesNotContain("nterrupted");
        }
    }

    private SweepCells cells(int cells, int seeds, SequencedMap<String, Runs> metrics)
            throws IOException {
        var all =
                IntStream.range(0, cells)
                        .mapToObj(i ->
                                new ParameterSweep.Cell(i, values("size", "" + i), "", "run", ""))
                        .toList();
        var plan = new ParameterSweep.Plan("made", List.of(), all, 0, Seeds.from(1, seeds));
        try (var log = RunLog.open(folder.resolve(fileCount++ + ".ndjson"))) {
            var chance = new Random(5);
            for (var cell : all) {
                for (long seed : plan.seeds()) {
                    var measured = new LinkedHashMap<String, Measurement>();
                    metrics.forEach((name, runs) ->
                            measured.put(name, runs.measure(cell.number(), chance)));
                    log.append(runRecord(cell.number(), seed, measured));
                }
            }
            return new SweepCells(plan, log);
        }
    }

    private static SequencedMap<String, String> values(String path, String value) {
        var values = new LinkedHashMap<String, String>();
        values.put(path, value);
        return values;
    }

    private static RunRecord runRecord(
            int cell, long seed, SequencedMap<String, Measurement> measured) {
        return new RunRecord(
                cell,
                seed,
                RunRecord.NOTHING,
                0,
                Answer.HELD,
                0,
                Signature.CLEAN,
                new LinkedHashMap<>(),
                new LinkedHashMap<>(),
                List.of(),
                List.of(),
                false,
                new Outcome(Outcome.Ending.END_TIME, SimTime.ZERO, 1),
                List.of(),
                Coverage.NONE,
                measured,
                false,
                false,
                SearchAssertions.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}

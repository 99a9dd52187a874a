package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.Lossy;
import io.faultline.scenario.campaign.RunLog;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The pages of first failures.
class FirstFailureReportsTest {

    @TempDir private Path folder;

    /// All files that a search leaves there, with what is in them.
    private SortedMap<String, String> searchAndReadReports(int threads) throws IOException {
        var place = Files.createDirectory(folder.resolve("with-" + threads));
        var engine = new LocalEngine(threads);
        var timelines = new FirstFailureReports(place, "test");
        engine.showTo(timelines::writeIfFirstFailure);
        var search = Lossy.search(Lossy.plan("1..40"));
        try (var log = RunLog.open(folder.resolve(threads + ".ndjson"))) {
            var ending = new Campaign(search, log, engine, Optional.empty()).run();
            var report = new SearchReport(search, ending, "test");
            timelines.retainReported(report);
            for (var group : report.failureGroups()) {
                var link = FirstFailureReports.reportPath(group.getValue().seed());
                assertThat(new SearchPage(report, Optional.of(place), Optional.empty()).html())
                        .contains("<a href=\"" + link + "\">");
            }
        }
        var pages = new TreeMap<String, String>();
        try (var files = Files.walk(place)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                pages.put(place.relativize(file).toString(), Files.readString(file));
            }
        }

        return pages;
    }

    @Test
    void theFirstFailureReportsDoNotDependOnTheNumberOfParallelRuns() throws IOException {
        var alone = searchAndReadReports(1);
        assertThat(alone).isNotEmpty().allSatisfy((_, page) -> assertThat(page).contains("lossy"));
        assertThat(searchAndReadReports(4)).isEqualTo(alone);
    }

    @Test
    void aFailureThatWasWrittenButNotCountedIsReportedAfterAnInterrupt() throws IOException {
        var engine = new LocalEngine(1);
        var timelines = new FirstFailureReports(folder, "test");
        var search = Lossy.search(Lossy.plan("1..40"));
        try (var log = RunLog.open(folder.resolve("runs.ndjson"))) {
            var campaign = new Campaign(search, log, engine, Optional.empty());
            var failures = new ArrayList<Long>();
            engine.showTo((record, run) -> {
                timelines.writeIfFirstFailure(record, run);
                if (!record.signature().isClean()) {
                    failures.add(record.seed());
                    campaign.interrupt();
                }
            });
            var report =
                    new SearchReport(search, campaign.run(), "test")
                            .withUncounted(log, engine.unconfirmedFailures());
            timelines.retainReported(report);

            assertThat(report.failureGroups()).isEmpty();
            assertThat(report.text())
                    .startsWith(
                            "INTERRUPTED  lossy, failures so far: seed %s violates"
                                    .formatted(failures.getFirst()))
                    .contains(
                            "seen, but not yet counted or confirmed: violated",
                            "--seed " + failures.getFirst());
            assertThat(report.json()).contains("\"uncounted\"");
            assertThat(folder.resolve(FirstFailureReports.reportPath(failures.getFirst())))
                    .isRegularFile();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureBehindAMissingRunFailsASearchThatRanOutOfTime(boolean hasFailed)
            throws IOException {
        var search = Lossy.search(Lossy.plan("1..40"));
        var engine = new LocalEngine(1);
        try (var log = RunLog.open(folder.resolve("runs.ndjson"))) {
            var tasks = Lossy.search(search.plan()).nextRound().iterator();
            tasks.next();
            engine.run(
                    tasks,
                    it -> {
                        if (it.isFailure() == hasFailed) {
                            log.append(it);
                        }
                    });
            var ending = new Campaign(search, log, engine, Optional.of(Duration.ZERO)).run();
            var report =
                    new SearchReport(search, ending, "test")
                            .withUncounted(log, engine.unconfirmedFailures());

            assertThat(ending).isEqualTo(Campaign.Ending.BUDGET);
            assertThat(report.text().startsWith("FAILURES")).as(report.text()).isEqualTo(hasFailed);
        }
    }
}

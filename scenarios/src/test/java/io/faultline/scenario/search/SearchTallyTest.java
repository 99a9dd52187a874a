package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.campaign.Campaign;
import io.faultline.scenario.campaign.Engine;
import io.faultline.scenario.campaign.Lossy;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.campaign.Task;
import io.faultline.scenario.campaign.Worker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;

/// The progress line of a search counts every run that has finished.
class SearchTallyTest {

    @TempDir private Path folder;

    /// Runs every seed but the first.
    private static final class SlowFirstSeed implements Engine {
        private final Worker worker = new Worker(1);

        @Override
        public void run(Iterator<Task> tasks, Consumer<RunRecord> records) {
            tasks.next();
            tasks.forEachRemaining(it -> records.accept(worker.produceRecord(it).orElseThrow()));
        }

        @Override
        public void interrupt() {
            worker.interrupt();
        }
    }

    /// Resumes the search, if it has run before.
    private SearchTally search(Map<String, String> settings) throws IOException {
        var plan = Lossy.plan(Lossy.scenario(settings), Seeds.parse("1..4"));
        try (var log = RunLog.open(folder.resolve("runs.ndjson"))) {
            var search = Lossy.search(plan);
            var campaign = new Campaign(search, log, new SlowFirstSeed(), plan.budget());
            var tally = new SearchTally(search, log);
            campaign.showTo(tally::add);
            campaign.run();
            assertThat(search.summary().runCount()).isZero();
            return tally;
        }
    }

    @Test
    void failuresCountWhileAnEarlierSeedStillRunsAndAfterAResumption() throws IOException {
        var failing = Map.of("expect.never", "[recovery-completed]");

        assertThat(search(failing).describe(0)).isEqualTo("3 failures, 1 signature");
        assertThat(search(failing).describe(0)).isEqualTo("3 failures, 1 signature");
    }

    @Test
    void inconclusiveRunsAreNamed() throws IOException {
        var untested = Map.of("expect.never", "[]", "expect.sometimes", "[split-brain]");

        assertThat(search(untested).describe(0))
                .isEqualTo("0 failures, 3 inconclusive, 1 signature");
    }

    @Test
    void cleanRunsLeaveOnlyTheFailuresThatAwaitTheirConfirmation() throws IOException {
        var tally = search(Map.of("expect.never", "[]"));

        assertThat(tally.describe(0)).isEqualTo("0 failures, 0 signatures");
        assertThat(tally.describe(2)).isEqualTo("0 failures and 2 unconfirmed, 0 signatures");
    }
}

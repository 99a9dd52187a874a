package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Replications;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Workers;
import io.faultline.model.fault.Pause;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.RequestObserved.RequestAnswered;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.observation.RequestObserved.RequestRepeated;
import io.faultline.model.workload.ClientSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// The retry storm of Bronson et al., _Metastable Failures in Distributed Systems_, HotOS 2021: a
/// database does 300 requests a second, and clients ask once more after a second without an answer.
/// For ten seconds it does none; then requests of clients that are gone keep it busy, and those of
/// the others wait so long that they are gone, too. That lasts for ever if there are more requests
/// than 300 / (1 + retries), 150 in a second.
///
/// If there are fewer, λ, the storm is over when the backlog is, but for what is done in one
/// time-out τ. After an outage T the backlog is λ Σ (T - j τ), for j from 0 to the retries R, so
/// that takes (backlog - μ τ) / (μ - (1 + R) λ), as if requests were a fluid.
@Tag("precision")
class RetryStormTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int CAPACITY_PER_SECOND = 300;
    private static final int OUTAGE_START = 5;
    private static final int OUTAGE_SECONDS = 10;
    private static final int OUTAGE_END = OUTAGE_START + OUTAGE_SECONDS;

    /// What clients ask for and get, second by second.
    ///
    /// @param attemptsBySecond how often they ask, repetitions included
    /// @param requestsBySecond how many requests there are
    /// @param timelyResponsesBySecond how many of them are answered in time
    private record Storm(
            double[] attemptsBySecond,
            double[] requestsBySecond,
            double[] timelyResponsesBySecond) {

        static Storm of(
                int perSecond, int retries, int seconds, Optional<Integer> queue, long seed) {
            var clients =
                    new ClientSettings(
                            Duration.ofSeconds(1),
                            retries,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty());
            var workload =
                    RecordCopier.in(
                            Settings.workload(
                                    perSecond, Settings.millis(1000.0 / CAPACITY_PER_SECOND)),
                            "clients",
                            Optional.of(clients),
                            "workers",
                            Optional.of(new Workers(1, queue, false, Optional.empty())));
            var model = RecordCopier.in(Settings.of(1).with(workload), "observeMessages", false);
            var run =
                    new TestRun(model, seed)
                            .during(
                                    OUTAGE_START * 1000,
                                    OUTAGE_END * 1000,
                                    new Pause(Selector.of(new NodeId("n0"))))
                            .until(seconds * 1000L);
            var storm = new Storm(new double[seconds], new double[seconds], new double[seconds]);
            run.trace()
                    .forEach(entry -> {
                        long now = entry.time().nanos();
                        switch (entry.what()) {
                            case RequestRepeated _ ->
                                    storm.incrementBucketAt(storm.attemptsBySecond, now);
                            case RequestAnswered answer -> {
                                storm.incrementBucketAt(storm.timelyResponsesBySecond, now);
                                storm.onArrival(now - answer.latency().toNanos());
                            }
                            case RequestFailed failure ->
                                    storm.onArrival(now - failure.after().toNanos());
                            default -> {}
                        }
                    });
            return storm;
        }

        private void onArrival(long since) {
            incrementBucketAt(requestsBySecond, since);
            incrementBucketAt(attemptsBySecond, since);
        }

        private void incrementBucketAt(double[] counts, long nanos) {
            counts[(int) Math.min(counts.length - 1, nanos / 1_000_000_000)]++;
        }

        private static double mean(double[] counts, int from, int to) {
            return Arrays.stream(counts, from, to).average().orElseThrow();
        }

        /// How long after the outage the first ten seconds begin in which nine of ten requests are
        /// answered in time; as long as the run if none do.
        double recoverySeconds() {
            for (int from = OUTAGE_END; from + 10 < timelyResponsesBySecond.length; from++) {
                if (mean(timelyResponsesBySecond, from, from + 10)
                        >= 0.9 * mean(requestsBySecond, from, from + 10)) {
                    return from - OUTAGE_END;
                }
            }
            return timelyResponsesBySecond.length;
        }
    }

    private static double backlogDrainSeconds(int perSecond, int retries) {
        double backlog = 0;
        for (int i = 0; i <= retries; i++) {
            backlog += perSecond * (OUTAGE_SECONDS - i);
        }
        return (backlog - CAPACITY_PER_SECOND) / (CAPACITY_PER_SECOND - (1 + retries) * perSecond);
    }

    @Test
    void theClosedFormGivesThePublishedBacklogDrainTimes() {
        assertThat(backlogDrainSeconds(140, 1)).isCloseTo(118, within(0.01));
        assertThat(backlogDrainSeconds(280, 0)).isCloseTo(125, within(0.01));
        assertThat(backlogDrainSeconds(100, 1)).isCloseTo(16, within(0.01));
    }

    @Test
    void aStormOutlivesTheOutageForEver() {
        int seconds = IS_HIGH_PRECISION ? 1500 : 120;
        int from = IS_HIGH_PRECISION ? 300 : 60;
        var storm = Storm.of(280, 1, seconds, Optional.empty(), 1);
        assertThat(Storm.mean(storm.timelyResponsesBySecond, from, seconds - 5)).isZero();
        assertThat(Storm.mean(storm.attemptsBySecond, from, seconds - 5)).isBetween(532.0, 588.0);
        assertThat(storm.recoverySeconds()).isEqualTo(seconds);
    }

    /// Negative control: the same clients, and a queue in which none of them loses patience.
    @Test
    void aShortServerQueuePreventsARetryStorm() {
        assertThat(Storm.of(280, 1, 60, Optional.of(100), 1).recoverySeconds()).isLessThan(10);
    }

    @ParameterizedTest
    @CsvSource({"140, 1", "280, 0", "100, 1"})
    @Tag("extended")
    void underLowerLoadTheServerRecoversOnceTheBacklogIsDrained(int perSecond, int retries) {
        double expected = backlogDrainSeconds(perSecond, retries);
        int runs = IS_HIGH_PRECISION ? 40 : 2;
        double mean =
                Replications.of(
                                runs,
                                perSecond,
                                seed ->
                                        Storm.of(perSecond, retries, 250, Optional.empty(), seed)
                                                .recoverySeconds())
                        .mean();
        assertThat(mean).isCloseTo(expected, within((IS_HIGH_PRECISION ? 0.1 : 0.2) * expected));
    }
}

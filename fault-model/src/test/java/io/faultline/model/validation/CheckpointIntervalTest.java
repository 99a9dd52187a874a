package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.checkpoint.CheckpointInterval;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.CheckpointObserved.CheckpointWritten;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/// How much longer work takes because of crashes and checkpoints, against the closed form of Daly
/// (2006): `M e^(R/M) (e^((τ + δ)/M) − 1) / τ`, for a checkpoint that takes δ after each τ of work,
/// a restart that takes R, and crashes that are M apart on average. All of these are in seconds.
@Tag("precision")
class CheckpointIntervalTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int REPLICATIONS = 30;

    /// δ, R and M.
    record Costs(double checkpointTime, double restartTime, double meanTimeToFailure) {

        double slowdown(double interval) {
            return meanTimeToFailure
                    * Math.exp(restartTime / meanTimeToFailure)
                    * Math.expm1((interval + checkpointTime) / meanTimeToFailure)
                    / interval;
        }

        /// The same in a simulated run in which a node crashes so many times.
        double simulatedSlowdown(double interval, int crashes, long seed) {
            var checkpoints =
                    Settings.restoring(
                            "interval",
                            Optional.of(seconds(interval)),
                            "blocking",
                            true,
                            "duration",
                            seconds(checkpointTime),
                            "restart",
                            seconds(restartTime));
            var settings = Settings.of(1).recovery("strategy", checkpoints).withoutMessages();
            var run = new TestRun(settings, seed);
            var chance = new RandomStreams(seed).stream("crashes");
            double at = checkpointTime;
            for (int i = 0; i < crashes; i++) {
                at -= meanTimeToFailure * Math.log(1 - chance.nextUniform());
                long millis = (long) (at * 1000);
                run.during(millis, millis + 1, new Crash(TestRun.partitions(0), Selector.NOBODY));
            }
            run.until((long) (at * 1000));
            long segments = run.count(CheckpointWritten.class) - 1;
            return (at - checkpointTime) / (segments * interval);
        }
    }

    private static Duration seconds(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1000));
    }

    private static Duration minutes(double minutes) {
        return seconds(60 * minutes);
    }

    /// The optima are those in the captions of Daly's figures 3 to 5: 117, 57 and 9.1 minutes.
    @ParameterizedTest
    @CsvSource({"1440, 120, 116.690", "360, 60, 56.713", "15, 12.247, 9.1409"})
    void theFormulasGiveThePublishedIntervals(double failures, double young, double daly) {
        var write = minutes(5);
        assertThat(CheckpointInterval.youngInterval(write, minutes(failures)).toMillis() / 60e3)
                .isCloseTo(young, within(1e-3));
        assertThat(CheckpointInterval.dalyInterval(write, minutes(failures)).toMillis() / 60e3)
                .isCloseTo(daly, within(1e-3));
    }

    /// Negative control: a restart that takes a quarter of the time between failures longer.
    @ParameterizedTest
    @CsvSource({"20, 1, 2, 50, 1.358158", "10, 2, 5, 30, 1.743067"})
    @Tag("extended")
    void workTakesAsLongAsTheClosedFormSays(
            double interval, double write, double restart, double failures, double slowdown) {
        var costs = new Costs(write, restart, failures);
        assertThat(costs.slowdown(interval)).isCloseTo(slowdown, within(1e-6));
        var seen =
                Replications.of(
                        REPLICATIONS,
                        17,
                        seed ->
                                costs.simulatedSlowdown(
                                        interval, IS_HIGH_PRECISION ? 6000 : 600, seed));
        assertThat(seen.judge(slowdown, IS_HIGH_PRECISION ? 0.005 : 0.02))
                .as("%s for %s", seen, slowdown)
                .isEqualTo(Verdict.AGREES);
        var longer = new Costs(write, restart + failures / 4, failures);
        assertThat(seen.judge(longer.slowdown(interval), 1)).isEqualTo(Verdict.DISAGREES);
    }

    /// Of these intervals, Daly's is the best; and it is not if writing takes four times as long.
    @Tag("slow")
    @Test
    void aSweepFindsDalysOptimalCheckpointInterval() {
        assertThat(bestInterval(new Costs(5, 10, 360))).isEqualTo(57);
        assertThat(bestInterval(new Costs(20, 10, 360))).isEqualTo(114);
    }

    private static int bestInterval(Costs costs) {
        return IntStream.of(14, 28, 57, 114, 228)
                .boxed()
                .min(
                        Comparator.comparingDouble(interval ->
                                Replications.of(
                                                4,
                                                3,
                                                seed ->
                                                        costs.simulatedSlowdown(
                                                                interval, 1000, seed))
                                        .mean()))
                .orElseThrow();
    }
}

package io.faultline.model.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.junit.Replications;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.function.LongToDoubleFunction;

/// How long members are without a leader, against what was measured with the implementation of Raft
/// by its authors (Ongaro and Ousterhout, *In search of an understandable consensus algorithm*,
/// USENIX ATC 2014, figure 16; Ongaro, *Consensus: bridging theory and practice*, 2014, chapter 9).
///
/// Five servers, of which the leader crashes at any time between two heartbeats and two cannot win.
/// The broadcast time, a round trip and a write to disk, was roughly 15 ms: here one way takes 1.25
/// to 3.75 ms and a write 5 ms. Published are a median of 287 ms for time-outs of 150 to 155 ms, a
/// longest downtime of 513 ms for 150 to 200 ms, a mean of 35 ms and a longest of 152 ms for 12 to
/// 24 ms, and more than 10 s each time if all wait for 150 ms. The other lines were only drawn; for
/// these, bounds lie around what an independent simulation gave.
@Tag("precision")
class ElectionTimeTest {

    private static final boolean IS_HIGH_PRECISION = Boolean.getBoolean("validation");
    private static final int TRIALS = IS_HIGH_PRECISION ? 6000 : 100;

    private static Voters votersWithTimeoutRange(double latency, double from, double to) {
        return new Voters(
                Voters.uniformBetween(latency / 2, latency * 3 / 2),
                Voters.uniformBetween(from, to),
                5,
                2);
    }

    private static double[] sortedResults(int trials, LongToDoubleFunction trial) {
        return Replications.run(trials, 16, trial::applyAsDouble).stream()
                .mapToDouble(Double::doubleValue)
                .sorted()
                .toArray();
    }

    private static double mean(double[] values) {
        return new Replications(values).mean();
    }

    private static double quantile(double[] sorted, double share) {
        return sorted[(int) (share * (sorted.length - 1))];
    }

    /// The wider bounds are for few trials.
    @ParameterizedTest
    @CsvSource({
        "150, 155, 255, 325, 200, 400",
        "150, 175, 130, 160, 115, 185",
        "150, 200, 130, 165, 115, 180",
        "150, 300, 160, 190, 145, 205",
        " 12,  24,  25,  33,  21,  37",
        " 25,  50,  37,  47,  32,  52",
        " 50, 100,  62,  74,  55,  82",
        "100, 200, 112, 130, 100, 142",
    })
    void theMedianDowntimeIsAsPublished(
            double from, double to, double least, double most, double low, double high) {
        double median =
                quantile(
                        sortedResults(
                                TRIALS,
                                votersWithTimeoutRange(2.5, from, to)::measureDowntimeMillis),
                        0.5);
        assertThat(median)
                .isBetween(IS_HIGH_PRECISION ? least : low, IS_HIGH_PRECISION ? most : high);
    }

    @Test
    void withShortTimeoutsMeanAndMaximumDowntimeAreAsPublished() {
        var downtimes =
                sortedResults(
                        IS_HIGH_PRECISION ? 1000 : 200,
                        votersWithTimeoutRange(2.5, 12, 24)::measureDowntimeMillis);
        assertThat(mean(downtimes))
                .isBetween(IS_HIGH_PRECISION ? 31.0 : 28.0, IS_HIGH_PRECISION ? 40.0 : 43.0);
        assertThat(downtimes[downtimes.length - 1]).isLessThan(220);
    }

    @Test
    void noLeaderIsElectedWithoutRandomisedTimeouts() {
        var voters = votersWithTimeoutRange(2.5, 150, 150);
        assertThat(
                        Replications.run(
                                IS_HIGH_PRECISION ? 100 : 10,
                                1,
                                seed -> voters.isWithoutLeader(10_000, seed)))
                .containsOnly(true);
    }

    /// Negative control: one way takes 7.5 ms, as if the 15 ms were a round trip.
    @Test
    void triplingTheLatencyRaisesDowntimeAboveThePublishedRange() {
        assertThat(
                        quantile(
                                sortedResults(
                                        60,
                                        votersWithTimeoutRange(7.5, 150, 155)
                                                ::measureDowntimeMillis),
                                0.5))
                .isGreaterThan(400);
        assertThat(
                        mean(
                                sortedResults(
                                        30,
                                        votersWithTimeoutRange(7.5, 12, 24)
                                                ::measureDowntimeMillis)))
                .isGreaterThan(60);
    }

    /// Over distances of 30 to 40 ms with time-outs of 300 to 600 ms, an election takes about 475
    /// ms, and 99.9 % of them are over within 1.5 s. With all time-outs 10 % longer it does not.
    @Test
    void acrossAContinentElectionsTakeAsLongAsPublished() {
        var voters =
                new Voters(Voters.uniformBetween(30, 40), Voters.uniformBetween(300, 600), 0, 0);
        var longer =
                new Voters(Voters.uniformBetween(30, 40), Voters.uniformBetween(345, 690), 0, 0);
        var times = sortedResults(IS_HIGH_PRECISION ? 10_000 : 400, voters::millisUntilElected);
        assertThat(mean(times)).isBetween(450.0, 490.0);
        assertThat(mean(sortedResults(300, longer::millisUntilElected))).isGreaterThan(490);
        if (IS_HIGH_PRECISION) {
            assertThat(quantile(times, 0.999)).isBetween(1200.0, 1600.0);
        }
    }
}

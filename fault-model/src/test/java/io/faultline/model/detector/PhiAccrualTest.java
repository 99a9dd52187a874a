package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.random.Exponential;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.model.detector.watch.Coordinator;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Optional;

/// After which silence a suspicion is reached.
class PhiAccrualTest {

    private static final long MS = 1_000_000;
    private static final Duration FOREVER = Duration.ofDays(36_500);

    private static PhiAccrual detector(
            double threshold, IntervalModel model, int window, int pause, Duration longest) {
        return new PhiAccrual(
                threshold,
                model,
                window,
                Duration.ofMillis(100),
                Duration.ofMillis(pause),
                Optional.ofNullable(longest),
                new HeartbeatSettings(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(2),
                        Duration.ZERO,
                        new Coordinator()));
    }

    private static Tolerance afterRegularHeartbeats(PhiAccrual detector) {
        var tolerance = detector.tolerance();
        tolerance.begin(0);
        for (int i = 1; i <= 2000; i++) {
            tolerance.heard(i * 1000 * MS);
        }
        return tolerance;
    }

    /// How many deviations silence is longer than the mean, from tables of the normal distribution;
    /// that of the approximation from the code of Akka, which uses it.
    @ParameterizedTest
    @CsvSource({
        " 1, 1.28155, 1.28222",
        " 2, 2.32635, 2.32275",
        " 3, 3.09023, 3.05894",
        " 5, 4.26489, 4.11919",
        " 8, 5.61200, 5.22599",
        "12, 7.03448, 6.29212",
    })
    void theTimeoutForAPhiThresholdIsAQuantileOfTheIntervalDistribution(
            double phi, double normal, double logistic) {
        assertThat(IntervalModel.NORMAL.timeoutFunction(phi).timeoutNanos(0, 1))
                .isCloseTo(normal, within(1e-5));
        assertThat(IntervalModel.LOGISTIC.timeoutFunction(phi).timeoutNanos(0, 1))
                .isCloseTo(logistic, within(1e-5));
    }

    /// With the defaults of Akka Cluster: threshold 8, deviation 100 ms, pause 3 s.
    @ParameterizedTest
    @CsvSource({"LOGISTIC, 4522.6", "NORMAL, 4561.2"})
    void aCrashAfterRegularHeartbeatsIsSuspectedAsInAkka(IntervalModel model, double millis) {
        var tolerance = afterRegularHeartbeats(detector(8, model, 1000, 3000, null));
        assertThat(tolerance.suspicion() / (double) MS).isCloseTo(millis, within(0.1));
        assertThat(tolerance.failure()).isEqualTo(tolerance.suspicion() + 2000 * MS);
    }

    /// As in Cassandra.
    @Test
    void withTheExponentialModelTheTimeoutIsAMultipleOfTheMeanInterval() {
        var tolerance =
                afterRegularHeartbeats(detector(8, IntervalModel.EXPONENTIAL, 1000, 0, null));
        assertThat(tolerance.suspicion() / 1e9).isCloseTo(18.4207, within(1e-4));
    }

    /// If intervals are exponential, a mistake has the probability (1 + Φ ln 10 / w)^-w, since the
    /// mean is one of w intervals only. Negative control: a window of another length is noticed.
    @ParameterizedTest
    @CsvSource({"100, 0.011084", "10, 0.022647"})
    void theFalseSuspicionRateMatchesTheThreshold(int window, double expected) {
        int heartbeats = 1_000_000;
        double z = 2.576 * Math.sqrt(expected / heartbeats);
        assertThat(falseSuspicionRate(window, heartbeats)).isCloseTo(expected, within(z));
        assertThat(Math.abs(falseSuspicionRate(window / 2, heartbeats) - expected))
                .isGreaterThan(z);
    }

    private static double falseSuspicionRate(int window, int heartbeats) {
        var tolerance = detector(2, IntervalModel.EXPONENTIAL, window, 0, FOREVER).tolerance();
        var random = new RandomStreams(11).stream("intervals");
        var law = new Exponential(1e9);
        tolerance.begin(0);
        long now = 0;
        int mistakes = 0;
        for (int i = 0; i < heartbeats + window; i++) {
            long interval = law.sampleNanos(random);
            if (i >= window && tolerance.judge(interval) != Finding.ALIVE) {
                mistakes++;
            }
            now += interval;
            tolerance.heard(now);
        }
        return (double) mistakes / heartbeats;
    }

    @Test
    void theDetectorDoesNotLearnFromAnIntervalThatCausedSuspicion() {
        var tolerance = afterRegularHeartbeats(detector(8, IntervalModel.NORMAL, 10, 0, null));
        long before = tolerance.suspicion();
        tolerance.heard(2_000_000 * MS + 60_000 * MS);
        assertThat(tolerance.suspicion()).isEqualTo(before);
        tolerance.heard(2_000_000 * MS + 61_500 * MS);
        assertThat(tolerance.suspicion()).isGreaterThan(before);
    }

    @Test
    void anUnreachableThresholdIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> detector(301, IntervalModel.NORMAL, 10, 0, null))
                .withMessage("threshold must be greater than 0 and at most 300; got 301.0");
    }
}

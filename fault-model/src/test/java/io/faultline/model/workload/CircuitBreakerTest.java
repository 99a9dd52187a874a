package io.faultline.model.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import io.faultline.model.observation.RequestObserved.BreakerState;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.SplittableRandom;

class CircuitBreakerTest {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final CircuitBreaker breaker =
            new CircuitBreaker(new BreakerSettings(5, Duration.ofSeconds(60), 3));

    /// A request that takes no time.
    private boolean tryRequest(long second, boolean succeeds) {
        var period = breaker.tryAdmit(second * NANOS_PER_SECOND);
        period.ifPresent(it -> breaker.recordOutcome(it, succeeds, second * NANOS_PER_SECOND));
        return period.isPresent();
    }

    private void tripBreaker() {
        for (int second = 1; second <= 5; second++) {
            assertThat(tryRequest(second, false)).isTrue();
        }
        assertThat(breaker.state()).isEqualTo(BreakerState.OPEN);
    }

    @Test
    void theBreakerOpensAfterFiveConsecutiveFailuresAndHalfOpensAMinuteLater() {
        tripBreaker();
        assertThat(tryRequest(64, true)).isFalse();
        assertThat(tryRequest(65, true)).isTrue();
        assertThat(breaker.state()).isEqualTo(BreakerState.HALF_OPEN);
        tryRequest(66, true);
        tryRequest(67, true);
        assertThat(breaker.state()).isEqualTo(BreakerState.CLOSED);
    }

    @Test
    void aSuccessResetsTheFailureCount() {
        for (int second = 1; second <= 9; second++) {
            tryRequest(second, second == 5);
        }
        assertThat(breaker.state()).isEqualTo(BreakerState.CLOSED);
    }

    @Test
    void aFailedTrialRequestReopensTheBreakerForAnotherMinute() {
        tripBreaker();
        tryRequest(65, true);
        tryRequest(66, false);
        assertThat(tryRequest(125, true)).isFalse();
        assertThat(tryRequest(126, true)).isTrue();
    }

    @Test
    void aHalfOpenBreakerAdmitsAtMostThreeTrialRequests() {
        tripBreaker();
        var period = breaker.tryAdmit(65 * NANOS_PER_SECOND).orElseThrow();
        assertThat(breaker.tryAdmit(65 * NANOS_PER_SECOND)).isPresent();
        assertThat(breaker.tryAdmit(65 * NANOS_PER_SECOND)).isPresent();
        assertThat(breaker.tryAdmit(65 * NANOS_PER_SECOND)).isEmpty();
        breaker.recordOutcome(period, true, 66 * NANOS_PER_SECOND);
        assertThat(breaker.tryAdmit(66 * NANOS_PER_SECOND)).isEmpty();
    }

    @Test
    void aHalfOpenBreakerIgnoresFailuresOfRequestsFromBeforeItOpened() {
        var old = breaker.tryAdmit(0).orElseThrow();
        tripBreaker();
        tryRequest(65, true);
        breaker.recordOutcome(old, false, 66 * NANOS_PER_SECOND);
        assertThat(breaker.state()).isEqualTo(BreakerState.HALF_OPEN);
    }

    @Test
    void settingsOfZeroAreRejected() {
        var minute = Duration.ofSeconds(60);
        assertThatIllegalArgumentException().isThrownBy(() -> new BreakerSettings(0, minute, 3));
        assertThatIllegalArgumentException().isThrownBy(() -> new BreakerSettings(5, minute, 0));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BreakerSettings(5, Duration.ZERO, 3));
    }

    /// Requests that fail with probability p come at random, r in a second, and take no time. It
    /// takes C = (p^-k - 1) / (1 - p) of them until k fail in a row. A trial period succeeds with
    /// probability s = (1 - p)^h and takes E = (1 - s) / p requests, so the breaker is open for a
    /// share of (T / s) / (C / r + (T + E / r) / s) of the time. The wait for the first trial is no
    /// part of it.
    @ParameterizedTest
    @CsvSource({"0.5, 62, 0.984413", "0.3, 586.461, 0.746876"})
    @Tag("extended")
    void requestsUntilOpeningAndTheOpenFractionMatchTheClosedForm(
            double failing, double requests, double share) {
        var measured = Cycles.of(failing, 5, 20_000);
        assertThat(measured.requestsUntilOpen()).isCloseTo(requests, within(0.03 * requests));
        assertThat(measured.fractionOpen()).isCloseTo(share, within(0.01));
        // Negative control: a breaker with a failure less is off.
        var other = Cycles.of(failing, 4, 20_000);
        assertThat(other.requestsUntilOpen()).isLessThan(0.7 * requests);
        assertThat(other.fractionOpen()).isGreaterThan(share + 0.005);
    }

    private record Cycles(double requestsUntilOpen, double fractionOpen) {

        /// Follows a breaker until it has opened and closed so often.
        static Cycles of(double failing, int failures, int cycles) {
            var breaker =
                    new CircuitBreaker(new BreakerSettings(failures, Duration.ofSeconds(60), 3));
            var random = new SplittableRandom(1);
            double now = 0;
            double waits = 0;
            long openings = 0;
            long closed = 0;
            double openedAt = 0;
            for (int cycle = 0; cycle < cycles; ) {
                now += -Math.log(1 - random.nextDouble()) / 10;
                var before = breaker.state();
                var period = breaker.tryAdmit(Math.round(now * NANOS_PER_SECOND));
                if (period.isEmpty()) {
                    // Nothing happens until the time is over.
                    now = openedAt + 60;
                    continue;
                }
                if (before == BreakerState.OPEN) {
                    waits += now - openedAt - 60;
                }
                closed += before == BreakerState.CLOSED ? 1 : 0;
                var during = breaker.state();
                boolean succeeds = random.nextDouble() >= failing;
                breaker.recordOutcome(
                        period.getAsLong(), succeeds, Math.round(now * NANOS_PER_SECOND));
                if (breaker.state() == BreakerState.OPEN) {
                    openedAt = now;
                    openings++;
                } else if (during == BreakerState.HALF_OPEN
                        && breaker.state() == BreakerState.CLOSED) {
                    cycle++;
                }
            }
            assertThat(waits).isPositive();
            return new Cycles((double) closed / cycles, 60.0 * openings / now);
        }
    }
}

package io.faultline.model.detector;

import static io.faultline.model.detector.Finding.ALIVE;
import static io.faultline.model.detector.Finding.CONFIRM;
import static io.faultline.model.detector.Finding.SUSPECT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.RandomStreams;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

/// What silence says, and when it is looked at.
class HeartbeatTimeoutTest {

    private static final long MS = 1_000_000;

    private static final HeartbeatTimeout DEFAULTS = timeout(500, 2000, 5000, 100);

    private static HeartbeatTimeout timeout(int heartbeat, int suspect, int failure, int check) {
        return new HeartbeatTimeout(
                Duration.ofMillis(heartbeat),
                Duration.ofMillis(suspect),
                Duration.ofMillis(failure),
                Duration.ofMillis(check));
    }

    @Test
    void silenceOfExactlyTheLimitIsNotBeyondIt() {
        var limits = DEFAULTS.tolerance();
        assertThat(limits.judge(0)).isEqualTo(ALIVE);
        assertThat(limits.judge(2000 * MS)).isEqualTo(ALIVE);
        assertThat(limits.judge(2000 * MS + 1)).isEqualTo(SUSPECT);
        assertThat(limits.judge(5000 * MS)).isEqualTo(SUSPECT);
        assertThat(limits.judge(5000 * MS + 1)).isEqualTo(CONFIRM);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 100", "99, 100", "100, 100", "101, 200"})
    void theLookFromAnInstantMayBeThatInstant(long instant, long look) {
        assertThat(new CheckSchedule(100 * MS).firstCheckAtOrAfter(instant * MS))
                .isEqualTo(look * MS);
    }

    @Test
    void withoutAPeriodItLooksAtEveryInstant() {
        assertThat(new CheckSchedule(0).firstCheckAtOrAfter(123_456_789)).isEqualTo(123_456_789);
    }

    /// The monitor looks only when the limit is reached, so nothing may change in between.
    @Test
    void noEarlierLookWouldSayOtherwise() {
        var random = new RandomStreams(7).stream("instants");
        for (int i = 0; i < 1000; i++) {
            int check = 1 + random.nextInt(700);
            var limits = timeout(1, 2 + random.nextInt(900), 1000, check).tolerance();
            var looks = new CheckSchedule(check * MS);
            long heard = random.nextInt(1_000_000_000);
            long suspect = looks.firstCheckAtOrAfter(heard + limits.suspicion());
            long failure = looks.firstCheckAtOrAfter(heard + limits.failure());
            assertThat(limits.judge(suspect - heard)).isNotEqualTo(ALIVE);
            assertThat(limits.judge(suspect - check * MS - heard)).isEqualTo(ALIVE);
            assertThat(limits.judge(failure - heard)).isEqualTo(CONFIRM);
            assertThat(limits.judge(failure - check * MS - heard)).isNotEqualTo(CONFIRM);
        }
    }

    @Test
    void oneLimitMayBeEnough() {
        var limits = timeout(500, 2000, 2000, 100).tolerance();
        assertThat(limits.judge(2000 * MS)).isEqualTo(ALIVE);
        assertThat(limits.judge(2000 * MS + 1)).isEqualTo(CONFIRM);
    }

    @Test
    void limitsOutOfOrderAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> timeout(500, 500, 5000, 100))
                .withMessage(
                        "heartbeat < suspect <= failure must hold; got 0.500s, 0.500s and 5.000s");
        assertThatIllegalArgumentException().isThrownBy(() -> timeout(500, 2000, 1999, 100));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> timeout(500, 2000, 5000, 0))
                .withMessage("check must be longer than 0; got 0.000s");
    }
}

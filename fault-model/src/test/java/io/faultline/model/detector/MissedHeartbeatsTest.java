package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.detector.watch.Coordinator;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;

/// When so many heartbeats are missing that it is suspicious.
class MissedHeartbeatsTest {

    private static final long MS = 1_000_000;

    private static MissedHeartbeats detector(int misses, Integer window) {
        return new MissedHeartbeats(
                misses,
                Optional.ofNullable(window),
                new HeartbeatSettings(
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(5),
                        Duration.ZERO,
                        new Coordinator()));
    }

    /// @return when the partition is suspected if nothing more is heard, in milliseconds
    private static long suspectedAtMillis(MissedHeartbeats detector, long... heard) {
        var tolerance = detector.tolerance();
        tolerance.begin(0);
        long last = 0;
        for (long at : heard) {
            tolerance.heard(at * MS);
            last = at;
        }
        return last + tolerance.suspicion() / MS;
    }

    @Test
    void aHeartbeatCountsAsMissedAsSoonAsItIsDue() {
        assertThat(suspectedAtMillis(detector(3, null))).isEqualTo(3000);
        assertThat(suspectedAtMillis(detector(3, null), 1010)).isEqualTo(4010);
        assertThat(suspectedAtMillis(detector(3, null), 1990)).isEqualTo(4990);
        assertThat(suspectedAtMillis(detector(3, null), 1010, 2010, 3010)).isEqualTo(6010);
    }

    /// They come up to 10 ms apart from whole seconds, then on time, until that is forgotten.
    @Test
    void recentJitterExtendsTheHeartbeatDeadline() {
        assertThat(suspectedAtMillis(detector(3, null), 1010, 2020, 3015)).isEqualTo(6055);
        assertThat(suspectedAtMillis(detector(3, null), 1010, 2410, 3010)).isEqualTo(7010);
        var after =
                LongStream.concat(LongStream.of(1010, 2020), arrivalMillisForSeconds(3, 63))
                        .toArray();
        assertThat(suspectedAtMillis(detector(3, null), after)).isEqualTo(66_010);
    }

    private static LongStream arrivalMillisForSeconds(int from, int to) {
        return LongStream.rangeClosed(from, to).map(second -> second * 1000 + 10);
    }

    /// A heartbeat that is decisive alone has time until it is known how even they are.
    @Test
    void theFirstHeartbeatsGetAGracePeriodUntilTheJitterIsKnown() {
        assertThat(suspectedAtMillis(detector(1, null))).isEqualTo(2000);
        assertThat(suspectedAtMillis(detector(1, null), 1010)).isEqualTo(3010);
        assertThat(suspectedAtMillis(detector(1, null), 1010, 2010)).isEqualTo(3010);
        assertThat(suspectedAtMillis(detector(1, null), 1010, 2011)).isEqualTo(4011);
        var more =
                LongStream.concat(LongStream.of(1010, 2011), arrivalMillisForSeconds(3, 35))
                        .toArray();
        assertThat(suspectedAtMillis(detector(1, null), more)).isEqualTo(36_014);
    }

    @Test
    void oneHeartbeatResetsTheCountOfConsecutiveMisses() {
        assertThat(suspectedAtMillis(detector(3, null), 1010, 3010)).isEqualTo(6010);
    }

    /// Of the periods 1 to 5, those of 2 and 4 were silent; one more is too many.
    @Test
    void nonConsecutiveMissesAddUpWithinTheWindow() {
        assertThat(suspectedAtMillis(detector(3, 5), 10, 1010, 3010, 5010)).isEqualTo(6010);
        assertThat(suspectedAtMillis(detector(3, 5), 10, 1010, 2010, 3010, 4010, 5010))
                .isEqualTo(8010);
    }

    @Test
    void aSuspicionPersistsWhileTheWindowHoldsTooManyMisses() {
        var tolerance = detector(3, 5).tolerance();
        tolerance.begin(0);
        tolerance.heard(10 * MS);
        tolerance.heard(4010 * MS);
        assertThat(tolerance.judge(0)).isEqualTo(Finding.SUSPECT);
        tolerance.heard(5010 * MS);
        assertThat(tolerance.judge(0)).isEqualTo(Finding.SUSPECT);
        tolerance.heard(6010 * MS);
        assertThat(tolerance.judge(0)).isEqualTo(Finding.ALIVE);
    }

    @Test
    void aWindowSmallerThanTheMissLimitIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> detector(3, 2))
                .withMessage("window must be at least 3; got 2");
    }
}

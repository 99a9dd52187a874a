package io.faultline.model.detector;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.detector.watch.Coordinator;

import org.junit.jupiter.api.Test;

import java.time.Duration;

/// When a heartbeat should have come, by the clock of its sender ([NfdS]), by those before it
/// ([NfdE]), and with a margin that is learnt ([Bertier]).
class NfdTest {

    private static final long MS = 1_000_000;
    private static final HeartbeatSettings HEARTBEAT_EVERY_SECOND =
            new HeartbeatSettings(
                    Duration.ofSeconds(1), Duration.ZERO, Duration.ZERO, new Coordinator());
    private static final NfdS NFD_S = new NfdS(Duration.ofMillis(300), HEARTBEAT_EVERY_SECOND);
    private static final NfdE NFD_E = new NfdE(Duration.ofMillis(300), 10, HEARTBEAT_EVERY_SECOND);
    private static final Bertier BERTIER =
            new Bertier(0.1, 4, 10, Duration.ofMillis(500), HEARTBEAT_EVERY_SECOND);

    /// Heartbeats of the periods from 1 on, each so many milliseconds late; none if negative.
    private static Tolerance afterHeartbeats(HeartbeatDetector detector, long clock, int... late) {
        var tolerance = detector.tolerance();
        tolerance.begin(0);
        for (int i = 1; i <= late.length; i++) {
            if (late[i - 1] >= 0) {
                tolerance.heard((i * 1000 + late[i - 1]) * MS, i, (i * 1000 + clock) * MS);
            }
        }
        return tolerance;
    }

    private static long suspicionTimeoutMillis(Tolerance tolerance) {
        return tolerance.suspicion() / MS;
    }

    /// The second is due at 2 s, and may come until 2.3 s; the first came at 1.2 s.
    @Test
    void aLateHeartbeatDoesNotPostponeTheNextDeadline() {
        assertThat(suspicionTimeoutMillis(afterHeartbeats(NFD_S, 0, 200))).isEqualTo(1100);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(NFD_S, 0, 10))).isEqualTo(1290);
    }

    @Test
    void aHeartbeatPastItsFreshnessPointDoesNotMarkItsSenderAlive() {
        assertThat(afterHeartbeats(NFD_S, 0, 1400).judge(0)).isEqualTo(Finding.CONFIRM);
        assertThat(afterHeartbeats(NFD_S, 0, 1299).judge(0)).isEqualTo(Finding.ALIVE);
    }

    @Test
    void clockSkewMisleadsNfdSButNotNfdE() {
        assertThat(afterHeartbeats(NFD_S, -1500, 10, 10).judge(0)).isEqualTo(Finding.CONFIRM);
        assertThat(afterHeartbeats(NFD_E, -1500, 10, 10).judge(0)).isEqualTo(Finding.ALIVE);
    }

    /// All were 100 ms late, so the sixth is expected at 6.1 s.
    @Test
    void nfdEEstimatesTheNextArrivalFromRecentDelays() {
        assertThat(suspicionTimeoutMillis(afterHeartbeats(NFD_E, 0, 100, 100, 100, 100, 100)))
                .isEqualTo(1300);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(NFD_E, 0, 100, -1, 100, -1, 100)))
                .isEqualTo(1300);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(NFD_E, 0, 0, 0, 0, 0, 500)))
                .isEqualTo(900);
    }

    @Test
    void anOutOfOrderHeartbeatDoesNotChangeTheEstimate() {
        var tolerance = afterHeartbeats(NFD_E, 0, 100, 100, 100);
        tolerance.heard(3500 * MS, 2, 2000 * MS);
        assertThat(suspicionTimeoutMillis(tolerance)).isEqualTo(900);
    }

    @Test
    void theMarginShrinksWhileHeartbeatsAreOnTimeAndGrowsWhenTheyAreNot() {
        var regular = new int[100];
        var irregular = new int[100];
        for (int i = 0; i < irregular.length; i++) {
            irregular[i] = i % 2 * 200;
        }
        assertThat(suspicionTimeoutMillis(afterHeartbeats(BERTIER, 0))).isEqualTo(2000);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(BERTIER, 0, regular))).isEqualTo(1000);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(BERTIER, 0, irregular)))
                .isBetween(1250L, 1350L);
    }

    /// After two lost heartbeats, each a second late, it bears the loss of one.
    @Test
    void falseSuspicionsLengthenTheBertierTimeout() {
        var regular = new int[20];
        var lossy = new int[20];
        lossy[3] = -1;
        lossy[9] = -1;
        assertThat(suspicionTimeoutMillis(afterHeartbeats(BERTIER, 0, regular))).isLessThan(2000);
        assertThat(suspicionTimeoutMillis(afterHeartbeats(BERTIER, 0, lossy)))
                .isBetween(2000L, 2300L);
    }
}

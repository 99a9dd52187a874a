package io.faultline.model.detector.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.RandomStreams;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Optional;

/// The arithmetic of SWIM and Lifeguard, with the numbers that memberlist (HashiCorp, v0.6) expects
/// of its own in `suspicion_test.go` and `util_test.go`.
class SuspicionTimeoutTest {

    private static final long MS = 1_000_000;

    @ParameterizedTest
    @CsvSource({
        "0, 3,  0, 2000, 30000, 30000",
        "1, 3,  2, 2000, 30000, 14000",
        "2, 3,  3, 2000, 30000,  4810",
        "3, 3,  4, 2000, 30000, -2000",
        "4, 3,  5, 2000, 30000, -3000",
        "5, 3, 10, 2000, 30000, -8000",
    })
    void theTimeoutShrinksWithEachConfirmation(
            int others, int needed, int elapsed, int least, int most, int left) {
        var time = new SuspicionTimeout(least * MS, most * MS, needed);
        assertThat(time.remainingNanos(others, elapsed * 1000 * MS)).isEqualTo(left * MS);
    }

    @ParameterizedTest
    @CsvSource({"5, 1000", "10, 1000", "50, 1698", "100, 2000", "500, 2698", "1000, 3000"})
    void theTimeoutGrowsWithTheNumberOfMembers(int members, int third) {
        var time = SuspicionTimeout.of(members, 3, 1, 1000 * MS);
        assertThat(time.remainingNanos(0, 0)).isEqualTo(3 * third * MS);
    }

    @Test
    void aGroupTooSmallForConfirmationsUsesTheMinimumTimeout() {
        assertThat(SuspicionTimeout.of(3, 4, 6, 1000 * MS).remainingNanos(0, 0))
                .isEqualTo(4000 * MS);
        assertThat(SuspicionTimeout.of(4, 4, 6, 1000 * MS).remainingNanos(0, 0))
                .isEqualTo(24_000 * MS);
    }

    @Test
    void onlyANewerMembershipUpdateIsAccepted() {
        var roster = new MemberStatusTable(3);
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.ALIVE, 0, 0))).isFalse();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.SUSPECTED, 0, 0)))
                .isTrue();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.SUSPECTED, 0, 2)))
                .isFalse();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.ALIVE, 0, 1))).isFalse();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.ALIVE, 1, 1))).isTrue();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.DEAD, 0, 0))).isFalse();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.DEAD, 1, 0))).isTrue();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.SUSPECTED, 5, 0)))
                .isFalse();
        assertThat(roster.applyUpdate(new MembershipUpdate(1, SwimStatus.ALIVE, 2, 1))).isTrue();
        assertThat(roster.status(1)).isEqualTo(SwimStatus.ALIVE);
        assertThat(roster.toUpdates(0))
                .containsExactly(new MembershipUpdate(1, SwimStatus.ALIVE, 2, 0));
    }

    @Test
    void theLeastTransmittedUpdateIsSentFirst() {
        var random = new RandomStreams(1).stream("rumours");
        var rumours = new DisseminationQueue((told, _, _) -> told < 2, 9, random);
        var one = new MembershipUpdate(1, SwimStatus.DEAD, 0, 0);
        var two = new MembershipUpdate(2, SwimStatus.DEAD, 0, 0);
        rumours.add(one);
        assertThat(rumours.selectUpdates(1, Optional.empty())).containsExactly(one);
        rumours.add(two);
        assertThat(rumours.selectUpdates(1, Optional.empty())).containsExactly(two);
        assertThat(rumours.selectUpdates(2, Optional.of(two))).containsExactly(two, one);
        assertThat(rumours.selectUpdates(2, Optional.empty())).containsExactly(two);
        assertThat(rumours.isEmpty()).isTrue();
    }

    @Test
    void poorLocalHealthScalesUpTimeouts() {
        var health = new LocalHealth(8);
        health.adjustScore(3);
        assertThat(health.scaleTimeout(1000)).isEqualTo(4000);
        health.adjustScore(100);
        assertThat(health.score()).isEqualTo(7);
        health.adjustScore(-100);
        assertThat(health.scaleTimeout(1000)).isEqualTo(1000);
    }
}

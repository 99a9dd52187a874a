package io.faultline.model.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A span of ten ticks is over at the tenth tick, wherever between two ticks it began.
class TickClockTest {

    private static final TickClock PERIOD_100 = new TickClock(30, 100);
    private static final TickClock TICKLESS_CLOCK = new TickClock(0, 1);

    @ParameterizedTest
    @CsvSource({"30,1000", "31,999", "129,901", "130,1000"})
    void aTimeoutExpiresOnATickBoundary(long now, long until) {
        assertThat(PERIOD_100.nanosUntilExpiry(1000, now)).isEqualTo(until);
        assertThat(PERIOD_100.hasElapsed(1000, now, now + until)).isTrue();
        assertThat(PERIOD_100.hasElapsed(1000, now, now + until - 1)).isFalse();
    }

    @Test
    void withoutTicksATimeoutExpiresAtTheExactTime() {
        assertThat(TICKLESS_CLOCK.nanosUntilExpiry(1000, 31)).isEqualTo(1000);
        assertThat(TICKLESS_CLOCK.hasElapsed(1000, 31, 1030)).isFalse();
        assertThat(TICKLESS_CLOCK.hasElapsed(1000, 31, 1031)).isTrue();
    }
}

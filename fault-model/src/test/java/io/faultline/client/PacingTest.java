package io.faultline.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

/// How a load profile changes a pause.
class PacingTest {

    @ParameterizedTest
    @CsvSource({
        "0, 100, 100", // before the profile
        "950, 100, 2060", // into an idle period, and on in the burst
        "2000, 0, 1000",
        "3000, 100, 20",
        "3490, 100, 60", // out of the burst
        "4000, 100, 100"
    })
    void aPauseIsScaledByTheRatesOfTheLoadProfile(long now, long pause, long expected) {
        assertThat(Pacing.scalePause(Duration.ofMillis(pause), "1000 0.0 3000 5.0 3500", now))
                .isEqualTo(Duration.ofMillis(expected));
    }
}

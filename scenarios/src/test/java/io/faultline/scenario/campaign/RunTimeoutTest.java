package io.faultline.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Optional;

class RunTimeoutTest {

    @ParameterizedTest
    @CsvSource({"200, 200", "3000, 2000", "10, 2000", "-500, 2000"})
    void blockedTimeCountsTowardsTheTimeoutButWaitingForAProcessorDoesNot(
            int usedMillis, int chargedMillis) {
        assertThat(
                        RunTimeout.chargedTime(
                                Duration.ofSeconds(2), Optional.of(Duration.ofMillis(usedMillis))))
                .hasMillis(chargedMillis);
    }
}

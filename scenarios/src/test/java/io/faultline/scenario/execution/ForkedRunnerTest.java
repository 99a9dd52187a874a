package io.faultline.scenario.execution;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.faultline.scenario.ScenarioException;

import org.junit.jupiter.api.Test;

class ForkedRunnerTest {

    @Test
    void otherOperatingSystemsAreRefusedWithARemedy() {
        assertThatExceptionOfType(ScenarioException.class)
                .isThrownBy(() -> ForkedRunner.options("Mac OS X"))
                .withMessageStartingWith(
                        "faultline: programs require Linux, but this is Mac OS X; use a Linux"
                                + " container: docker run ");
    }
}

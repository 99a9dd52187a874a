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
                        "faultline: programs run in virtual time on Linux, and not on Mac OS X; run"
                                + " this in a Linux container: docker run ");
    }
}

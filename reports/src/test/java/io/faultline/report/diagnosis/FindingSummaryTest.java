package io.faultline.report.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;

import org.junit.jupiter.api.Test;

import java.util.List;

class FindingSummaryTest {

    @Test
    void aRoleCannotBreakTheFirstLineOfAVerdict() {
        var loop = new FutileRecovery.ElectionLoop("new\nleader", List.of(0));
        var finding = new Finding("recovery-livelock", SimTime.ZERO, SimTime.ZERO, 0, "", loop);

        assertThat(finding.summary())
                .isEqualTo("hosts keep taking the role new\\nleader, but no write succeeds");
    }
}

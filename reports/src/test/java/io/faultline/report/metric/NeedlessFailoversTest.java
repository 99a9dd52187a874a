package io.faultline.report.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.diagnosis.Reigns;

import org.junit.jupiter.api.Test;

class NeedlessFailoversTest {

    private final Reigns reigns = Reigns.of(3).winsElection(100, 1, 0, 1, 2);

    @Test
    void aLiveLeaderThatAnotherReplacesIsANeedlessFailover() {
        assertThat(NeedlessFailovers.in(reigns.winsElection(900, 2, 1, 0, 2).trace())).hasSize(1);
    }

    @Test
    void aLeaderThatLeadsAgainIsNotReplaced() {
        assertThat(NeedlessFailovers.in(reigns.winsElection(900, 2, 0, 1, 2).trace())).isEmpty();
    }
}

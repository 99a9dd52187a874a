package io.faultline.report.chart;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.RequestObserved.BreakerChanged;
import io.faultline.model.observation.RequestObserved.BreakerState;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class OpenBreakersTest {

    private static BreakerChanged breakerChanged(
            PartitionId to, BreakerState from, BreakerState state) {
        return new BreakerChanged(to, new NodeId("n0"), from, state);
    }

    private static SimTime atSecond(int seconds) {
        return SimTime.of(Duration.ofSeconds(seconds));
    }

    @Test
    void overlappingIntervalsAreMergedAndAnUnfinishedIntervalLastsToTheEndOfTheRun() {
        var trace =
                new TraceBuilder()
                        .at(1000, breakerChanged(P0, BreakerState.CLOSED, BreakerState.OPEN))
                        .at(2000, breakerChanged(P1, BreakerState.CLOSED, BreakerState.OPEN))
                        .at(3000, breakerChanged(P0, BreakerState.OPEN, BreakerState.HALF_OPEN))
                        .at(3000, breakerChanged(P0, BreakerState.HALF_OPEN, BreakerState.CLOSED))
                        .at(4000, breakerChanged(P1, BreakerState.OPEN, BreakerState.HALF_OPEN))
                        .at(5000, breakerChanged(P1, BreakerState.HALF_OPEN, BreakerState.CLOSED))
                        .at(7000, breakerChanged(P1, BreakerState.CLOSED, BreakerState.OPEN))
                        .build();
        assertThat(OpenBreakers.of(trace, atSecond(9)))
                .containsExactly(
                        new OpenBreakers(atSecond(1), atSecond(5), List.of(P0, P1)),
                        new OpenBreakers(atSecond(7), atSecond(9), List.of(P1)));
    }
}

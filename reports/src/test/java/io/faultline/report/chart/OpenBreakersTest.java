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

    private static BreakerChanged breaker(PartitionId to, BreakerState from, BreakerState state) {
        return new BreakerChanged(to, new NodeId("n0"), from, state);
    }

    private static SimTime second(int seconds) {
        return SimTime.of(Duration.ofSeconds(seconds));
    }

    @Test
    void overlappingIntervalsAreMergedAndAnUnfinishedIntervalLastsToTheEndOfTheRun() {
        var trace =
                new TraceBuilder()
                        .at(1000, breaker(P0, BreakerState.CLOSED, BreakerState.OPEN))
                        .at(2000, breaker(P1, BreakerState.CLOSED, BreakerState.OPEN))
                        .at(3000, breaker(P0, BreakerState.OPEN, BreakerState.HALF_OPEN))
                        .at(3000, breaker(P0, BreakerState.HALF_OPEN, BreakerState.CLOSED))
                        .at(4000, breaker(P1, BreakerState.OPEN, BreakerState.HALF_OPEN))
                        .at(5000, breaker(P1, BreakerState.HALF_OPEN, BreakerState.CLOSED))
                        .at(7000, breaker(P1, BreakerState.CLOSED, BreakerState.OPEN))
                        .build();
        assertThat(OpenBreakers.of(trace, second(9)))
                .containsExactly(
                        new OpenBreakers(second(1), second(5), List.of(P0, P1)),
                        new OpenBreakers(second(7), second(9), List.of(P1)));
    }
}

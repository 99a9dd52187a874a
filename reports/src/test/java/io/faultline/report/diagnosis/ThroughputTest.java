package io.faultline.report.diagnosis;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.span;
import static io.faultline.report.TraceBuilder.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.SimTime;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.report.TraceBuilder;
import io.faultline.report.diagnosis.Throughput.Usual;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Which seconds are low.
class ThroughputTest {

    @Test
    void theLowThroughputThresholdIsNinetyPercentOfTheBaselineOrLowerIfItIsNoisy() {
        assertThat(lowThreshold(1, 20, 20, 20)).isCloseTo(18, within(1e-9));
        assertThat(lowThreshold(1, 100, 90, 110, 100))
                .isCloseTo(100 - 3 * Math.sqrt(50), within(1e-9));
    }

    /// Half of 100 requests is 50, give or take 5: so many heads has a coin that is thrown as
    /// often.
    @Test
    void atHalfLoadTheLowThroughputThresholdIsThreeSigmaBelowHalfTheBaseline() {
        assertThat(lowThreshold(0.5, 100, 100, 100)).isCloseTo(50 - 3 * 5, within(1e-9));
    }

    private static double lowThreshold(double share, Integer... usual) {
        return new Usual(1, 1, List.of(usual), share).lowThreshold();
    }

    /// The very first second does not count.
    @Test
    void theBaselineNeedsThreeSecondsBeforeTheFirstFault() {
        assertThat(throughputWithFaultAt(4))
                .map(Throughput::baseline)
                .contains(new Usual(1, 1, List.of(1, 1, 1), 1));
        assertThat(throughputWithFaultAt(3)).isEmpty();
    }

    /// In three of four seconds nothing is done, so no second is low, but ten of them are.
    @Test
    void sparseOperationsAreCountedInWindowsLongerThanASecond() {
        var story = new TraceBuilder().place(1);
        for (int second = 0; second < 100; second += 4) {
            story.at(1000 * second + 500, new OperationCompleted(P0, span(1)));
        }
        var found = Throughput.of(story.build(), OfferedLoad.STEADY, time(100_000)).orElseThrow();
        assertThat(found.baseline().seconds()).isEqualTo(10);
        assertThat(found.countsPerWindow()).hasSize(10).allMatch(count -> count == 2 || count == 3);
    }

    /// It could not be counted second by second.
    @Test
    void aVeryLongRunWithoutClientsHasNoThroughputBaseline() {
        var years = new SimTime(Duration.ofDays(20_000).toNanos());
        var idle = new TraceBuilder().place(1).build();
        assertThat(Throughput.of(idle, OfferedLoad.STEADY, years)).isEmpty();
    }

    /// @param fault the second in which the fault begins
    private static Optional<Throughput> throughputWithFaultAt(int fault) {
        var story = new TraceBuilder().place(1);
        for (int second = 0; second < 8; second++) {
            if (second == fault) {
                story.at(1000 * second, TraceBuilder.injection(0, "message-loss", "", List.of(P0)));
            }
            story.at(1000 * second + 500, new OperationCompleted(P0, span(1)));
        }
        return Throughput.of(story.build(), OfferedLoad.STEADY, time(8_000));
    }
}

package io.faultline.model.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Constant;
import io.faultline.model.Probability;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Pause;
import io.faultline.model.fault.Selector;
import io.faultline.model.observation.LockstepObserved.SliceAwaited;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Partitions wait for their neighbours after each slice of 100 ms, for 200 ms at most. Messages
/// take 5 ms.
class LockstepTest {

    private static TestRun run(int partitions) {
        return new TestRun(
                Settings.of(partitions)
                        .with(Settings.network(new Constant(5e6), Probability.NEVER))
                        .protocol(
                                "lockstep",
                                Optional.of(
                                        new Lockstep(
                                                Duration.ofMillis(100),
                                                Duration.ofMillis(200),
                                                1))));
    }

    @Test
    void healthyShardsWaitOnlyForTheNetworkLatency() {
        var run = run(3).until(1000);
        assertThat(run.trace().all(SliceAwaited.class))
                .hasSize(27)
                .allMatch(slice -> slice.waited().toMillis() == 5 && slice.missing().isEmpty());
    }

    /// P2 is gone. P1 and P3 go on without it after 200 ms, and the others wait for them, one slice
    /// later for each step away.
    @Test
    void aDelayPropagatesByOneNeighbourPerSlice() {
        var run = run(7).at(50, new Crash(TestRun.partitions(2), Selector.NOBODY)).until(700);
        assertThat(run.trace().all(SliceAwaited.class).filter(it -> it.waited().toMillis() > 5))
                .extracting(
                        slice -> slice.partition() + " " + slice.slice() + " " + slice.missing())
                .contains("P1 1 [P2]", "P3 1 [P2]", "P0 2 []", "P4 2 []", "P6 3 []", "P5 3 []")
                .doesNotContain("P0 1 []", "P6 2 []");
    }

    @Test
    void aRestartedShardCatchesUpWithTheSliceOfItsNeighbours() {
        var run =
                run(3).during(50, 2000, new Crash(TestRun.partitions(2), Selector.NOBODY))
                        .until(5000);
        var last = run.trace().all(SliceAwaited.class).toList();
        assertThat(last.subList(last.size() - 6, last.size()))
                .allMatch(slice -> slice.missing().isEmpty())
                .extracting(SliceAwaited::slice)
                .allMatch(slice -> Math.abs(slice - last.getLast().slice()) <= 1);
    }

    /// It was paused for less than the others can bear.
    @Test
    void neighboursWaitForABrieflyPausedShard() {
        var run = run(3).during(50, 200, new Pause(Selector.of(new NodeId("n2")))).until(1000);
        assertThat(run.trace().all(SliceAwaited.class)).allMatch(it -> it.missing().isEmpty());
    }

    @Test
    void aNeighbourThatIsAheadIsNotReportedMissing() {
        var pace = new SliceProgress(TestRun.partitions(0).getFirst(), 3, 1);
        var others = TestRun.partitions(1, 2);
        assertThat(pace.neighbours()).isEqualTo(others);
        pace.recordCompleted(others.get(0), 3);
        assertThat(pace.laggingNeighbours()).containsExactly(others.get(1));
        pace.recordCompleted(others.get(1), 1);
        assertThat(pace.laggingNeighbours()).isEmpty();
        pace.recordCompleted(others.get(0), 1);
        pace.advance();
        assertThat(pace.laggingNeighbours()).containsExactly(others.get(1));
    }

    @Test
    void aSliceOfZeroLengthIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Lockstep(Duration.ZERO, Duration.ZERO, 1))
                .withMessage("slice must be longer than 0; got 0.000s");
    }

    @Test
    void aSingleShardHasNoNeighboursToWaitFor() {
        assertThat(new SliceProgress(TestRun.partitions(0).getFirst(), 1, 3).laggingNeighbours())
                .isEqualTo(List.of());
    }
}

package io.faultline.model.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.checkpoint.CheckpointHistory.Point;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.stream.IntStream;

/// To which checkpoints a partition can go back that takes one every 300 s.
class CheckpointHistoryTest {

    private static final long WEEK = Duration.ofDays(7).toSeconds();

    private static CheckpointHistory history(int most, int points, int fullEvery) {
        var timeline = new CheckpointHistory(WEEK, most);
        for (int i = 0; i < points; i++) {
            timeline.add(new Point(i, i * 300L, i * 300L, 1, i % fullEvery == 0, false, 0));
        }
        return timeline;
    }

    private static long restorableCount(CheckpointHistory timeline, int points) {
        long now = (points - 1) * 300L;
        return IntStream.range(0, points)
                .filter(i -> {
                    var chain = timeline.restoreChain(i * 300L, now);
                    return !chain.isEmpty() && chain.getLast().number() == i;
                })
                .count();
    }

    @Test
    void aWeekOfRetentionKeeps2016FiveMinuteCheckpoints() {
        assertThat(restorableCount(history(Integer.MAX_VALUE, 3000, 1), 3000)).isEqualTo(2016);
    }

    @Test
    void aLimitOfTenCheckpointsAllowsRestoringUpTo45MinutesBack() {
        var ten = history(10, 100, 1);
        assertThat(restorableCount(ten, 100)).isEqualTo(10);
        long newest = 99 * 300;
        assertThat(ten.restoreChain(newest - 45 * 60, newest)).hasSize(1);
        assertThat(ten.restoreChain(newest - 45 * 60 - 1, newest)).isEmpty();
    }

    /// What a younger one needs is kept, but is not offered itself.
    @Test
    void anIncrementalCheckpointRetainsTheCheckpointsItDependsOn() {
        var three = history(3, 8, 4);
        assertThat(restorableCount(three, 8)).isEqualTo(3);
        assertThat(three.restoreChain(7 * 300, 7 * 300)).hasSize(4);
    }

    @Test
    void aRollbackDiscardsLaterCheckpoints() {
        var timeline = history(10, 5, 1);
        timeline.rollBackTo(timeline.restoreChain(700, 1200).getLast());
        assertThat(timeline.newest()).map(Point::number).contains(2);
    }
}

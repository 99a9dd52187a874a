package io.faultline.model.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.checkpoint.CheckpointHistory.Point;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.stream.IntStream;

/// To which checkpoints a partition can go back that takes one every 300 s.
class CheckpointHistoryTest {

    private static final long WEEK = Duration.ofDays(7).toSeconds();

    private static CheckpointHistory timeline(int most, int points, int fullEvery) {
        var timeline = new CheckpointHistory(WEEK, most);
        for (int i = 0; i < points; i++) {
            timeline.add(new Point(i, i * 300L, i * 300L, 1, i % fullEvery == 0, false, 0));
        }
        return timeline;
    }

    private static long restorable(CheckpointHistory timeline, int points) {
        long now = (points - 1) * 300L;
        return IntStream.range(0, points)
                .filter(i -> {
                    var chain = timeline.restorable(i * 300L, now);
                    return !chain.isEmpty() && chain.getLast().number() == i;
                })
                .count();
    }

    @Test
    void aWeekOfRetentionKeeps2016FiveMinuteCheckpoints() {
        assertThat(restorable(timeline(Integer.MAX_VALUE, 3000, 1), 3000)).isEqualTo(2016);
    }

    @Test
    void aLimitOfTenCheckpointsAllowsRestoringUpTo45MinutesBack() {
        var ten = timeline(10, 100, 1);
        assertThat(restorable(ten, 100)).isEqualTo(10);
        long newest = 99 * 300;
        assertThat(ten.restorable(newest - 45 * 60, newest)).hasSize(1);
        assertThat(ten.restorable(newest - 45 * 60 - 1, newest)).isEmpty();
    }

    /// What a younger one needs is kept, but is not offered itself.
    @Test
    void anIncrementalCheckpointRetainsTheCheckpointsItDependsOn() {
        var three = timeline(3, 8, 4);
        assertThat(restorable(three, 8)).isEqualTo(3);
        assertThat(three.restorable(7 * 300, 7 * 300)).hasSize(4);
    }

    @Test
    void aRollbackDiscardsLaterCheckpoints() {
        var timeline = timeline(10, 5, 1);
        timeline.backTo(timeline.restorable(700, 1200).getLast());
        assertThat(timeline.newest()).map(Point::number).contains(2);
    }
}

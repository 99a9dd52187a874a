package io.faultline.model.detector.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Constant;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.watch.Votes.VoteClock;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Who watches whom.
class WatchTest {

    private static List<PartitionId> watchers(Watch watch, int rank, int total) {
        return watch.watchersOf(new PartitionId(rank), total);
    }

    @Test
    void whereTheCoordinatorWatchesNoPartitionDoes() {
        assertThat(watchers(new Coordinator(), 3, 5)).isEmpty();
    }

    @Test
    void inARingTheNextOnesWatchAndTheFirstFollowTheLast() {
        var ring = new Ring(3, 1, Optional.empty());
        assertThat(watchers(ring, 0, 6)).isEqualTo(TestRun.partitions(1, 2, 3));
        assertThat(watchers(ring, 4, 6)).isEqualTo(TestRun.partitions(5, 0, 1));
    }

    @Test
    void inARingThatIsTooSmallNobodyWatchesTwice() {
        assertThat(watchers(new Ring(3, 1, Optional.empty()), 1, 3))
                .isEqualTo(TestRun.partitions(2, 0));
        assertThat(watchers(new Ring(3, 1, Optional.empty()), 0, 1)).isEmpty();
    }

    @Test
    void inAFullMeshAllOthersWatch() {
        assertThat(watchers(new FullMesh(1, Optional.empty()), 1, 4))
                .isEqualTo(TestRun.partitions(0, 2, 3));
        assertThat(watchers(new Majority(Optional.empty()), 1, 4))
                .isEqualTo(TestRun.partitions(0, 2, 3));
    }

    @Test
    void inATreeTheFirstOfABlockWatchesTheOthers() {
        var tree = new Tree(3);
        assertThat(watchers(tree, 0, 8)).isEmpty();
        assertThat(watchers(tree, 2, 8)).isEqualTo(TestRun.partitions(0));
        assertThat(watchers(tree, 3, 8)).isEmpty();
        assertThat(watchers(tree, 7, 8)).isEqualTo(TestRun.partitions(6));
    }

    @Test
    void aMajorityIsMoreThanHalfOfAll() {
        var majority = new Majority(Optional.empty());
        assertThat(List.of(3, 4, 5, 12)).extracting(majority::accusers).containsExactly(2, 3, 3, 7);
    }

    /// Two minutes by a clock that is a minute ahead are three.
    @Test
    void aVoteGrowsOldByTheClockThatIsNamed() {
        long second = 1_000_000_000;
        var valid = Duration.ofMinutes(2);
        var received =
                new Votes(
                        valid,
                        Duration.ofSeconds(5),
                        VoteClock.RECEIVER,
                        true,
                        new Constant(0),
                        Votes.Way.ALONE);
        var cast =
                new Votes(
                        valid,
                        Duration.ofSeconds(5),
                        VoteClock.WATCHER,
                        true,
                        new Constant(0),
                        Votes.Way.ALONE);
        assertThat(received.remainingValidityNanos(400 * second, 340 * second))
                .isEqualTo(120 * second);
        assertThat(cast.remainingValidityNanos(400 * second, 340 * second)).isEqualTo(180 * second);
        assertThat(cast.remainingValidityNanos(400 * second, 520 * second)).isZero();
    }

    @Test
    void nobodyWatchesHimself() {
        for (var watch :
                List.of(
                        new Ring(9, 2, Optional.empty()),
                        new FullMesh(1, Optional.empty()),
                        new Tree(4))) {
            IntStream.range(0, 6)
                    .forEach(rank ->
                            assertThat(watchers(watch, rank, 6))
                                    .doesNotContain(new PartitionId(rank))
                                    .doesNotHaveDuplicates());
        }
    }

    /// With three neighbours of whom two must accuse, two partitions of a row are found at a time.
    @ParameterizedTest
    @CsvSource({"3, 1, 0, 1", "3, 1, 3, 1", "3, 1, 4, 2", "3, 2, 4, 2", "3, 3, 4, 4"})
    void aRowOfARingIsFoundFromItsEnd(int neighbours, int accusers, int atOnce, int waves) {
        assertThat(new Ring(neighbours, accusers, Optional.empty()).waves(atOnce)).isEqualTo(waves);
    }

    @Test
    void aBlockIsFoundAfterItsHead() {
        assertThat(new Tree(10).waves(1)).isEqualTo(1);
        assertThat(new Tree(10).waves(7)).isEqualTo(2);
        assertThat(new Coordinator().waves(7)).isEqualTo(1);
        assertThat(new FullMesh(1, Optional.empty()).waves(7)).isEqualTo(1);
    }

    @Test
    void numbersThatMakeNoSenseAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Ring(0, 1, Optional.empty()))
                .withMessage("neighbours must be at least 1; got 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Ring(3, 4, Optional.empty()))
                .withMessage(
                        "accusers must be from 1 to the number of watchers; got 4 for 3 watchers");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FullMesh(0, Optional.empty()))
                .withMessage("accusers must be at least 1; got 0");
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new Votes(
                                Duration.ofSeconds(5),
                                Duration.ZERO,
                                VoteClock.RECEIVER,
                                true,
                                new Constant(0),
                                Votes.Way.ALONE))
                .withMessage("every must be longer than 0; got 0.000s");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Tree(1))
                .withMessage("fanOut must be at least 2; got 1");
    }
}

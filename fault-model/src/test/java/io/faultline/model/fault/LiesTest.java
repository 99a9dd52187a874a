package io.faultline.model.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.detector.GroupOfViews;
import io.faultline.model.observation.Observed.FaultTookEffect;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.ViewObserved.ViewInstalled;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

/// Members that lie.
class LiesTest {

    private static final PartitionId P3 = new PartitionId(3);

    private static Selector nodes(int... indexes) {
        return Selector.of(
                IntStream.of(indexes).mapToObj(i -> new NodeId("n" + i)).toArray(NodeId[]::new));
    }

    private static Crash crash(int node) {
        return new Crash(List.of(), nodes(node));
    }

    private static boolean isP3DeclaredFailed(TestRun run) {
        return run.trace()
                .all(StatusChanged.class)
                .anyMatch(it -> it.partition().equals(P3) && it.to() == PartitionStatus.FAILED);
    }

    private static TestRun runWithConcealedCrash(Settings settings) {
        return new TestRun(settings)
                .at(500, new CoverUp(nodes(1), List.of(P3)))
                .at(1200, crash(3))
                .until(30_000);
    }

    @Test
    void oneLiarHidesACrashFromAHeartbeatDetector() {
        var run = runWithConcealedCrash(Settings.of(7).withHeartbeats());
        assertThat(isP3DeclaredFailed(run)).isFalse();
        assertThat(run.count(FaultTookEffect.class)).isEqualTo(2);
        assertThat(
                        isP3DeclaredFailed(
                                new TestRun(Settings.of(7).withHeartbeats())
                                        .at(1200, crash(3))
                                        .until(30_000)))
                .isTrue();
    }

    @Test
    void oneLiarCannotHideACrashFromMembersThatAgreeOnViews() {
        assertThat(
                        isP3DeclaredFailed(
                                runWithConcealedCrash(
                                        Settings.of(7).with(GroupOfViews.withTolerance(2)))))
                .isTrue();
    }

    private static TestRun runWithLyingVotes(int... liars) {
        return new TestRun(Settings.of(7).with(GroupOfViews.withTolerance(2)))
                .at(500, new LyingVotes(nodes(liars), 1))
                .until(5000);
    }

    @Test
    void threeLiarsOfSevenCannotEvictAMember() {
        assertThat(runWithLyingVotes(4, 5, 6).count(ViewInstalled.class)).isZero();
    }

    @Test
    void fourLiarsOfSevenCanEvictAHealthyMember() {
        assertThat(runWithLyingVotes(3, 4, 5, 6).trace().all(ViewInstalled.class))
                .anyMatch(it -> it.left().equals(List.of(new NodeId("n0"))));
    }
}

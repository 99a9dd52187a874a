package io.faultline.report.goal;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.P2;
import static io.faultline.report.goal.Judging.held;
import static io.faultline.report.goal.Judging.judge;
import static io.faultline.report.goal.Judging.violated;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.HandlerPlaced;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.List;

class ViewsAgreeTest {

    private static final ViewsAgree GOAL = new ViewsAgree();

    private static StatusChanged suspects(PartitionId partition) {
        return new StatusChanged(
                partition,
                PartitionStatus.HEALTHY,
                PartitionStatus.SUSPECTED,
                StatusReason.HEARTBEAT_MISS);
    }

    private static StatusChanged trusts(PartitionId partition) {
        return new StatusChanged(
                partition,
                PartitionStatus.SUSPECTED,
                PartitionStatus.HEALTHY,
                StatusReason.HEARTBEAT_MISS);
    }

    /// East on the node of P0, West on that of P1.
    private static TraceBuilder two() {
        return new TraceBuilder()
                .place(3)
                .at(
                        0,
                        new HandlerPlaced("East", new NodeId("n0")),
                        new HandlerPlaced("West", new NodeId("n1")));
    }

    private static TraceBuilder disagreeing() {
        return two().by("East", 1_000, suspects(P2));
    }

    @Test
    void whoeverComesToBelieveTheSameAgrees() {
        held(GOAL, disagreeing().by("West", 4_000, suspects(P2)), "reached at 4.000s");
    }

    @Test
    void whoeverChangesHisMindBackAgreesToo() {
        held(GOAL, disagreeing().by("East", 3_000, trusts(P2)), "reached at 3.000s");
    }

    @Test
    void whatDiffersWithinOneInstantDoesNotCount() {
        var story = two().by("East", 1_000, suspects(P2)).by("West", 1_000, suspects(P2));
        held(GOAL, story, "reached at 0.000s");
    }

    @Test
    void whoeverAgreesLateIsTooLate() {
        violated(GOAL, disagreeing().by("West", 6_000, suspects(P2)), "reached late, at 6.000s");
    }

    @Test
    void whoeverNeverAgreesIsViolated() {
        violated(GOAL, disagreeing(), "not reached");
    }

    @Test
    void agreementCanBeLost() {
        var story = disagreeing().by("West", 4_000, suspects(P2)).by("East", 7_000, trusts(P2));
        violated(GOAL, story, "reached at 4.000s but lost at 7.000s");
    }

    @Test
    void whoIsDownIsNotAsked() {
        var story = disagreeing().at(3_000, new NodeCrashed(new NodeId("n1")));
        held(GOAL, story, "reached at 3.000s");
    }

    @Test
    void whoIsOnANodeThatIsKeptOutIsNotAsked() {
        var split = TraceBuilder.injection(0, "network-split", "", List.of(P1));
        var story =
                two().at(500, split, new PartitionDown(P1, DownCause.CUT_OFF))
                        .by("East", 1_000, suspects(P1))
                        .by("West", 1_000, suspects(P2));
        assertThat(judge(GOAL, story).finding())
                .startsWith("reached at 0.000s, due by 5.000s; checked on 2 of 3 shards");
    }
}

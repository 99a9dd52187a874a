package io.faultline.report.goal;

import static io.faultline.report.TraceBuilder.P0;
import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.goal.Judging.held;
import static io.faultline.report.goal.Judging.violated;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

class BucketsServedTest {

    private static final BucketsServed GOAL = new BucketsServed();
    private static final NodeCrashed N0_CRASHES = new NodeCrashed(new NodeId("n0"));

    private static TraceBuilder traceWithOneBucket() {
        return new TraceBuilder().place(3).at(0, new BucketPlaced(0, P0, List.of(P1), 1000));
    }

    private static BucketTaken bucketTaken(int rank, long epoch) {
        return new BucketTaken(0, rank == 0 ? P0 : P1, epoch, Duration.ZERO);
    }

    @Test
    void aBucketThatIsTakenOverIsServed() {
        held(
                GOAL,
                traceWithOneBucket().at(1_000, N0_CRASHES).at(3_000, bucketTaken(1, 2)),
                "reached at 3.000s");
    }

    @Test
    void aBucketWhoseOwnerCrashedIsNotServed() {
        violated(GOAL, traceWithOneBucket().at(1_000, N0_CRASHES), "not reached");
    }

    /// It serves those that it can reach, but by a decision that is out of date.
    @Test
    void aReplacedOwnerDoesNotCountAsServingTheBucket() {
        var story =
                traceWithOneBucket()
                        .at(1_000, new PartitionDown(P0, DownCause.CUT_OFF))
                        .at(2_000, bucketTaken(1, 2))
                        .at(3_000, new PartitionUp(P0))
                        .at(4_000, new NodeCrashed(new NodeId("n1")));
        violated(GOAL, story, "not reached");
    }

    @Test
    void aCrashedOwnerServesAgainOnceItIsReassignedTheBucket() {
        held(
                GOAL,
                traceWithOneBucket().at(1_000, N0_CRASHES).at(2_500, bucketTaken(0, 1)),
                "reached at 2.500s");
    }
}

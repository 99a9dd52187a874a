package io.faultline.report.course;

import static io.faultline.report.TraceBuilder.P1;
import static io.faultline.report.TraceBuilder.failed;
import static io.faultline.report.TraceBuilder.suspected;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.TraceBuilder;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;

/// A run is read once for all who want to know something of it.
class CourseTest {

    private final Course course =
            new Course(
                    new TraceBuilder()
                            .at(100, new PartitionDown(P1, DownCause.CRASHED))
                            .at(
                                    200,
                                    suspected(P1, StatusReason.HEARTBEAT_MISS),
                                    failed(P1, StatusReason.CONFIRMED))
                            .at(300, new PartitionUp(P1))
                            .build());

    @Test
    void aSubscriberSeesTheGroundTruthAsOfTheCurrentObservation() {
        var out = new ArrayList<Boolean>();
        course.on(PartitionDown.class).then((_, _) -> out.add(course.truth().isOut(P1)));
        course.on(PartitionUp.class).then((_, _) -> out.add(course.truth().isOut(P1)));
        assertThat(course.truth()).isSameAs(course.truth());

        course.read();

        assertThat(out).containsExactly(true, false);
    }

    @Test
    void deferredActionsRunAfterAllObservationsWithTheSameTimestamp() {
        var seen = new ArrayList<String>();
        course.on(StatusChanged.class)
                .then((_, change) -> {
                    seen.add("" + change.to());
                    course.afterwards(
                            () -> seen.add("before " + course.next().orElseThrow().time()));
                });
        course.on(PartitionUp.class).then((_, _) -> seen.add("up"));

        course.read();

        assertThat(seen)
                .containsExactly("SUSPECTED", "FAILED", "before 0.300s", "before 0.300s", "up");
    }

    @Test
    void subscribingAfterTheTraceIsReadFails() {
        course.read();

        assertThatIllegalStateException()
                .isThrownBy(() -> course.on(PartitionUp.class).then((_, _) -> {}))
                .withMessageContaining("has missed 4 observations");
    }
}

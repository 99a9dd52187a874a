package io.faultline.scenario.explain;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A partition was declared failed by the coordinator, rightly or not.
///
/// @param down whether it was down, or out of reach, in truth
/// @param time when
/// @param index where in the trace
public record Failure(PartitionId partition, boolean down, SimTime time, int index) {

    /// All of a run, in order.
    static List<Failure> in(Trace trace) {
        var failures = new ArrayList<Failure>();
        var course = new Course(trace);
        var truth = course.truth();
        course.on(StatusChanged.class)
                .then((at, it) -> {
                    if (it.to() == PartitionStatus.FAILED) {
                        boolean isDown = truth.isDown(it.partition());
                        failures.add(new Failure(it.partition(), isDown, at.time(), at.index()));
                    }
                });
        course.read();
        return failures;
    }

    /// Which of the failures of one run recur in another: each is paired with at most one of the
    /// same partition that is not further away than `window`, the closest pairs first. To declare a
    /// partition failed that is down and to do so by mistake is not the same.
    static List<Boolean> recurring(List<Failure> ones, List<Failure> others, Duration window) {
        return Recurrence.of(
                ones, others, it -> Map.entry(it.partition, it.down), Failure::time, window);
    }

    @Override
    public String toString() {
        return partition + " is declared failed" + (down ? "" : " (false positive)");
    }
}

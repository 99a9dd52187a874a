package io.faultline.scenario.judge;

import io.faultline.report.diagnosis.Awaiting;
import io.faultline.report.invariant.history.WriteVisibility;
import io.faultline.report.invariant.history.WriteVisibility.Write;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.Interval;
import io.faultline.scenario.Symptom;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/// The clients whose acknowledged writes do not become visible in time.
final class PendingWrites {

    private PendingWrites() {}

    static List<Pending> in(RecoveryCheck recovery) {
        var pending = new ArrayList<Pending>();
        for (var visibility : recovery.behaviour.visibility()) {
            // Sessions may outrun a worker, as long as it catches up when they stop.
            boolean isOpenLoop =
                    recovery.run
                            .scenario()
                            .clients()
                            .orElseThrow()
                            .clients()
                            .get(visibility.client())
                            .isOpenLoop();
            var period = isOpenLoop ? recovery.loadPeriod : recovery.period;
            if (!isOpenLoop && recovery.deadline.stated().inTime().isPresent()) {
                period = new Interval(recovery.loadPeriod.from(), period.to());
            }
            var late = lateWrites(visibility, period, recovery.deadline);
            if (!late.isEmpty()) {
                long longest = late.stream().mapToLong(Write::minDelayNanos).max().orElseThrow();
                var description =
                        "%s of %s %s not visible in time%s, one for at least %s"
                                .formatted(
                                        Quantity.count(late.size(), "write"),
                                        visibility.client(),
                                        late.size() == 1 ? "was" : "were",
                                        visibility.isCopy() ? " in its copy" : "",
                                        Quantity.time(longest));
                boolean needsLoad = isOpenLoop || recovery.deadline.stated().inTime().isPresent();
                pending.add(
                        new Pending(
                                Symptom.LATE_WRITES,
                                visibility.client(),
                                "",
                                description,
                                period,
                                needsLoad ? Awaiting.LOAD : Awaiting.TIME,
                                OptionalInt.of(late.getLast().call().invocationIndex())));
            }
        }
        return pending;
    }

    /// A write that later ones have overtaken for good is lost, which is for the checks of the
    /// history to judge.
    private static List<Write> lateWrites(
            WriteVisibility visibility, Interval period, Deadline deadline) {
        var late = new ArrayList<Write>();
        for (var write : visibility.load()) {
            if (write.isSeen()) {
                late.removeIf(it -> !it.isSeen());
            }
            boolean isLate =
                    write.missedAt() - Math.max(write.acknowledgedAt(), deadline.calmSince())
                                    > deadline.inTime()
                            || !write.isSeen() && write.acknowledgedAt() < period.from();
            if (isLate && write.missedAt() >= period.from()) {
                late.add(write);
            }
        }
        return late;
    }
}

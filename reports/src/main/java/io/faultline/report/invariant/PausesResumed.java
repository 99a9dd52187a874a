package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.LockReleased;
import io.faultline.model.observation.Observed.Paused;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.report.course.Course;

import java.util.HashSet;
import java.util.Set;

/// Pauses do not overlap: each is followed by one resumption, which knows how long it was, before
/// the next one begins, and not later than the end of the last recovery. Only the end of the run
/// may cut one short.
final class PausesResumed {

    private final Set<PartitionId> holding = new HashSet<>();
    private Trace.Entry paused;
    private Trace.Entry overdue;

    PausesResumed(Course course, Breaches breaches) {
        course.on(Paused.class)
                .then((entry, _) -> {
                    if (paused != null) {
                        breaches.add(
                                entry,
                                "operations were paused again during the pause that began at %s",
                                paused.time());
                    }
                    paused = entry;
                });
        course.on(Resumed.class)
                .then((entry, it) -> {
                    if (paused == null) {
                        breaches.add(entry, "operations resumed without having been paused");
                    } else if (!it.paused().equals(entry.time().since(paused.time()))) {
                        breaches.add(
                                entry,
                                "the pause that began at %s reported the wrong duration, %sns",
                                paused.time(),
                                it.paused().toNanos());
                    }
                    paused = null;
                });
        course.on(LockGranted.class)
                .then((_, it) -> {
                    holding.add(it.partition());
                    overdue = null;
                });
        course.on(LockReleased.class)
                .then((entry, it) -> {
                    holding.remove(it.partition());
                    overdue = holding.isEmpty() && paused != null ? entry : null;
                    course.afterwards(() -> {
                        if (overdue != null) {
                            breaches.add(
                                    overdue, "the last recovery has ended, but the pause has not");
                            overdue = null;
                        }
                    });
                });
    }
}

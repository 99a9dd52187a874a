package io.faultline.report.invariant;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.network.MessageKind;
import io.faultline.model.observation.Observed.MessageDelivered;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.RoundBroken;
import io.faultline.model.observation.Observed.RoundCompleted;
import io.faultline.model.observation.Observed.RoundOpened;
import io.faultline.model.observation.Observed.RoundWentOn;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Belief;
import io.faultline.report.course.Course;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A round expects every partition that is not taken to be failed. It is complete when all of them
/// have arrived. At its deadline it is broken, or goes on, because of some of them that have not:
/// not without a missing partition, unless all that it expected were taken to be failed since, for
/// a round without partitions cannot be complete.
///
/// Changes of mind reach the barrier within their instant, so those of the instant at which a round
/// opens or ends may have come before or after. Where messages are observed, every arrival that a
/// round is said to have had must have been delivered: no node has fewer arrivals delivered than
/// rounds have used up.
final class BarrierWaitsForAll {

    private final Breaches breaches;
    private final Rules rules;
    private final Belief belief;
    private final Map<PartitionId, NodeId> nodes = new HashMap<>();
    // Who was declared failed at this instant, or healthy after that.
    private final Set<PartitionId> turned = new HashSet<>();
    private final Map<NodeId, Integer> arrivals = new HashMap<>();
    // Who the open round certainly expects, in order of rank.
    private List<PartitionId> expected = List.of();
    // Who is not believed failed; nothing if that may have changed.
    private List<PartitionId> due;
    private SimTime opened = SimTime.ZERO;

    BarrierWaitsForAll(Course course, Rules rules, Breaches breaches) {
        this.breaches = breaches;
        this.rules = rules;
        belief = course.belief();
        course.on(PartitionPlaced.class)
                .then((_, it) -> {
                    due = null;
                    nodes.put(it.partition(), it.node());
                });
        course.on(MessageDelivered.class)
                .then((_, it) -> {
                    if (it.message() == MessageKind.BARRIER_ARRIVE) {
                        arrivals.merge(it.from(), 1, Integer::sum);
                    }
                });
        course.on(StatusChanged.class).then((_, it) -> changed(course, it));
        course.on(RoundOpened.class).then((entry, it) -> open(entry, it.expected()));
        course.on(RoundCompleted.class)
                .then((entry, it) -> {
                    if (!it.took().equals(entry.time().since(opened))) {
                        breaches.add(
                                entry,
                                "the round that opened at %s reported the wrong duration",
                                opened);
                    }
                    useArrivals(entry);
                });
        course.on(RoundBroken.class).then((entry, it) -> end(entry, it.missing(), "broke"));
        course.on(RoundWentOn.class)
                .then((entry, it) -> end(entry, it.missing(), "continued past its deadline"));
    }

    private void changed(Course course, StatusChanged change) {
        due = null;
        if (change.to() == PartitionStatus.FAILED) {
            expected = without(List.of(change.partition()));
        }
        if (change.to() == PartitionStatus.FAILED || change.from() == PartitionStatus.FAILED) {
            turned.add(change.partition());
            course.afterwards(turned::clear);
        }
    }

    private void end(Trace.Entry entry, List<PartitionId> missing, String how) {
        if (missing.isEmpty() && !expected.isEmpty()) {
            breaches.add(entry, "a round %s although no shard was missing", how);
        }
        for (var partition : missing) {
            if (belief.isFailed(partition) && !turned.contains(partition)) {
                breaches.add(
                        entry,
                        "%s was reported missing from a round although it had been declared failed",
                        partition);
            }
        }
        expected = without(missing);
        useArrivals(entry);
    }

    private void open(Trace.Entry entry, int count) {
        opened = entry.time();
        if (due == null) {
            due = belief.partitions().stream().filter(it -> !belief.isFailed(it)).toList();
        }
        expected = due;
        expected = without(turned);
        int least = expected.size();
        if (belief.total(rules.census()) > 0 && (count < least || count > least + turned.size())) {
            breaches.add(entry, "a round expects %s shards, but should expect %s", count, least);
        }
    }

    private void useArrivals(Trace.Entry entry) {
        if (!arrivals.isEmpty()) {
            for (var partition : expected) {
                if (arrivals.merge(nodes.get(partition), -1, Integer::sum) < 0) {
                    breaches.add(
                            entry,
                            "a round counted %s as arrived, but no arrival was delivered",
                            partition);
                }
            }
        }
        expected = List.of();
    }

    private List<PartitionId> without(Collection<PartitionId> some) {
        return some.isEmpty()
                ? expected
                : expected.stream().filter(partition -> !some.contains(partition)).toList();
    }
}

package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.BucketObserved.BucketPlaced;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.recovery.RecoveryPhase;
import io.faultline.report.course.Belief;
import io.faultline.report.course.Course;
import io.faultline.report.text.Quantity;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Entities only change their owner, so that each has exactly one: no partition gives away more of
/// them than it has, and the one that gets them is taken to be healthy or is being recovered
/// itself. After its entities were redistributed a partition owns nothing, if there was another to
/// take them.
///
/// Where moving takes time, they change their owner at its end, and were promised at its beginning.
/// Who was healthy in between may be suspected by then, since suspicion is withdrawn as a rule and
/// moving them twice costs more; but not failed, for then others get them. Only partitions that
/// were healthy throughout count as able to take them. And if the partition was heard from, so that
/// it is healthy again while its own entities are moved, others may have given it some: it keeps no
/// more than those.
///
/// Where a partition comes back in part, its other entities stay where they are.
///
/// Where there are buckets, moving always takes time, and a partition keeps those of which no other
/// has a copy.
final class EntitiesConserved {

    private final Breaches breaches;
    private final Rules rules;
    private final Belief belief;
    private final Map<PartitionId, Long> owned = new HashMap<>();
    private final Map<PartitionId, RecoveryPhase> phases = new HashMap<>();
    // Where in the trace the newest redistribution of a partition began.
    private final Map<PartitionId, Integer> begun = new HashMap<>();
    // Since where a partition has been healthy, if it is, and where it was the last time, if
    // not.
    private final Map<PartitionId, Integer> healthySince = new HashMap<>();
    private final Map<PartitionId, Integer> healthyUntil = new HashMap<>();
    // What others gave to a partition since its redistribution began.
    private final Map<PartitionId, Long> gained = new HashMap<>();
    // Who was not taken to be failed when that was.
    private final Set<PartitionId> takingPart = new HashSet<>();
    private boolean hasBuckets;

    EntitiesConserved(Course course, Rules rules, Breaches breaches) {
        this.breaches = breaches;
        this.rules = rules;
        belief = course.belief();
        course.on(PartitionPlaced.class)
                .then((entry, it) -> {
                    owned.put(it.partition(), (long) it.entities());
                    healthySince.putIfAbsent(it.partition(), entry.index());
                });
        course.on(BucketPlaced.class).then((_, _) -> hasBuckets = true);
        course.on(PhaseEntered.class).then(this::enter);
        course.on(StatusChanged.class)
                .then((entry, it) -> {
                    if (it.to() == PartitionStatus.HEALTHY) {
                        healthySince.putIfAbsent(it.partition(), entry.index());
                    } else if (healthySince.remove(it.partition()) != null) {
                        healthyUntil.put(it.partition(), entry.index());
                    }
                });
        course.on(EntitiesMoved.class)
                .then((entry, moved) -> {
                    // A trace of a part of the system, such as recoveries alone, places no
                    // partitions.
                    if (!owned.isEmpty()) {
                        move(entry, moved);
                    }
                });
    }

    private void enter(Trace.Entry entry, PhaseEntered entered) {
        var partition = entered.partition();
        phases.put(partition, entered.phase());
        if (entered.phase() == RecoveryPhase.REDISTRIBUTING) {
            begun.put(partition, entry.index());
            gained.put(partition, 0L);
            if (belief.isFailed(partition)) {
                takingPart.remove(partition);
            } else {
                takingPart.add(partition);
            }
        } else if (entered.phase() == RecoveryPhase.REBALANCING
                && rules.movesEntities(entered.attempt())
                && rules.recoversWhole()
                && !hasBuckets) {
            checkMoved(entry, partition);
        }
    }

    private void checkMoved(Trace.Entry entry, PartitionId partition) {
        boolean mayOwn = rules.movingTakesTime() && takingPart.contains(partition);
        long given = rules.movingTakesTime() ? gained.getOrDefault(partition, 0L) : 0;
        long left = owned.getOrDefault(partition, 0L) - given;
        if (left > 0 && !mayOwn && hasHeirs(partition)) {
            breaches.add(
                    entry,
                    "%s still owns %s that had to move",
                    partition,
                    Quantity.count(left, "entity"));
        }
    }

    private void move(Trace.Entry entry, EntitiesMoved moved) {
        var from = moved.from();
        var to = moved.to();
        long before = owned.getOrDefault(from, 0L);
        if (moved.entities() < 0 || moved.entities() > before || !owned.containsKey(to)) {
            breaches.add(
                    entry,
                    "%s transferred %s to %s, but owned only %s",
                    from,
                    Quantity.count(moved.entities(), "entity"),
                    to,
                    before);
        } else if (!mayTake(from, to) && phases.get(to) != RecoveryPhase.REBALANCING) {
            breaches.add(entry, "%s was assigned entities while it was %s", to, belief.status(to));
        }
        owned.merge(from, -(long) moved.entities(), Long::sum);
        owned.merge(to, (long) moved.entities(), Long::sum);
        gained.merge(to, (long) moved.entities(), Long::sum);
    }

    private boolean mayTake(PartitionId from, PartitionId to) {
        return switch (belief.status(to)) {
            case HEALTHY -> true;
            case SUSPECTED -> (rules.movingTakesTime() || hasBuckets) && wasPromised(from, to);
            case FAILED -> false;
        };
    }

    /// What a balancer promised, and when, is not observed. Otherwise a partition that was healthy
    /// at some time of the redistribution may have been promised entities.
    private boolean wasPromised(PartitionId from, PartitionId to) {
        return phases.get(from) != RecoveryPhase.REDISTRIBUTING
                || healthySince.containsKey(to)
                || healthyUntil.getOrDefault(to, -1) > begun.get(from);
    }

    /// Whether there is another healthy partition. Where moving takes time, it has to have been
    /// healthy for all of it.
    private boolean hasHeirs(PartitionId partition) {
        int latest =
                rules.movingTakesTime()
                        ? begun.getOrDefault(partition, Integer.MAX_VALUE)
                        : Integer.MAX_VALUE;
        return belief.partitions().stream()
                .filter(other -> !other.equals(partition))
                .anyMatch(other -> healthySince.getOrDefault(other, Integer.MAX_VALUE) < latest);
    }
}

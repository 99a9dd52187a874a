package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.report.course.Buckets;
import io.faultline.report.course.Course;
import io.faultline.report.course.Truth;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Finds split-brain periods in a trace, in which the old and the new owner of a bucket both accept
/// writes. Buckets are assumed to be written continuously, so the run needs no clients.
final class DualOwnership {

    /// The grace period in which an old owner that is not cut off may learn of a takeover.
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private final Buckets buckets;
    private final Truth truth;
    private final Map<Integer, List<PartitionId>> oldOwnersByBucket =
            new HashMap<>(); // never iterated
    private final Map<PartitionId, Open> openPeriods = new TreeMap<>();
    private final List<Rivalry> closedPeriods = new ArrayList<>();

    /// A period in which `oldOwner` accepted writes to buckets that others had taken over.
    ///
    /// @param bucket the first of these buckets
    /// @param newOwner that bucket's new owner
    /// @param since the entry from which both owners accept writes
    record Rivalry(
            int bucket,
            PartitionId oldOwner,
            PartitionId newOwner,
            Trace.Entry since,
            SimTime to) {}

    private static final class Open {
        final int bucket;
        final PartitionId newOwner;
        final Trace.Entry since;
        final Set<Integer> contestedBuckets = new HashSet<>();
        boolean isCutOff;

        Open(int bucket, PartitionId newOwner, Trace.Entry since) {
            this.bucket = bucket;
            this.newOwner = newOwner;
            this.since = since;
        }
    }

    private DualOwnership(Course course) {
        buckets = course.buckets();
        truth = course.truth();
        buckets.onChange((entry, bucket) -> onBucketChanged(entry, bucket, course));
    }

    /// All such periods of a run, in the order in which they ended.
    static List<Rivalry> in(Trace trace, SimTime end) {
        if (!trace.has(BucketTaken.class)) {
            return List.of();
        }
        var course = new Course(trace);
        var rivals = new DualOwnership(course);
        course.read();
        List.copyOf(rivals.openPeriods.keySet()).forEach(old -> rivals.closePeriod(old, end));
        return rivals.closedPeriods;
    }

    private void onBucketChanged(Trace.Entry entry, int bucket, Course course) {
        var writers = buckets.shardsAcceptingWrites(bucket);
        var olds = writers.subList(0, Math.max(0, writers.size() - 1));
        var before =
                olds.isEmpty()
                        ? oldOwnersByBucket.remove(bucket)
                        : oldOwnersByBucket.put(bucket, olds);
        for (var old : before == null ? List.<PartitionId>of() : before) {
            if (!olds.contains(old)) {
                var contested = openPeriods.get(old).contestedBuckets;
                contested.remove(bucket);
                if (contested.isEmpty()) {
                    closePeriod(old, entry.time());
                }
            }
        }
        for (var old : olds) {
            var period =
                    openPeriods.computeIfAbsent(
                            old, _ -> new Open(bucket, writers.getLast(), entry));
            period.contestedBuckets.add(bucket);
            // A node that resumes is up only later in the same instant.
            course.afterwards(() -> period.isCutOff |= truth.isDown(old));
        }
    }

    private void closePeriod(PartitionId old, SimTime to) {
        var period = openPeriods.remove(old);
        var length = to.since(period.since.time());
        if (length.compareTo(period.isCutOff ? Duration.ZERO : GRACE_PERIOD) > 0) {
            closedPeriods.add(new Rivalry(period.bucket, old, period.newOwner, period.since, to));
        }
    }
}

package io.faultline.report.metric;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.BucketObserved.BucketTaken;
import io.faultline.model.observation.MigrationObserved.MigrationPromised;
import io.faultline.model.observation.MigrationObserved.MigrationSettled;
import io.faultline.report.course.Buckets;

import java.util.HashSet;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/// Computes the metrics of bucket ownership (a bucket is the unit of data assigned to a shard): how
/// long buckets are unserved, served twice, under-replicated or in doubt during a migration, and
/// how many writes a takeover loses.
final class OwnershipMetrics {

    private OwnershipMetrics() {}

    /// Measures how long a bucket was unserved: its owner is down or cut off, and no reachable
    /// shard has taken it over yet. A lost bucket stays unserved.
    static Supplier<Samples> unservedTime(TagFilter filter) {
        return timeInState(filter, (buckets, bucket) -> !buckets.isServed(bucket));
    }

    /// Measures how long a shard kept serving a bucket that another had taken over.
    static Supplier<Samples> staleServingTime(TagFilter filter) {
        return timeInState(filter, (buckets, bucket) -> !buckets.staleOwners(bucket).isEmpty());
    }

    /// Measures how long a bucket had fewer replicas than at the start, in the controller's view.
    static Supplier<Samples> underReplicatedTime(TagFilter filter) {
        return timeInState(filter, Buckets::lacksReplicas);
    }

    private static Supplier<Samples> timeInState(
            TagFilter filter, BiPredicate<Buckets, Integer> is) {
        var spells = new IntervalTracker<Integer>(filter, (_, _) -> true).omitZeroLength();
        var buckets = filter.course().buckets();
        buckets.onChange((entry, bucket) -> spells.update(bucket, is.test(buckets, bucket), entry));
        return spells;
    }

    /// Counts how often two shards started serving the same bucket at once.
    static Supplier<Tally> dualOwnershipCount(TagFilter filter) {
        var twice = new HashSet<Integer>();
        var count = new long[1];
        var buckets = filter.course().buckets();
        buckets.onChange((entry, bucket) -> {
            if (buckets.staleOwners(bucket).isEmpty()) {
                twice.remove(bucket);
            } else if (twice.add(bucket) && filter.takes(entry)) {
                count[0]++;
            }
        });
        return () -> new Tally(count[0]);
    }

    /// Measures the window of writes lost when a lagging replica takes over: the time from the last
    /// write that it has to the last write before the takeover.
    static Supplier<Samples> lostWriteWindow(TagFilter filter) {
        var samples = new Samples();
        var course = filter.course();
        var buckets = course.buckets();
        course.on(
                        BucketTaken.class,
                        (entry, _) -> buckets.lostWriteWindow().isPositive() && filter.takes(entry))
                .then((_, _) -> samples.add(buckets.lostWriteWindow().toNanos()));
        return () -> samples;
    }

    /// A shard that awaits the outcome of a bucket's migration.
    private record Doubt(PartitionId partition, int bucket) {}

    /// Measures the time from a shard's promise in a migration until it learns the outcome.
    static Supplier<Samples> inDoubtTime(TagFilter filter) {
        var doubts =
                new IntervalTracker<Doubt>(
                        filter, (doubt, since) -> filter.isAt(doubt.partition()));
        var course = filter.course();
        course.on(MigrationPromised.class)
                .then((entry, it) ->
                        doubts.update(new Doubt(it.partition(), it.bucket()), true, entry));
        course.on(MigrationSettled.class)
                .then((entry, it) ->
                        doubts.update(new Doubt(it.partition(), it.bucket()), false, entry));
        return doubts;
    }
}

package io.faultline.model.cluster;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// The scenario settings for data replication: the number of buckets into which entities are
/// divided, and how each bucket's replicas are placed, updated and rebuilt.
public record BucketSettings(
        @Setting("the number of buckets; initially they are spread about evenly over the shards")
                int count,
        @Setting(
                        value =
                                "the number of replicas of each bucket, in addition to the owner's"
                                        + " copy",
                        byDefault = "1")
                int replicas,
        @Setting(
                        "the failure domains across which a bucket's copies are spread: `rack`,"
                                + " `zone` or `region`; default: distinct nodes only")
                Optional<Domain> apart,
        @Setting(
                        "the interval at which owners send new writes to their replicas; default:"
                            + " synchronous, so a write completes only when all replicas have it")
                Optional<Duration> lag,
        @Setting(
                        value =
                                "how long a replica may be missing before it is rebuilt on another"
                                        + " shard",
                        byDefault = "1m")
                Duration rebuildAfter) {

    /// The largest supported number of buckets.
    public static final int MAX_BUCKETS = 100_000;

    public BucketSettings {
        if (count < 1 || count > MAX_BUCKETS) {
            throw new IllegalArgumentException(
                    "count must be in [1, " + MAX_BUCKETS + "]; got " + count);
        }
        Require.notNegative("replicas", replicas);
        if (lag.isPresent() && !lag.get().isPositive()) {
            throw new IllegalArgumentException(
                    "lag must be longer than 0; omit it for synchronous replication");
        }
        Require.notNegative("rebuildAfter", rebuildAfter);
    }
}

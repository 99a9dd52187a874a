package io.faultline.model.migration;

import io.faultline.kernel.random.Constant;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.cluster.BucketSettings;

import java.time.Duration;
import java.util.Optional;

/// Systems whose partitions hand buckets over to each other, as tests need them.
public final class Migrations {

    private static final Migration DEFAULT =
            new Migration(
                    CommitPolicy.PRESUMED_ABORT,
                    Duration.ofMillis(100),
                    Duration.ofMillis(300),
                    Duration.ofMillis(5),
                    10,
                    Duration.ofMinutes(5),
                    new Constant(0),
                    new Constant(0),
                    Optional.empty());

    private Migrations() {}

    /// So many partitions with two buckets each.
    ///
    /// @param changes names of settings of migration, each followed by its value
    public static Settings settingsWithMigration(int partitions, int replicas, Object... changes) {
        var buckets =
                new BucketSettings(
                        2 * partitions,
                        replicas,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofMinutes(1));
        return Settings.of(partitions)
                .topology("buckets", Optional.of(buckets))
                .protocol("migration", Optional.of(RecordCopier.in(DEFAULT, changes)));
    }
}

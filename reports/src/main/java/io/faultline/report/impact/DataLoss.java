package io.faultline.report.impact;

import java.time.Duration;

/// The amount of data that a simulated system lost permanently, as shown in the impact report.
///
/// @param buckets buckets whose last copy is gone
/// @param keys keys whose last replica is gone
/// @param acknowledged acknowledged writes, votes and log entries that a node forgot or discarded
/// @param writes the longest window of writes that the new owner of a bucket did not have
/// @param work the longest period of work that a rollback to a checkpoint undid
public record DataLoss(long buckets, long keys, long acknowledged, Duration writes, Duration work) {

    /// No loss.
    public static final DataLoss NONE = new DataLoss(0, 0, 0, Duration.ZERO, Duration.ZERO);

    /// Both losses together: counts add up, and the longer window counts.
    public DataLoss plus(DataLoss other) {
        return new DataLoss(
                buckets + other.buckets,
                keys + other.keys,
                acknowledged + other.acknowledged,
                writes.compareTo(other.writes) < 0 ? other.writes : writes,
                work.compareTo(other.work) < 0 ? other.work : work);
    }

    /// Whether nothing was lost.
    public boolean isNone() {
        return equals(NONE);
    }
}

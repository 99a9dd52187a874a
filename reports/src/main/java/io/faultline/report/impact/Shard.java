package io.faultline.report.impact;

import static io.faultline.report.impact.Injection.NOT_YET;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.DownCause;

/// The ground truth about one shard, as far as the trace has been read.
final class Shard {

    final PartitionId id;
    final NodeId node;

    /// How many entities it owns, or with buckets, how many buckets it took last.
    long owned;

    boolean gaveAllAway;
    int unservedBuckets;
    int missingEntities;
    boolean isRefusing;
    boolean hasCheckpoints;
    boolean isRestoring;
    boolean isDeclaredFailed;

    /// Why its node is of no use; null while it is up.
    DownCause down;

    long downSince = NOT_YET;
    boolean isDetected;

    /// The fault that keeps it down, or that last took it down or had it declared failed.
    Injection fault;

    /// Its latest outage, which failing requests may still prolong; null before the first.
    Downtime outage;

    boolean isUnavailable;

    /// How many requests in a row have failed or were late while it seemed available.
    int streak;

    long lastServed = NOT_YET;
    long streakFrom;
    long streakFailures;
    int streakEntry;

    Shard(PartitionId id, NodeId node) {
        this.id = id;
        this.node = node;
    }

    void own(long more) {
        owned += more;
        gaveAllAway = owned <= 0;
    }

    /// Whether some of its data cannot be served, for a reason of its own.
    boolean isImpaired() {
        return down != null || unservedBuckets > 0 || isStopped();
    }

    /// Whether no client can be served, wherever it is.
    boolean isCertainlyImpaired() {
        return down == DownCause.CUT_OFF ? isStopped() : isImpaired();
    }

    private boolean isStopped() {
        return isRefusing || isRestoring || missingEntities > 0;
    }
}

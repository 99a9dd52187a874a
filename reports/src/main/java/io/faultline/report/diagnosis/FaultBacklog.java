package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Authority;
import io.faultline.report.course.NegligibleFaults;

import java.time.Duration;
import java.util.BitSet;
import java.util.HashSet;

/// The recovery work that the faults of a run caused. The time allowed for recovery is derived from
/// it, so it excludes the failures that recoveries caused: a livelock must not extend its own
/// deadline.
public final class FaultBacklog {

    private FaultBacklog() {}

    /// The most shards that were down or declared failed at once.
    ///
    /// @param bound for how long after the last fault a failure can be due to it
    /// @param before from when on nothing counts
    public static int peak(Trace run, Duration bound, SimTime before) {
        var trace = NegligibleFaults.hiddenIn(Authority.inCharge(run));
        var until = LastFault.before(before, trace).at().plus(bound);
        var load = new RecoveryLoad(trace, bound);
        var down = new BitSet();
        var failed = new BitSet();
        var hit = new HashSet<Integer>(); // counted, never iterated
        int peak = 0;
        for (var entry : trace.only(PartitionDown.class, PartitionUp.class, StatusChanged.class)) {
            if (entry.time().isAfter(until) || !entry.time().isBefore(before)) {
                break;
            }
            int rank;
            if (entry.what() instanceof StatusChanged change) {
                rank = change.partition().rank();
                failed.set(rank, change.to() == PartitionStatus.FAILED && !load.caused(entry));
            } else if (entry.what() instanceof PartitionDown lost) {
                rank = lost.partition().rank();
                down.set(rank);
            } else {
                rank = ((PartitionUp) entry.what()).partition().rank();
                down.clear(rank);
            }
            if (down.get(rank) || failed.get(rank)) {
                hit.add(rank);
            } else {
                hit.remove(rank);
            }
            peak = Math.max(peak, hit.size());
        }
        return peak;
    }
}

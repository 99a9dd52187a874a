package io.faultline.model.peer;

import io.faultline.model.membership.Hash;
import io.faultline.model.network.OperationLog;
import io.faultline.model.observation.PeerObserved.CatchUpBy;

import java.util.BitSet;

/// The method and cost of bringing a peer's log in line with another. Depending on how far the logs
/// have diverged, the transfer consists of operations, changed state entries or a full checkpoint.
///
/// @param missedOperations the number of operations that only the other log has
/// @param transferredItems the number of operations or entries to transfer
record CatchUp(CatchUpBy method, int missedOperations, int transferredItems) {

    static CatchUp between(OperationLog from, OperationLog to, SharedLog settings) {
        int common = from.commonPrefixLength(to);
        int missed = to.length() - common;
        int different = missed + from.length() - common;
        if (different <= settings.gap()) {
            return new CatchUp(CatchUpBy.OPERATIONS, missed, different);
        }
        if (different <= settings.history()) {
            var changed = new BitSet();
            markChangedEntries(changed, from, common, settings.entries());
            markChangedEntries(changed, to, common, settings.entries());
            return new CatchUp(CatchUpBy.DELTAS, missed, changed.cardinality());
        }
        return new CatchUp(
                CatchUpBy.CHECKPOINT,
                missed,
                settings.entries() + to.length() % settings.checkpoint());
    }

    /// Marks the state entries changed by the operations from position `first` on.
    private static void markChangedEntries(
            BitSet changed, OperationLog log, int first, int entries) {
        for (int i = log.epochs().size() - 1; i >= 0 && log.epochEnd(i) > first; i--) {
            var epoch = log.epochs().get(i);
            long name = Hash.of(epoch.number(), epoch.by());
            for (int number = Math.max(first, epoch.from()); number < log.epochEnd(i); number++) {
                changed.set((int) Long.remainderUnsigned(Hash.of(name, number), entries));
            }
        }
    }
}

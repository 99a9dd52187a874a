package io.faultline.model.peer;

import io.faultline.model.observation.PeerObserved.Remedy;
import io.faultline.model.observation.PeerObserved.Trouble;

import java.util.BitSet;

/// The state of one problem that a [Peer] is trying to resolve, such as a network partition: the
/// affected peers, the current remedy and the number of remedies that have failed.
final class PeerIncident {

    final long number;
    final Trouble trouble;
    final BitSet affectedPeers;
    final boolean remediesHang;
    final long detectedAt;
    Remedy remedy;
    int failedRemedies;
    long remedyStartedAt;
    boolean isExhausted;
    Outcome outcome = Outcome.OPEN;

    /// The outcome of the current remedy.
    enum Outcome {
        OPEN,
        SUCCEEDED,
        FAILED
    }

    /// @param number the sequence number among the peer's incidents
    /// @param remediesHang whether every remedy hangs until its timeout
    /// @param detectedAt the detection time; all times are in nanoseconds on the node's monotonic
    ///   clock
    PeerIncident(
            long number,
            Trouble trouble,
            BitSet affectedPeers,
            Remedy remedy,
            boolean remediesHang,
            long detectedAt) {
        this.number = number;
        this.trouble = trouble;
        this.affectedPeers = affectedPeers;
        this.remedy = remedy;
        this.remediesHang = remediesHang;
        this.detectedAt = detectedAt;
    }
}

package io.faultline.model.prediction;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.cluster.Node;
import io.faultline.model.observation.PredictionObserved.FailureAvoided;
import io.faultline.model.observation.PredictionObserved.FailureMissed;

import java.util.HashSet;
import java.util.Set;

/// A planned machine failure in a scenario with failure prediction. Tracks which nodes have moved
/// off their machines in time, and so avoid it.
public final class UpcomingFailure {

    private final Set<Node> movedNodes = new HashSet<>(); // asked for members, never iterated

    /// Records that a node has moved to another machine.
    void markAvoidedBy(Node node) {
        movedNodes.add(node);
    }

    /// Whether a node has moved off the failing machine.
    public boolean isAvoidedBy(Node node) {
        return movedNodes.contains(node);
    }

    /// Records in the trace, at the time of the failure, whether a node has avoided it.
    ///
    /// @return whether the node was still on the machine
    public boolean observeWhetherHit(Node node) {
        boolean hits = !isAvoidedBy(node);
        Kronos.observe(hits ? new FailureMissed(node.id()) : new FailureAvoided(node.id()));
        return hits;
    }
}

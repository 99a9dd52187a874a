package io.faultline.model.network;

import io.faultline.model.cluster.Hosted;
import io.faultline.model.observation.MemberObserved.SelfStopCause;

/// Something that lives on a node and shares its fate.
public interface Resident extends Hosted {

    /// Told, in the event of the crash, that the node has crashed.
    default void nodeCrashed() {}

    /// Told, after that of the crash, that the power is gone now too: until then, only what ran on
    /// the node had been killed.
    default void nodeLosesPower() {}

    /// Told, in the event of the wipe and after that of the crash, that all is lost which the node
    /// stored.
    default void nodeWiped() {}

    /// Told, in the event of the restart, that the node has started again.
    default void nodeRestarted() {}

    /// Told, in the event of the change, that the node's clock was set or goes at another rate. Its
    /// timers are taken care of.
    default void clockChanged() {}

    /// Told, in the event in which that begins, that the node stops in good order as soon as all on
    /// it are [at rest][#isAtRest].
    default void nodeIsToStop() {}

    /// Called when a graceful stop ends before the node has stopped.
    default void nodeStopCancelled() {}

    /// Whether nothing is left to do before the node can stop.
    default boolean isAtRest() {
        return true;
    }

    /// Whether it is still loading its state after a start of the node.
    default boolean isRestoring() {
        return false;
    }

    /// Whether it does its part again after a start of the node, as a readiness probe reports it.
    default boolean isReady() {
        return !isRestoring();
    }

    /// Whether it passes its health check; without one, whether it is ready.
    default boolean isHealthy() {
        return isReady();
    }

    /// Told, in the event of the stop, that the node has done what it had to do and stops.
    default void nodeLeaves() {}

    /// Told, in the event of the pause, that the node is paused. Its events wait.
    default void nodePaused() {}

    /// Told, in the event in which it finds out, that the member on this node has reason to stop
    /// itself: a member that leads from here must do so no longer.
    default void stepDown(SelfStopCause cause) {}
}

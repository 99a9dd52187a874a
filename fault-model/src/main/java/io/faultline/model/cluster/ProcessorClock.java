package io.faultline.model.cluster;

import io.faultline.kernel.Timer;
import io.faultline.model.Turn;

/// A clock that counts the work of one of a node's processors. It runs slowly while the node is
/// slow, and stops while it is paused.
public record ProcessorClock(Node node) {

    /// The nanoseconds of work that the processor could have done since the run began.
    public long workNanos() {
        return node.workDone();
    }

    /// Makes a call after some nanoseconds of work.
    ///
    /// @param call posts exactly one event
    public Timer after(long nanos, Runnable call) {
        return node.compute(nanos, Turn.DELIVERY.ofNobody(), call);
    }
}

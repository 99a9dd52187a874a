package io.faultline.model.cluster;

import io.faultline.model.Definition;

/// The queueing discipline with which a simulated node serves client operations: in one queue with
/// its other work, or concurrently.
public enum Discipline {
    @Definition(
            "operations share one queue with all other work on their node, so each delays the"
                    + " other")
    QUEUE,
    @Definition("operations run concurrently and do not delay other work")
    CONCURRENT
}

package io.faultline.model.cluster;

import io.faultline.model.Definition;

/// How a node serves the operations of clients.
public enum Discipline {
    @Definition(
            "operations share one queue with all other work on their node, so each delays the"
                    + " other")
    QUEUE,
    @Definition("operations run concurrently and do not delay other work")
    CONCURRENT
}

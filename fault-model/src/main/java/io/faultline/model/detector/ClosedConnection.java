package io.faultline.model.detector;

import io.faultline.model.Definition;

/// What those who ask a partition make of it that its process is gone and its machine has closed
/// the connections.
public enum ClosedConnection {
    @Definition("the watcher does not notice")
    UNNOTICED,
    @Definition("the shard is probed immediately, which starts the response timeout")
    ASKED,
    @Definition(
            "the shard's machine refuses each probe immediately, which counts as a missed probe")
    REFUSED
}

package io.faultline.model.detector;

import io.faultline.model.Definition;

/// How a probing failure detector reacts when a shard's process dies and the OS of its machine
/// closes the connections.
public enum ClosedConnection {
    @Definition("the watcher does not notice")
    UNNOTICED,
    @Definition("the shard is probed immediately, which starts the response timeout")
    ASKED,
    @Definition(
            "the shard's machine refuses each probe immediately, which counts as a missed probe")
    REFUSED
}

package io.faultline.model.observation;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;

/// Trace events about the system calls of programs. They are frequent, so they are recorded only on
/// request.
public sealed interface SystemCallObserved extends OfPart {

    /// The host of the program.
    NodeId node();

    @Definition("with `observe.systemCalls`, a program has created a file or directory")
    record FileCreated(NodeId node, String file) implements SystemCallObserved {}

    @Definition("with `observe.systemCalls`, a program has renamed a file or directory")
    record FileRenamed(NodeId node, String file, String to) implements SystemCallObserved {}

    @Definition("with `observe.systemCalls`, a program has deleted a file or directory")
    record FileDeleted(NodeId node, String file) implements SystemCallObserved {}

    @Definition("with `observe.systemCalls`, a program calls fsync or msync on a file or directory")
    record FsyncStarted(NodeId node, String file) implements SystemCallObserved {}

    @Definition("with `observe.systemCalls`, an fsync or msync is about to return")
    record FsyncFinished(NodeId node, String file) implements SystemCallObserved {}

    /// @param port the server's port
    @Definition(
            "with `observe.systemCalls`, a TCP connection to or from another host is established;"
                    + " recorded at both ends")
    record ConnectionOpened(NodeId node, NodeId peer, int port) implements SystemCallObserved {}
}

package io.faultline.model.fault;

import java.util.List;
import java.util.stream.Stream;

/// Marks a kind of [Fault] that acts on the sockets or name lookups of programs. A scenario without
/// programs must not use it.

public interface ProgramFault {
    /// The kinds that a swarm generates for programs by default, besides the faults of connections
    /// and DNS. A service with one database must survive them without data loss.
    List<String> DEFAULT_SWARM_KINDS =
            List.of(
                    "crash",
                    "kill",
                    "graceful-stop",
                    "pause",
                    "slow-node",
                    "slow-disk",
                    "clock-skew",
                    "isolation",
                    "network-split",
                    "clogged-link",
                    "message-loss",
                    "message-delay");

    /// The same for a Compose project.
    List<String> COMPOSE_SWARM_KINDS =
            Stream.concat(DEFAULT_SWARM_KINDS.stream(), Stream.of("address-change")).toList();
}

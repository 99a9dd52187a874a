package io.faultline.model.fault;

import io.faultline.model.Door;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;

/// Extension point for custom node roles, such as leader, by which faults select their targets. An
/// implementation is a record that a scenario file names by its class: `role: com.acme.Leader`.
@Door
public non-sealed interface OwnRole extends NodeRole {

    /// Whether the node currently has this role.
    boolean isPlayedBy(Node node, World world);
}

package io.faultline.scenario.format;

import java.util.List;

/// A setting that gives names to groups of nodes. In the settings that are bound after it, the name
/// of a group stands for its members in every list of nodes.
@FunctionalInterface
public interface NodeGroups {

    /// The nodes that a name stands for; empty if the name is unknown.
    List<String> hosts(String name);
}

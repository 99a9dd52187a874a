package io.faultline.scenario.format;

import java.util.List;

/// A scenario setting that defines named groups of nodes. In the settings that are parsed after it,
/// a group's name in any list of nodes expands to the group's members.
@FunctionalInterface
public interface NodeGroups {

    /// The nodes that a name stands for; empty if the name is unknown.
    List<String> expandName(String name);
}

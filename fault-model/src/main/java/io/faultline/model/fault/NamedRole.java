package io.faultline.model.fault;

/// A reference by name to a program role, such as `leader`, that the scenario defines with a
/// [RoleRule]. Faults use roles to select their target nodes.
public record NamedRole(String name) implements NodeRole {

    @Override
    public String toString() {
        return name;
    }
}

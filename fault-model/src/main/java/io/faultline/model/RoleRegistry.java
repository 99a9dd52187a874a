package io.faultline.model;

/// Looks up whether a simulated program currently has a named role, such as leader.
public interface RoleRegistry {

    /// Whether the named program has the role now.
    boolean hasRole(String role, String program);
}

package io.faultline.model.replication;

import io.faultline.model.Definition;

/// The setting for which replicas a client sends a read or write to: all, or only as many as the
/// consistency level requires.
public enum Asked {
    @Definition("all replicas")
    ALL,
    @Definition("only as many replicas as must respond, chosen at random")
    ENOUGH
}

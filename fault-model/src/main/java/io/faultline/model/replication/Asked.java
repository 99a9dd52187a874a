package io.faultline.model.replication;

import io.faultline.model.Definition;

/// To which replicas clients send what they want.
public enum Asked {
    @Definition("all replicas")
    ALL,
    @Definition("only as many replicas as must respond, chosen at random")
    ENOUGH
}

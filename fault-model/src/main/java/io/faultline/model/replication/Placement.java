package io.faultline.model.replication;

import io.faultline.model.Definition;

/// The policy that chooses which shards hold the replicas of a key.
public enum Placement {
    @Definition("shards with consecutive ranks")
    IN_ORDER,
    @Definition(
            "random shards. If many nodes fail at once, some key probably loses all its replicas")
    RANDOM,
    @Definition(
            "one of a few fixed sets of shards. Data loss is less likely, but larger when it"
                    + " happens")
    COPYSETS
}

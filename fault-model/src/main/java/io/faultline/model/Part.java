package io.faultline.model;

/// A pluggable feature of the modelled cluster's protocol, such as checkpointing. It installs its
/// actors into the system and subscribes them to the events that they need.
///
/// A part is usually an immutable settings record, shared by concurrent runs; the actors hold the
/// state of a run. Parts are installed, started and notified in the order of `Protocol.parts`.
public interface Part {

    /// Creates the part's actors, and registers callbacks for when the shards exist and when the
    /// run starts. At this point nodes and the coordinator exist, but shards do not, so these
    /// actors learn of a node's crash or restart before its shards do.
    void install(PartContext context);
}

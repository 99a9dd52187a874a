package io.faultline.model.cluster;

/// The cost and type of one client operation on a simulated shard.
///
/// @param nanos its service time on a node
/// @param writes true for a write, false for a read
public record Work(long nanos, boolean writes) {}

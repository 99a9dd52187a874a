package io.faultline.report.impact;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.PartitionId;

/// An uninterrupted outage of one shard that lasted longer than the scenario's SLO (`expect.slo`).
///
/// @param entry the index of the trace entry that shows it first
/// @param failedRequests how many requests to the shard failed during it
public record LongOutage(
        PartitionId shard, SimTime from, SimTime to, int entry, long failedRequests) {}

package io.faultline.report.impact;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The cost of a run's faults to its users. The components are the fields of `impact` in
/// `result.json` and `runs.ndjson`.
///
/// @param shards how many shards the system has
/// @param slo the longest outage that the scenario accepts
/// @param availability the fraction of the stated phases in which a shard was available, averaged
///   over shards
/// @param longestOutage the longest uninterrupted outage of one shard, whichever faults caused it
/// @param requests how many requests ended in those phases; 0 without clients
/// @param failedRequests how many of them failed
/// @param leaderless the longest time without a leader; empty if members elect none
/// @param lost the data that was lost
/// @param faults one row for each fault that was injected, in the order of the scenario, and then
///   one for harm that no fault explains, if there was any
public record Impact(
        int shards,
        Duration slo,
        double availability,
        Duration longestOutage,
        long requests,
        long failedRequests,
        Optional<Duration> leaderless,
        DataLoss lost,
        List<FaultImpact> faults) {

    public Impact {
        faults = List.copyOf(faults);
    }

    /// Whether some shard was unavailable for longer than `slo`.
    public boolean exceedsSlo() {
        return longestOutage.compareTo(slo) > 0;
    }
}

package io.faultline.model.entity;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// How busy the workers of one replica of a service were. This type is not part of the supported
/// API.
///
/// @param seconds those of the run in which all of them were busy at some time
public record WorkerLoad(
        String service,
        String host,
        int workers,
        SortedMap<Integer, Second> seconds,
        Optional<Kills> kills,
        Optional<ColdCache> cache) {
    /// What a worker does while it waits for nothing.
    public static final String OWN_WORK = "";

    /// The restarts by its liveness probe.
    public record Kills(long firstNanos, int count, int probes, Duration timeout) {}

    /// The requests that it has looked up in a cache that a restart had emptied.
    ///
    /// @param usualMisses the share that misses the full cache
    public record ColdCache(long requests, long misses, double usualMisses) {}

    /// @param exhaustedNanos for how long no worker was idle
    /// @param nanosByWait the time that workers spent meanwhile, by the host or the pool for which
    ///   they waited
    public record Second(long exhaustedNanos, int longestQueue, Map<String, Long> nanosByWait) {}
}

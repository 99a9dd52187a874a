package io.faultline.model.leadership;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Part;

import java.time.Duration;

/// The scenario setting that selects how the simulated cluster chooses its leader.
///
/// The leader is either the fixed coordinator or one of the members, which are the nodes that host
/// shards. A member that leads runs a coordinator for its term. If it crashes or is cut off,
/// another member takes over, and the old leader keeps acting until it learns of that.
public sealed interface Leadership extends Part
        permits Fixed, Election, LowestId, RingOrder, ViewOrder, Lease {

    /// The longest time from the loss of a leader until its successor acts. A random duration
    /// counts with its maximum, or its 99.9th percentile if it is unbounded.
    Duration maxLeaderlessTime();

    /// The maximum of a distribution, or its 99.9th percentile if it is unbounded.
    static Duration upperBound(Distribution span) {
        double max = span.max();
        return Duration.ofNanos(
                Distribution.spanOf(Double.isFinite(max) ? max : span.quantile(0.999)));
    }
}

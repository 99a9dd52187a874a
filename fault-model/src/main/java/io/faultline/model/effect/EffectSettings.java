package io.faultline.model.effect;

import io.faultline.model.cluster.NodeId;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// What the comparison of effects needs to know of a scenario.
///
/// @param databases the hosts whose tables are read
/// @param serviceNames gives the replicas of a program one name
/// @param settleWithin for how long a difference must last
/// @param reportsError tells an error by the beginning of a response's body

public record EffectSettings(
        List<NodeId> databases,
        UnaryOperator<String> serviceNames,
        Duration settleWithin,
        Predicate<byte[]> reportsError) {

    /// The host from which the databases are read.
    public static final NodeId HOST = new NodeId("faultline-effects");
}

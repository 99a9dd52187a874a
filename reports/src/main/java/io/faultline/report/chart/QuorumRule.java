package io.faultline.report.chart;

import io.faultline.model.quorum.Census;
import io.faultline.model.quorum.Quorum;

import java.util.function.IntBinaryOperator;

/// How a system computes its quorum, which no observation states.
///
/// @param needed from the number of units and of the failed ones; 0 if no quorum is required
record QuorumRule(IntBinaryOperator needed, boolean countsSuspected) {
    QuorumRule(Quorum quorum, Census census) {
        this(
                (shards, failed) -> quorum.needed(Math.max(1, census.total(shards, failed))),
                census.suspected() == Census.Suspected.ACTIVE);
    }

    int needed(int units, int failed) {
        return needed.applyAsInt(units, failed);
    }
}

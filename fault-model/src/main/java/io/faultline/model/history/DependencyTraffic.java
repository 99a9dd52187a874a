package io.faultline.model.history;

import java.time.Duration;
import java.util.Optional;

/// The attempts from one host to another, with what the scenario says about the two.
///
/// @param caller the name of the program or declared client that sent them
/// @param callee the name of the program that they went to
/// @param isAmongReplicas whether both hosts run the same code. Their messages need not be requests
///   and responses
/// @param timeout that of a declared client
public record DependencyTraffic(
        String caller,
        String callee,
        boolean isAmongReplicas,
        Optional<Duration> timeout,
        AttemptSeries series) {

    /// Whether the hosts belong to different programs, even if these run the same code.
    public boolean isBetweenPrograms() {
        return !caller.equals(callee);
    }
}

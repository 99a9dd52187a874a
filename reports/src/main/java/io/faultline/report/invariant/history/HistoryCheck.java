package io.faultline.report.invariant.history;

import io.faultline.model.Kind;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The consistency checks that can be applied to a run's client history, such as linearizability or
/// snapshot isolation. Each constant is named after the guarantee that it checks.
public enum HistoryCheck {
    NO_ACKNOWLEDGED_WRITE_LOST(Durability::check),
    LINEARIZABLE(Linearizability::check),
    AT_LEAST_ONCE(Delivery::checkAtLeastOnce),
    AT_MOST_ONCE(Delivery::checkAtMostOnce),
    EXACTLY_ONCE(Delivery::checkExactlyOnce),
    ORDER_PER_KEY(OrderPerKey::check),
    READ_YOUR_WRITES(ReadYourWrites::check),
    CONVERGENCE(CopyConvergence::check),
    CONSERVED_TOTAL(ConservedTotal::check),
    READ_COMMITTED(IsolationLevel.READ_COMMITTED::check),
    SNAPSHOT_ISOLATION(IsolationLevel.SNAPSHOT_ISOLATION::check),
    SERIALIZABLE(IsolationLevel.SERIALIZABLE::check),
    STRICT_SERIALIZABLE(IsolationLevel.STRICT_SERIALIZABLE::check);

    private final Function<ClientHistory, HistoryCheckResult> checker;

    HistoryCheck(Function<ClientHistory, HistoryCheckResult> checker) {
        this.checker = checker;
    }

    /// @param name as in a scenario, such as `exactly-once`
    public static Optional<HistoryCheck> named(String name) {
        return Arrays.stream(values()).filter(it -> Kind.name(it).equals(name)).findFirst();
    }

    /// Checks all calls of a run.
    public HistoryCheckResult check(ClientHistory history) {
        if ((this == LINEARIZABLE || this == ORDER_PER_KEY)
                && history.histories().stream()
                        .anyMatch(it -> history.serviceAssignsIds(it.object()))) {
            return new HistoryCheckResult(
                    List.of(),
                    false,
                    "this check needs ids that the client chooses; store and list $id, instead of"
                            + " saving the id of the service");
        }
        return checker.apply(history);
    }
}

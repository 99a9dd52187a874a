package io.faultline.model.recovery;

import io.faultline.model.listener.Subscribers;
import io.faultline.model.quorum.View;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The state shared by the successive coordinators of a run: the subscribers, the injected recovery
/// faults, and the state of the latest coordinator, which its successor inherits.
///
/// This models a replicated log of decisions: a decision takes effect only when it is replicated,
/// so a superseded coordinator decides nothing, even before it learns of its successor.
public final class Succession {

    private final Subscribers subscribers = new Subscribers();
    private final List<Hazard> recoveryFaults = new ArrayList<>();
    private List<Prevention> suppressedFailures = List.of();
    private Optional<Legacy> latestCoordinator = Optional.empty();

    /// The state of a coordinator that has taken office.
    record Legacy(View view, CoordinatorTerm term) {}

    Subscribers subscribers() {
        return subscribers;
    }

    /// The active faults that make recoveries fail.
    List<Hazard> recoveryFaults() {
        return recoveryFaults;
    }

    /// The failures that are suppressed in this run.
    List<Prevention> suppressedFailures() {
        return suppressedFailures;
    }

    void suppressFailures(List<Prevention> failures) {
        suppressedFailures = List.copyOf(failures);
    }

    /// The state of the latest coordinator, if there has been one.
    Optional<Legacy> latestCoordinator() {
        return latestCoordinator;
    }

    /// Records that a coordinator takes office, unless one with a later term already has.
    void enter(View view, CoordinatorTerm mandate) {
        if (latestCoordinator.filter(legacy -> legacy.term.term() > mandate.term()).isEmpty()) {
            latestCoordinator = Optional.of(new Legacy(view, mandate));
        }
    }

    /// Whether the coordinator of this term has no successor.
    boolean isLatestTerm(CoordinatorTerm mandate) {
        return latestCoordinator.filter(legacy -> legacy.term == mandate).isPresent();
    }
}

package io.faultline.scenario.campaign;

import java.util.Optional;
import java.util.function.Supplier;

/// The strategy of a [Campaign]: chooses the next simulation runs, consumes their results and
/// decides when to stop.
///
/// Runs are planned in rounds. The runs of a round are fixed, so they can execute in parallel;
/// their results determine the next round. Results are delivered in plan order, so a planner that
/// depends only on them is deterministic regardless of parallelism or resumption.
///
/// It is called by one thread at a time.
public interface Planner {

    /// Plans the next round; an empty one ends the campaign. Called once all results of the
    /// previous round have been delivered.
    ///
    /// @return the tasks, whose (cell, seed) pairs must be unique across all rounds; the iterable
    ///   may be infinite, and must yield the same tasks on every iteration
    Iterable<Task> nextRound();

    /// Receives the result of the round's next run.
    ///
    /// @param run loads the record, which can be slow; need not be called
    /// @return the reason to stop, or empty to continue
    Optional<Campaign.Ending> onResult(Supplier<RunRecord> run);
}

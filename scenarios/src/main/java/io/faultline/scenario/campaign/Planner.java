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
/// A planner may keep part of a record out of the log, and have the run repeated when it needs that
/// part and no longer has it.
///
/// It is called by one thread at a time, except for [#toLog].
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

    /// Like [#onResult], for a record that has not been through the log, and so is whole.
    default Optional<Campaign.Ending> onWholeResult(RunRecord run) {
        return onResult(() -> run);
    }

    /// What the log keeps of a record.
    default RunRecord toLog(RunRecord run) {
        return run;
    }

    /// Hands out a logged run that is to be executed again, before any new run.
    default Optional<Task> nextRepetition() {
        return Optional.empty();
    }

    /// Receives the whole record of a repetition that had the same events as the logged run.
    default void onRepeated(RunRecord run) {}

    /// Is told that no more results will come. It may still ask for repetitions.
    default void onLastResult() {}
}

package io.faultline.model.recovery;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.Suspicions;
import io.faultline.model.recovery.RecoverySettings.Stops;

import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;

/// The part of a controller that has partitions refuse operations while others are recovered. What
/// is not said otherwise holds where no recovery waits for operations in flight.
interface Pauses {

    /// Pauses of all, or of the one that is recovered, as the settings have it.
    ///
    /// @param suspicions who has failed
    /// @param earlier a number that no pause of an earlier term exceeds
    /// @param timedOut what is done when the time for operations in flight is over
    static Pauses of(
            RecoverySettings settings,
            Suspicions suspicions,
            CoordinatorContext context,
            long earlier,
            IntConsumer timedOut) {
        return settings.stops() == Stops.ALL
                ? new SharedPause(settings, suspicions, context, earlier, timedOut)
                : new PerShardPauses(suspicions.total(), context, earlier);
    }

    /// A recovery enters, and a pause begins if there is none.
    ///
    /// @return whether it may go ahead at once; if not, it will be among those that are released
    boolean enter(PartitionId recovered);

    /// Tells a partition whether operations are paused.
    void tell(PartitionId partition);

    /// A partition that had failed is healthy again. If there is a pause, it has not been told as
    /// long as it was failed; and if operations in flight are waited for, so are its own.
    default void back(PartitionId partition) {}

    /// A partition says that no operation is in flight there.
    ///
    /// @param pause the pause that it means
    /// @return the recoveries that may go ahead now
    default List<PartitionId> quiesced(PartitionId partition, long pause) {
        return List.of();
    }

    /// A partition need not be waited for any more.
    ///
    /// @return the recoveries that may go ahead now
    default List<PartitionId> notWaitedFor(PartitionId partition) {
        return List.of();
    }

    /// The time for operations in flight is over.
    ///
    /// @return the recoveries that need not wait any longer
    default List<PartitionId> timeOut(int pause) {
        return List.of();
    }

    /// A recovery leaves, which may end the pause.
    void leave(PartitionId recovered);

    /// Whether a recovery has entered and waits for operations in flight.
    default boolean isWaiting(PartitionId recovered) {
        return false;
    }

    /// The number of the newest pause of this term, from 1.
    default int number() {
        return 0;
    }

    /// Whether operations run as if there were no recoveries.
    boolean isOver();

    /// Whether operations were still in flight when the time for them was over.
    default boolean hasTimedOut() {
        return false;
    }

    /// Whether no operation is in flight, nor can become so.
    default boolean isQuiet() {
        return true;
    }

    /// How long operations in flight have been waited for, if any still are.
    default Duration draining() {
        return Duration.ZERO;
    }
}

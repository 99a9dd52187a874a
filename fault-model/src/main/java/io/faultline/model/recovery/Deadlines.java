package io.faultline.model.recovery;

import io.faultline.kernel.Timer;
import io.faultline.model.Turn;
import io.faultline.model.cluster.PartitionId;

import java.util.function.Consumer;

/// Timers for one purpose, one for each partition, by the clock of the controller's node.
final class Deadlines {

    private final CoordinatorContext context;
    private final String name;
    private final Consumer<PartitionId> passed;
    private final Timer[] timers;

    /// @param name what it is called in an event log that the time is over
    /// @param passed what is done then
    Deadlines(
            CoordinatorContext context, int partitions, String name, Consumer<PartitionId> passed) {
        this.context = context;
        this.name = name;
        this.passed = passed;
        this.timers = new Timer[partitions];
    }

    /// Sets the timer of a partition.
    void start(PartitionId partition, long nanos) {
        var callback = new Callback(name, partition, () -> passed.accept(partition));
        timers[partition.rank()] =
                context.host()
                        .clock()
                        .timer(nanos, Turn.TIMER.of(partition), () -> context.call(callback));
    }

    /// Calls it off.
    ///
    /// @return whether it was running
    boolean cancel(PartitionId partition) {
        var timer = timers[partition.rank()];
        return timer != null && timer.cancel();
    }

    /// Whether the timer of a partition, which was set before, has still to go off.
    boolean isRunning(PartitionId partition) {
        return timers[partition.rank()].isPending();
    }
}

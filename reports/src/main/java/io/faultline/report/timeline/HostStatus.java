package io.faultline.report.timeline;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;

/// The state of a host from one trace entry until its next change.
///
/// @param entry the trace index of the change
/// @param since its time in nanoseconds
/// @param life the latest, as far as it was known then
/// @param ports those on which the host listens
/// @param hang why none of its threads can run again
public record HostStatus(
        String host,
        int entry,
        long since,
        Machine machine,
        Optional<Life> life,
        SortedSet<Integer> ports,
        Optional<String> hang) {

    /// What faults have done to the machine.
    public enum Machine {
        ON,
        PAUSED,
        CRASHED,
        STOPPED
    }

    /// Whether its software has started and has not ended. It may be paused.
    public boolean isRunning() {
        return life.filter(it -> it.ending() == Life.Ending.RUNNING).isPresent();
    }

    /// Empty unless its software has exited, and has not started again.
    public OptionalInt exitCode() {
        return life.map(Life::exitCode).orElse(OptionalInt.empty());
    }

    /// Whether this change ended its software.
    public boolean hasEnded() {
        return machine == Machine.CRASHED
                || machine == Machine.STOPPED
                || life.filter(it -> it.exit() == entry).isPresent();
    }
}

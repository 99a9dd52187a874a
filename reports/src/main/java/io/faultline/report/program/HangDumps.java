package io.faultline.report.program;

import java.util.Optional;

/// The thread dumps taken automatically when a run showed signs of a hang or deadlock. They are not
/// trace events, so they do not affect the run's fingerprint.
///
/// @param atDeadlock when the first deadlock was observed
/// @param atDeadline when `programs-up` was due but did not hold
/// @param atEnd when the run ended with an unmet expectation or a stalled thread
public record HangDumps(
        Optional<HostStacks> atDeadlock,
        Optional<HostStacks> atDeadline,
        Optional<HostStacks> atEnd) {

    public static final HangDumps NONE =
            new HangDumps(Optional.empty(), Optional.empty(), Optional.empty());
}

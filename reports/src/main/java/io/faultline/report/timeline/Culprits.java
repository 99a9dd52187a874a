package io.faultline.report.timeline;

import io.faultline.kernel.Trace;

import java.util.List;
import java.util.function.Function;

/// The hosts or shards with which the pictures of a run begin, and what any of them was busy with.
///
/// @param names those that the mechanism and the violated check name, in this order
/// @param busyPeriods by name; they are worked out only for the lanes that are drawn
public record Culprits(List<String> names, Function<String, List<Busy>> busyPeriods) {
    public static final Culprits NONE = new Culprits(List.of(), _ -> List.of());

    /// More would push the other lanes off the screen.
    public static final int MAX_NAMES = 6;

    /// The most periods in one lane.
    public static final int MAX_PERIODS = 20;

    /// Work that led to the declaration of a failure.
    ///
    /// @param label a few words for the lane
    /// @param cause why the failure was declared, in whole sentences
    /// @param declaration its entry
    public record Busy(Interval period, String label, String cause, Trace.Entry declaration) {}
}

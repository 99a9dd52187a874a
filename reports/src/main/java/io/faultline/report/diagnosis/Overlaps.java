package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Spans of time that overlap, or touch each other.
public final class Overlaps {

    private Overlaps() {}

    /// What overlaps with each other, in groups of at least one.
    ///
    /// @param spans in order of their beginnings
    public static <T> List<List<T>> of(
            List<T> spans, Function<T, SimTime> from, Function<T, SimTime> to) {
        var groups = new ArrayList<List<T>>();
        var until = SimTime.ZERO;
        for (var span : spans) {
            if (groups.isEmpty() || from.apply(span).isAfter(until)) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(span);
            until = to.apply(span).isAfter(until) ? to.apply(span) : until;
        }
        return groups;
    }
}

package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Groups time intervals that overlap or touch, so that a diagnosis reports them as one finding.
public final class Overlaps {

    private Overlaps() {}

    /// Returns the non-empty groups of overlapping spans.
    ///
    /// @param spans sorted by start time
    public static <T> List<List<T>> group(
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

package io.faultline.report.program;

import io.faultline.kernel.SimTime;

import java.util.ArrayList;
import java.util.List;

/// Lays out the bars of a timeline lane by first-fit, so that overlapping intervals get different
/// rows. Intervals must be placed in order of their start.
final class RowLayout {

    private final List<SimTime> ends = new ArrayList<>();
    private final int limit;

    /// @param limit further intervals overlap in the last row
    RowLayout(int limit) {
        this.limit = limit;
    }

    int place(SimTime from, SimTime to) {
        for (int row = 0; row < ends.size(); row++) {
            if (!ends.get(row).isAfter(from)) {
                ends.set(row, to);
                return row;
            }
        }
        if (ends.size() < limit) {
            ends.add(to);
        }
        return ends.size() - 1;
    }

    int count() {
        return ends.size();
    }
}

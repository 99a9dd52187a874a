package io.faultline.report.program;

import io.faultline.kernel.SimTime;

import java.util.ArrayList;
import java.util.List;

/// Lays out the bars of a timeline lane by first-fit, so that overlapping intervals get different
/// rows. Intervals must be placed in order of their start.
final class RowLayout {

    private final List<SimTime> rowEndTimes = new ArrayList<>();
    private final int maxRows;

    /// @param maxRows further intervals overlap in the last row
    RowLayout(int maxRows) {
        this.maxRows = maxRows;
    }

    int assignRow(SimTime from, SimTime to) {
        for (int row = 0; row < rowEndTimes.size(); row++) {
            if (!rowEndTimes.get(row).isAfter(from)) {
                rowEndTimes.set(row, to);
                return row;
            }
        }
        if (rowEndTimes.size() < maxRows) {
            rowEndTimes.add(to);
        }
        return rowEndTimes.size() - 1;
    }

    int rowCount() {
        return rowEndTimes.size();
    }
}

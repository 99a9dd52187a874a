package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.program.Lane.Mark;

import java.util.ArrayList;
import java.util.List;

/// A bar in the row of the timeline that shows diagnoses.
///
/// @param tooltip its tooltip
public record FindingBar(SimTime from, SimTime to, String label, String tooltip) {

    private static final int HEIGHT = 18;
    private static final int MAX_ROWS = 8;

    /// One lane with all bars; none without bars.
    static List<Lane> toLanes(List<FindingBar> bars) {
        var rows = new RowLayout(MAX_ROWS);
        var marks = new ArrayList<Mark>();
        for (var bar : bars) {
            int y = 2 + rows.assignRow(bar.from, bar.to) * (HEIGHT + 2);
            marks.add(new Mark(bar.from, bar.to, y, HEIGHT, "f-queued", bar.label, bar::tooltip));
        }
        var lane = new Lane("findings", 2 + rows.rowCount() * (HEIGHT + 2));
        marks.forEach(lane::add);
        return bars.isEmpty() ? List.of() : List.of(lane);
    }
}

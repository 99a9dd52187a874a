package io.faultline.report.program;

import io.faultline.kernel.SimTime;
import io.faultline.report.html.Html;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;

/// One row of the HTML report's timeline, rendered as SVG bars and dots. Positions are percentages
/// of the run, so the row fits any screen and zooming only resizes one element. Neighbouring marks
/// are merged until the row fits its size budget.
final class Lane {

    private static final int MAX_COLUMNS = 2048;
    private static final int BYTES_PER_MARK = 110;

    /// A bar, or a dot if its height is 0.
    ///
    /// @param cssClass the CSS class that fills it
    /// @param label the text on it, if any
    /// @param tooltip its tooltip
    record Mark(
            SimTime from,
            SimTime to,
            int y,
            int height,
            String cssClass,
            String label,
            Supplier<String> tooltip) {}

    /// Marks that are drawn as one.
    private record Cluster(Mark first, SimTime to, int count) {

        Cluster mergedWith(Cluster next) {
            return new Cluster(first, next.to.isAfter(to) ? next.to : to, count + next.count);
        }
    }

    private record Cell(long column, int y, String cssClass) {}

    private final String name;
    private final int height;
    private final List<Mark> marks = new ArrayList<>();
    private final Html gridLines = Html.fragment();
    private boolean hasMergedMarks;

    Lane(String name, int height) {
        this.name = name;
        this.height = height;
    }

    void add(Mark mark) {
        marks.add(mark);
    }

    /// Adds a labelled horizontal line.
    void addGridLine(int y, String label) {
        gridLines.write(
                "<line class=\"s-grid\" x2=\"100%\" y1=\"%s\" y2=\"%s\"/>"
                        + "<text class=\"f-muted\" x=\"3\" y=\"%s\">%s</text>",
                y, y, y - 2, label);
    }

    int markCount() {
        return marks.size();
    }

    /// Whether neighbouring marks were merged when it was written.
    boolean hasMergedMarks() {
        return hasMergedMarks;
    }

    /// @param cursor a time to mark with a vertical line; none if the list is empty
    /// @param budget the bytes for its marks; neighbouring marks are merged until they fit
    void write(SimTime end, List<SimTime> cursor, int budget, Html html) {
        html.write(
                "<div class=\"lane\"><span>%s</span><svg width=\"100%\" height=\"%s\" role=\"img\""
                        + " aria-label=\"%s\">",
                name, height, name);
        html.appendRaw("<svg class=\"zoom\" overflow=\"visible\">");
        html.appendRaw(marks(end, budget));
        for (var time : cursor) {
            var x = formatPercent(fractionOfRun(time, end));
            html.write("<line class=\"s-bad\" x1=\"%s\" x2=\"%s\" y2=\"%s\"/>", x, x, height);
        }
        html.appendRaw("</svg>" + gridLines + "</svg></div>\n");
    }

    private String marks(SimTime end, int budget) {
        var clusters = marks.stream().map(mark -> new Cluster(mark, mark.to(), 1)).toList();
        for (int columns = MAX_COLUMNS; true; columns /= 2) {
            if ((long) clusters.size() * BYTES_PER_MARK <= budget || columns == 0) {
                var html = Html.fragment();
                clusters.forEach(cluster -> write(cluster, end, html));
                if (Excerpts.utf8Length(html.toString()) <= budget || columns == 0) {
                    hasMergedMarks = clusters.size() < marks.size();
                    return html.toString();
                }
            }
            clusters = mergeNeighbours(clusters, end, columns);
        }
    }

    private static List<Cluster> mergeNeighbours(List<Cluster> clusters, SimTime end, int columns) {
        var cells = new LinkedHashMap<Cell, Cluster>();
        for (var cluster : clusters) {
            var mark = cluster.first();
            long column = (long) (fractionOfRun(mark.from(), end) * columns);
            cells.merge(new Cell(column, mark.y(), mark.cssClass()), cluster, Cluster::mergedWith);
        }
        return List.copyOf(cells.values());
    }

    private static void write(Cluster cluster, SimTime end, Html html) {
        var mark = cluster.first();
        double from = fractionOfRun(mark.from(), end);
        var x = formatPercent(from);
        var title =
                mark.tooltip().get()
                        + (cluster.count() == 1
                                ? ""
                                : " (and " + Quantity.count(cluster.count() - 1) + " more)");
        if (mark.height() == 0) {
            html.write(
                    "<circle class=\"%s\" cx=\"%s\" cy=\"%s\" r=\"2.5\"><title>%s</title></circle>",
                    mark.cssClass(), x, mark.y(), title);
            return;
        }
        // A rectangle without width is not drawn; any other is visible by its outline.
        var width = formatPercent(Math.max(1e-7, fractionOfRun(cluster.to(), end) - from));
        html.write(
                "<rect class=\"%s\" x=\"%s\" y=\"%s\" width=\"%s\" height=\"%s\">"
                        + "<title>%s</title></rect>",
                mark.cssClass(), x, mark.y(), width, mark.height(), title);
        if (!mark.label().isEmpty()) {
            html.write(
                    "<svg x=\"%s\" width=\"%s\"><text x=\"4\" y=\"%s\">%s</text></svg>",
                    x, width, mark.y() + mark.height() / 2 + 4, mark.label());
        }
    }

    static double fractionOfRun(SimTime time, SimTime end) {
        return (double) time.nanos() / Math.max(1, end.nanos());
    }

    static String formatPercent(double fraction) {
        return BigDecimal.valueOf(Math.round(fraction * 1e7), 5)
                        .stripTrailingZeros()
                        .toPlainString()
                + "%";
    }
}

package io.faultline.report.chart;

import io.faultline.report.chart.Axes.Label;

import org.jfree.chart.renderer.xy.XYErrorRenderer;
import org.jfree.data.xy.XYIntervalSeries;
import org.jfree.data.xy.XYIntervalSeriesCollection;

import java.awt.BasicStroke;
import java.awt.geom.Ellipse2D;
import java.util.ArrayList;
import java.util.List;

/// An SVG line chart of a metric against the values of a swept setting. Each value has a point with
/// an error bar; the points are equally spaced.
///
/// @param unit the unit of the metric
/// @param points in the order of the setting's values
public record SweepChart(String title, ValueUnit unit, List<Point> points) {

    private static final int WIDTH = 400;
    private static final int HEIGHT = 210;
    private static final int GRID_LINES = 4;
    private static final double CHARACTER_WIDTH = 7;
    private static final double MARGIN = 0.06;

    /// A point of the line.
    ///
    /// @param label the value of the setting
    /// @param mean the value of the metric
    /// @param errorBarLow the lower end of its interval; the mean if there is no interval
    /// @param errorBarHigh the upper end
    public record Point(String label, double mean, double errorBarLow, double errorBarHigh) {}

    public SweepChart {
        points = List.copyOf(points);
    }

    /// The figure as an `svg` element.
    public String toSvg() {
        var series = new XYIntervalSeries(title);
        for (int i = 0; i < points.size(); i++) {
            var point = points.get(i);
            series.add(i, i, i, point.mean(), point.errorBarLow(), point.errorBarHigh());
        }
        var data = new XYIntervalSeriesCollection();
        data.addSeries(series);
        double last = Math.max(1, points.size() - 1);
        var domain = Axes.ascending(-last * MARGIN, last * (1 + MARGIN), axisLabels());
        double low = points.stream().mapToDouble(Point::errorBarLow).min().orElse(0);
        double high = points.stream().mapToDouble(Point::errorBarHigh).max().orElse(1);
        // Start the axis at 0, unless all points would then crowd at the top.
        double from = low > 0 && low < high / 2 ? 0 : low;
        double margin = high > from ? (high - from) * MARGIN : 1;
        var range =
                Axes.ascending(
                        from - margin,
                        high + margin,
                        Axes.steps(from, high + margin, GRID_LINES, unit));
        var plot = Axes.grid(domain, range, 6, 14);
        plot.setDomainGridlinesVisible(false);
        plot.setDataset(data);
        plot.setRenderer(errorBarRenderer());
        return FigureGraphics.svg(title, plot, WIDTH, HEIGHT);
    }

    /// As many axis labels as fit side by side.
    private List<Label> axisLabels() {
        int longest = points.stream().mapToInt(point -> point.label().length()).max().orElse(1);
        int room = (int) Math.max(2, (WIDTH - 60) / ((longest + 1) * CHARACTER_WIDTH));
        int step = Math.ceilDiv(points.size(), room);
        var labels = new ArrayList<Label>();
        for (int i = 0; i < points.size(); i += step) {
            labels.add(new Label(i, points.get(i).label()));
        }
        return labels;
    }

    private static XYErrorRenderer errorBarRenderer() {
        var renderer = new XYErrorRenderer();
        renderer.setDrawXError(false);
        renderer.setDefaultLinesVisible(true);
        renderer.setErrorPaint(Ink.MUTED.paint());
        renderer.setErrorStroke(new BasicStroke(1.2f));
        renderer.setSeriesPaint(0, Ink.CURVE_4.paint());
        renderer.setSeriesStroke(0, new BasicStroke(2));
        renderer.setSeriesShape(0, new Ellipse2D.Double(-3, -3, 6, 6));
        return renderer;
    }
}

package io.faultline.report.chart;

import org.jfree.chart.renderer.xy.XYErrorRenderer;
import org.jfree.data.xy.XYIntervalSeries;
import org.jfree.data.xy.XYIntervalSeriesCollection;

import java.awt.BasicStroke;
import java.awt.geom.Ellipse2D;
import java.util.List;

/// An SVG line chart of a metric against the values of a swept setting. Each value has a point with
/// an error bar.
///
/// @param unit the unit of the metric
/// @param points in the order of the setting's values
public record SweepChart(String title, ValueUnit unit, SettingAxis axis, List<Point> points) {

    private static final int WIDTH = 400;
    private static final int HEIGHT = 230;
    private static final int GRID_LINES = 4;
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
        var x = axis.positions();
        for (int i = 0; i < points.size(); i++) {
            var point = points.get(i);
            series.add(x[i], x[i], x[i], point.mean(), point.errorBarLow(), point.errorBarHigh());
        }
        var data = new XYIntervalSeriesCollection();
        data.addSeries(series);
        var domain = axis.draw(-MARGIN, 1 + MARGIN, WIDTH);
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

package io.faultline.report.chart;

import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

import java.awt.BasicStroke;
import java.util.List;
import java.util.OptionalDouble;

/// Plots a metric against the values of a tuned setting, and marks the current and the best value.
///
/// @param points in the order of the values
/// @param metricGoal the goal for the metric, if it has one
public record SettingCurve(
        String title,
        ValueUnit unit,
        SettingAxis axis,
        List<Point> points,
        OptionalDouble metricGoal) {

    private static final int WIDTH = 420;
    private static final int HEIGHT = 260;
    private static final int GRID_LINES = 5;
    private static final double MARGIN = 0.08;

    /// The metric at one value of the setting.
    public record Point(String label, double value, ParetoChart.Role role) {}

    public SettingCurve {
        points = List.copyOf(points);
    }

    /// The figure as an `svg` element.
    public String toSvg() {
        var x = axis.positions();
        double high = points.stream().mapToDouble(Point::value).max().orElse(0);
        high = Math.max(high, metricGoal.orElse(0));
        high = high > 0 ? high : 1;
        var domain = axis.draw(-MARGIN / 2, 1 + 2 * MARGIN, WIDTH);
        double top = high * (1 + 2 * MARGIN);
        var range = Axes.ascending(-high * MARGIN, top, Axes.steps(0, top, GRID_LINES, unit));
        var plot = Axes.grid(domain, range, 8, 8);
        double above = high * MARGIN;
        metricGoal.ifPresent(at -> {
            double left = domain.getLowerBound();
            plot.addAnnotation(
                    Mark.line(left, at, domain.getUpperBound(), at, Ink.TEXT, 1.5f, 6, 4));
            plot.addAnnotation(Mark.text(left, at + above, "goal", Ink.TEXT, 2));
        });

        var data = new XYSeriesCollection();
        var renderer = new XYLineAndShapeRenderer(false, true);
        renderer.setDrawOutlines(false);
        var line = new XYSeries("line");
        data.addSeries(line);
        renderer.setSeriesLinesVisible(0, true);
        renderer.setSeriesStroke(0, new BasicStroke(2));
        styleSeries(renderer, 0, ParetoChart.Role.FRONT);
        for (int i = 0; i < points.size(); i++) {
            var point = points.get(i);
            line.add(x[i], point.value());
            if (point.role() == ParetoChart.Role.TODAY || point.role() == ParetoChart.Role.BEST) {
                var marked = new XYSeries(point.role());
                marked.add(x[i], point.value());
                styleSeries(renderer, data.getSeriesCount(), point.role());
                data.addSeries(marked);
                plot.addAnnotation(
                        Mark.text(
                                x[i],
                                point.value() + above,
                                point.role().legendText(),
                                Ink.TEXT,
                                2));
            }
        }
        plot.setDataset(data);
        plot.setRenderer(renderer);
        return FigureGraphics.svg(title, plot, WIDTH, HEIGHT);
    }

    private static void styleSeries(
            XYLineAndShapeRenderer renderer, int series, ParetoChart.Role role) {
        renderer.setSeriesPaint(series, role.ink().paint());
        renderer.setSeriesShape(series, role.markerShape());
    }
}

package io.faultline.report.chart;

import io.faultline.report.chart.Axes.Label;
import io.faultline.report.chart.ParetoChart.Role;
import io.faultline.report.text.Quantity;

import org.jfree.chart.plot.XYPlot;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/// Plots a rate with its interval against the values of a tuned setting, on a logarithmic axis.
///
/// @param points in the order of the values
/// @param budget the highest rate that is allowed
public record RateCurve(String title, SettingAxis axis, List<Point> points, OptionalDouble budget) {

    private static final int WIDTH = 420;
    private static final int HEIGHT = 260;
    private static final int MAX_LABELS = 7;
    private static final double MARGIN = 0.4;
    private static final double SIDE = 0.05;

    /// All of its rates are positive.
    public record Point(String label, double low, double value, double high, Role role) {}

    /// The figure as an `svg` element.
    public String toSvg() {
        var extent =
                DoubleStream.concat(
                                points.stream()
                                        .flatMapToDouble(it -> DoubleStream.of(it.value, it.high)),
                                budget.stream())
                        .map(StrictMath::log10)
                        .summaryStatistics();
        double pad = Math.max(MARGIN, (extent.getMax() - extent.getMin()) / 10);
        double bottom = extent.getMin() - pad;
        double top = extent.getMax() + pad;
        double right = 1 + 3 * SIDE;
        var x = axis.positions();
        var domain = axis.draw(-SIDE, right, WIDTH);
        var range = Axes.ascending(bottom, top, decades(bottom, top));
        var plot = Axes.grid(domain, range, 8, 8);
        double above = (top - bottom) / 28;

        budget.ifPresent(it -> addLevel(plot, right, it, -above, "budget", Ink.BAD));
        for (int i = 0; i < points.size(); i++) {
            var point = points.get(i);
            double y = StrictMath.log10(point.value);
            if (i > 0) {
                plot.addAnnotation(
                        Mark.line(
                                x[i - 1],
                                StrictMath.log10(points.get(i - 1).value),
                                x[i],
                                y,
                                Role.FRONT.ink(),
                                2));
            }
            plot.addAnnotation(
                    Mark.line(
                            x[i],
                            Math.max(bottom, StrictMath.log10(point.low)),
                            x[i],
                            StrictMath.log10(point.high),
                            Role.FRONT.ink(),
                            1));
            boolean isMarked = point.role == Role.TODAY || point.role == Role.BEST;
            plot.addAnnotation(
                    Mark.cross(
                            x[i], y, isMarked ? 4 : 2, (isMarked ? point.role : Role.FRONT).ink()));
            if (isMarked) {
                plot.addAnnotation(
                        Mark.text(x[i], y + above, point.role.legendText(), Ink.TEXT, 5));
            }
        }
        return FigureGraphics.svg(title, plot, WIDTH, HEIGHT);
    }

    private static void addLevel(
            XYPlot plot, double right, double rate, double offset, String text, Ink ink) {
        double y = StrictMath.log10(rate);
        plot.addAnnotation(Mark.line(-SIDE, y, right, y, ink, 1.5f, 6, 4));
        plot.addAnnotation(Mark.text(-SIDE, y + offset, text, ink, 2));
    }

    private static List<Label> decades(double bottom, double top) {
        var labels = new ArrayList<Label>();
        int step = (int) Math.ceil((top - bottom) / MAX_LABELS);
        for (int decade = (int) Math.ceil(bottom / step) * step; decade <= top; decade += step) {
            var value = BigDecimal.ONE.scaleByPowerOfTen(decade);
            labels.add(
                    new Label(
                            decade,
                            decade < 0
                                    ? value.toPlainString()
                                    : Quantity.count(value.longValue())));
        }
        return labels;
    }
}

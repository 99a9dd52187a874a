package io.faultline.report.chart;

import io.faultline.report.chart.Axes.Label;

import org.jfree.chart.renderer.xy.XYStepRenderer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

import java.awt.BasicStroke;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/// An SVG chart that compares the empirical cumulative distributions (CDFs) of two samples of
/// durations, such as measured and predicted ones.
public record CdfChart(String title, Sample solidLineSample, Sample dashedLineSample) {

    private static final int WIDTH = 760;
    private static final int HEIGHT = 260;
    private static final int AXIS_LABELS = 8;
    private static final double MARGIN = 0.04;

    /// @param durationsNanos in nanoseconds, in any order; not empty
    public record Sample(String name, double[] durationsNanos) {}

    public CdfChart(String title, double[] measured, double[] predicted) {
        this(title, new Sample("measured", measured), new Sample("predicted", predicted));
    }

    /// The chart as a standalone SVG image, including its legend.
    public String standaloneSvg() {
        return FigureGraphics.alone(toSvg());
    }

    /// The figure as an `svg` element.
    public String toSvg() {
        var all =
                DoubleStream.concat(
                                Arrays.stream(solidLineSample.durationsNanos),
                                Arrays.stream(dashedLineSample.durationsNanos))
                        .summaryStatistics();
        double least = all.getMin();
        double most = all.getMax();
        double margin = Math.max(1, (most - least) * MARGIN);
        double from = least - margin;
        double to = most + margin;
        var data = new XYSeriesCollection();
        data.addSeries(cdfSeries(solidLineSample.name, solidLineSample.durationsNanos, from, to));
        data.addSeries(cdfSeries(dashedLineSample.name, dashedLineSample.durationsNanos, from, to));
        var domain = Axes.ascending(from, to, Axes.steps(from, to, AXIS_LABELS, ValueUnit.TIME));
        var range =
                Axes.ascending(
                        0,
                        1,
                        List.of(
                                new Label(0, "0 %"),
                                new Label(0.5, "50 %"),
                                new Label(0.9, "90 %"),
                                new Label(1, "100 %")));
        var plot = Axes.grid(domain, range, 10, 24);
        plot.setDataset(data);
        var renderer = new XYStepRenderer();
        renderer.setSeriesPaint(0, Ink.CURVE_2.paint());
        renderer.setSeriesStroke(0, new BasicStroke(2.5f));
        renderer.setSeriesPaint(1, Ink.CURVE_4.paint());
        renderer.setSeriesStroke(1, Mark.stroke(2, 7, 4));
        plot.setRenderer(renderer);
        double low = from + (to - from) * 0.72;
        plot.addAnnotation(
                Mark.text(low, 0.28, solidLineSample.name + ": solid line", Ink.CURVE_2, 0));
        plot.addAnnotation(
                Mark.text(low, 0.16, dashedLineSample.name + ": dashed line", Ink.CURVE_4, 0));
        return FigureGraphics.svg(title, plot, WIDTH, HEIGHT);
    }

    private static XYSeries cdfSeries(String name, double[] times, double from, double to) {
        var series = new XYSeries(name);
        series.add(from, 0);
        double[] sorted = times.clone();
        Arrays.sort(sorted);
        for (int i = 0; i < sorted.length; i++) {
            series.add(sorted[i], (i + 1.0) / sorted.length);
        }
        series.add(to, 1);
        return series;
    }
}

package io.faultline.report.chart;

import org.jfree.chart.axis.ValueAxis;
import org.jfree.chart.renderer.xy.XYStepRenderer;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

import java.awt.BasicStroke;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/// An SVG chart of a coverage-guided search's progress: features covered against runs executed.
///
/// @param featuresByRunCount the coverage after each run that increased it, keyed by the number of
///   runs
/// @param totalRuns the total number of runs
public record CoverageCurve(SortedMap<Long, Long> featuresByRunCount, long totalRuns) {

    private static final int WIDTH = 1040;
    private static final int HEIGHT = 300;
    private static final int GRID_LINES = 5;
    private static final double MARGIN = 1.06;

    public CoverageCurve {
        featuresByRunCount = Collections.unmodifiableSortedMap(new TreeMap<>(featuresByRunCount));
    }

    /// The figure as an `svg` element.
    public String toSvg() {
        var line = new XYSeries("coverage");
        line.add(0, 0);
        featuresByRunCount.forEach(line::add);
        double most = line.getMaxY();
        line.add(totalRuns, most);
        var renderer = new XYStepRenderer();
        renderer.setSeriesStroke(0, new BasicStroke(2));
        renderer.setSeriesPaint(0, ParetoChart.Role.FRONT.ink().paint());
        var plot = Axes.grid(createAxis(totalRuns), createAxis(most), 8, 8);
        plot.setDataset(new XYSeriesCollection(line));
        plot.setRenderer(renderer);
        return FigureGraphics.svg("Features covered, by number of runs", plot, WIDTH, HEIGHT);
    }

    private static ValueAxis createAxis(double most) {
        double top = Math.max(GRID_LINES, most) * MARGIN;
        return Axes.ascending(0, top, Axes.steps(0, top, GRID_LINES, ValueUnit.NUMBER));
    }
}

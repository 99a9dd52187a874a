package io.faultline.report.chart;

import io.faultline.report.chart.Axes.Label;

import org.jfree.chart.axis.NumberAxis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// The horizontal axis of a chart over the values of a setting.
///
/// @param sizes those of the values, if all of them have one. Otherwise they are equally spaced
public record SettingAxis(String setting, List<String> values, Optional<List<Double>> sizes) {
    /// Values that differ by this factor would crowd at one end of a linear axis.
    private static final double LOGARITHMIC_RATIO = 30;

    private static final double CHARACTER_WIDTH = 7;

    /// What the labels of the vertical axis and the margins take of a chart's width.
    private static final double SIDES = 120;

    private boolean isLogarithmic() {
        return sizes.filter(it ->
                        Collections.min(it) > 0
                                && Collections.max(it) >= LOGARITHMIC_RATIO * Collections.min(it))
                .isPresent();
    }

    /// Where each value lies, from 0 to 1.
    double[] positions() {
        boolean isLogarithmic = isLogarithmic();
        var raw =
                IntStream.range(0, values.size())
                        .mapToDouble(i -> sizes.map(it -> it.get(i)).orElse((double) i))
                        .map(it -> isLogarithmic ? StrictMath.log(it) : it)
                        .toArray();
        var range = DoubleStream.of(raw).summaryStatistics();
        double span = range.getMax() - range.getMin();
        return DoubleStream.of(raw)
                .map(it -> span == 0 ? 0 : (it - range.getMin()) / span)
                .toArray();
    }

    /// With the labels that fit side by side.
    NumberAxis draw(double from, double to, int width) {
        var positions = positions();
        var labels = new ArrayList<Label>();
        for (int i = 0; i < positions.length; i++) {
            var label = new Label(positions[i], values.get(i));
            if (labels.stream()
                    .allMatch(it ->
                            Math.abs(it.at() - label.at()) * (width - SIDES)
                                    >= ((it.text().length() + label.text().length()) / 2.0 + 1)
                                            * CHARACTER_WIDTH)) {
                labels.add(label);
            }
        }
        var axis = Axes.ascending(from, to, labels);
        Axes.title(axis, setting + (isLogarithmic() ? ", logarithmic" : ""));
        return axis;
    }
}

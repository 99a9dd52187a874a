package io.faultline.scenario.compare;

import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metric.Family;
import io.faultline.report.metric.Statistic;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/// A number that every run may have: a metric, if that is one number, or a statistic of it, such as
/// `detection.latency p99`.
///
/// @param name its name in results
public record Figure(String name) {

    /// The share of the runs that fail, of those that come to a conclusion.
    public static final Figure FAILING = new Figure("failing.runs");

    private static final MathContext FOUR_DIGITS = new MathContext(4);
    private static final int MANY = 10_000;

    /// What it counts.
    public enum Unit {
        TIME,
        SHARE,
        NUMBER
    }

    /// The metric, with the tags of a part of it.
    public String metric() {
        return name.substring(0, end());
    }

    /// The statistic, if the metric has samples.
    public Optional<Statistic> statistic() {
        var text = name.substring(end()).strip();
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Statistic.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// Tags may have spaces in them.
    private int end() {
        int space = name.indexOf(' ', name.indexOf('}') + 1);
        return space < 0 ? name.length() : space;
    }

    public Unit unit() {
        var statistic = statistic();
        if (statistic.isPresent()) {
            return statistic.get() == Statistic.Plain.COUNT ? Unit.NUMBER : Unit.TIME;
        }
        return this.equals(FAILING) || isShare() ? Unit.SHARE : Unit.NUMBER;
    }

    private boolean isShare() {
        int tags = name.indexOf('{');
        var whole = tags < 0 ? name : name.substring(0, tags);
        return Metric.all().stream()
                .anyMatch(metric -> metric.family() == Family.SHARE && metric.key().equals(whole));
    }

    /// A value of it, for people.
    public String written(double value) {
        return switch (unit()) {
            case TIME -> Quantity.time(Math.round(value));
            case SHARE -> Quantity.share(value);
            case NUMBER -> number(value);
        };
    }

    /// How much it changes, for people.
    public String change(double value) {
        var size = Math.abs(value);
        return (value < 0 ? "-" : "+")
                + (unit() == Unit.SHARE ? number(100 * size) + " points" : written(size));
    }

    private static String number(double value) {
        return Math.abs(value) >= MANY
                ? Quantity.count(Math.round(value))
                : BigDecimal.valueOf(value).round(FOUR_DIGITS).stripTrailingZeros().toPlainString();
    }

    @Override
    public String toString() {
        return name;
    }
}

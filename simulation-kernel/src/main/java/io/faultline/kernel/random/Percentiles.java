package io.faultline.kernel.random;

import java.util.List;

/// A measured distribution of which only some percentiles are known. Between two of them, the share
/// of larger values falls along a straight line on logarithmic scales. Below the first, values are
/// uniform from 0. The maximum keeps the share of one value.
///
/// If the last is not the 100th, a Pareto tail continues it.
///
/// @param points ascending in both percent and value, and not negative
/// @param count how many values were measured; 0 if that is unknown
/// @param areBuckets whether the points are the bounds of a histogram's buckets, within which
///   values are uniform, as Prometheus assumes
/// @param shape that of the tail; 0 for the one through the last two points, but at least
///   [#MIN_SHAPE]
public record Percentiles(List<Point> points, long count, boolean areBuckets, double shape)
        implements Distribution {

    /// A heavier tail would have no useful mean.
    public static final double MIN_SHAPE = 1.1;

    /// The values above the highest percentile, if the count is unknown.
    private static final int ASSUMED_ABOVE = 10;

    /// @param percent the share of all values that are at most `value`, from 0 to 100
    public record Point(double percent, double value) {}

    public Percentiles {
        points = List.copyOf(points);
        var before = new Point(0, 0);
        for (var point : points) {
            Require.finite("each value of points", point.value);
            if (!(point.percent >= before.percent
                    && point.percent <= 100
                    && point.value >= before.value)) {
                throw new IllegalArgumentException(
                        "percentiles must lie between p0 and p100, and their values must not fall; p%s is out of order"
                                .formatted(point.percent));
            }
            before = point;
        }
        if (before.percent == 0 || count < 0) {
            throw new IllegalArgumentException(
                    "percentiles need one above p0, and a count that is not negative");
        }
        Require.finite("shape", shape);
        if (shape != 0 && !(shape >= MIN_SHAPE)) {
            throw new IllegalArgumentException(
                    "shape must be at least %s; got %s".formatted(MIN_SHAPE, shape));
        }
    }

    /// Percentiles that a tool has stated.
    public Percentiles(List<Point> points, long count) {
        this(points, count, false, 0);
    }

    @Override
    public double quantile(double u) {
        Require.insideUnitInterval(u);
        var last = points.getLast();
        double percent = 100 * u;
        if (percent > last.percent) {
            return last.value * StrictMath.pow((1 - last.percent / 100) / (1 - u), 1 / tailShape());
        }
        int low = 0;
        int high = points.size() - 1;
        while (low < high) {
            int middle = (low + high) / 2;
            if (points.get(middle).percent < percent) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        var from = before(low);
        var to = points.get(low);
        if (isUniform(from, to)) {
            return from.value
                    + (to.value - from.value)
                            * (percent - from.percent)
                            / (to.percent - from.percent);
        }
        double fallen = StrictMath.log((100 - from.percent) / (100 - percent));
        return Math.min(
                to.value,
                from.value
                        * StrictMath.pow(
                                to.value / from.value, Math.min(1, fallen / fall(from, to))));
    }

    private boolean isUniform(Point from, Point to) {
        return areBuckets
                || from.value == 0
                || from.value == to.value
                || from.percent == to.percent;
    }

    /// The logarithm of the factor by which the share of larger values falls.
    private double fall(Point from, Point to) {
        double before = 100 - from.percent;
        double after =
                to.percent < 100
                        ? 100 - to.percent
                        : count == 0 ? before / ASSUMED_ABOVE : Math.min(before / 2, 100.0 / count);
        return StrictMath.log(before / after);
    }

    private Point before(int index) {
        return index == 0 ? new Point(0, 0) : points.get(index - 1);
    }

    /// Of the tail beyond the last point. Empty buckets before it are skipped.
    private double tailShape() {
        if (shape > 0) {
            return shape;
        }
        var last = points.getLast();
        for (var point : points.reversed()) {
            if (point.percent < last.percent && point.value < last.value && point.value > 0) {
                return Math.max(
                        MIN_SHAPE, fall(point, last) / StrictMath.log(last.value / point.value));
            }
        }
        return MIN_SHAPE;
    }

    @Override
    public double mean() {
        double sum = 0;
        for (int i = 0; i < points.size(); i++) {
            sum += sumBetween(before(i), points.get(i));
        }
        var last = points.getLast();
        if (last.percent < 100) {
            sum += (100 - last.percent) * last.value * tailShape() / (tailShape() - 1);
        }
        return sum / 100;
    }

    /// The mean of the values between two points, times their percentage.
    private double sumBetween(Point from, Point to) {
        if (isUniform(from, to)) {
            return (to.percent - from.percent) * (from.value + to.value) / 2;
        }
        double rise = StrictMath.log(to.value / from.value);
        double growth = rise - fall(from, to);
        double area = rise * (growth == 0 ? 1 : StrictMath.expm1(growth) / growth);
        return (100 - from.percent) * from.value * (1 + area) - (100 - to.percent) * to.value;
    }

    @Override
    public double min() {
        return points.stream()
                .filter(it -> it.percent == 0)
                .mapToDouble(Point::value)
                .max()
                .orElse(0);
    }

    @Override
    public double max() {
        return points.stream()
                .filter(it -> it.percent == 100)
                .mapToDouble(Point::value)
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }
}

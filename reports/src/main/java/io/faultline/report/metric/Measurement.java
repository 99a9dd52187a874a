package io.faultline.report.metric;

import java.util.List;
import java.util.OptionalDouble;

/// What a [Metric] found in a trace, or in many.
public sealed interface Measurement permits Samples, Tally, Most, Ratio, Frequency {

    /// Whether there was nothing to measure: what is empty neither holds nor violates anything.
    default boolean isEmpty() {
        return false;
    }

    /// The value of a statistic, in nanoseconds for samples; nothing if the measurement is empty or
    /// has no such statistic.
    OptionalDouble value(Statistic statistic);

    /// The measurement of all runs together. The order does not matter.
    ///
    /// @param parts measurements of one metric, at least one
    static Measurement merge(List<? extends Measurement> parts) {
        var sum = new MeasurementSum(parts.getFirst());
        parts.subList(1, parts.size()).forEach(sum::add);
        return sum.total();
    }
}

package io.faultline.scenario.search;

import io.faultline.report.chart.ValueUnit;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;

/// The distribution of one metric across the runs of a search. Each run contributes one value: its
/// longest duration, or its count, ratio or rate.
///
/// @param scale whether the values are durations, fractions or plain numbers
/// @param values the values of all runs
/// @param most the maximum value
/// @param seed the lowest seed of a run with the maximum value
record MetricDistribution(ValueUnit scale, Samples values, long most, long seed) {

    /// The fixed-point factor: fractions and plain numbers are stored in millionths.
    private static final double FIXED_POINT_SCALE = 1e6;

    /// The value of a run that measured something.
    static long valueOf(Measurement found) {
        return switch (found) {
            case Samples samples -> samples.percentile(100);
            case Tally(long count) -> Math.round(FIXED_POINT_SCALE * count);
            case Most(long number) -> Math.round(FIXED_POINT_SCALE * number);
            case Ratio(long hits, long of) -> Math.round(FIXED_POINT_SCALE * hits / of);
            case Frequency(long count, long micros) ->
                    Math.round(FIXED_POINT_SCALE * 1e6 * count / micros);
        };
    }

    static ValueUnit scale(Measurement found) {
        return switch (found) {
            case Samples _ -> ValueUnit.TIME;
            case Ratio _ -> ValueUnit.SHARE;
            case Tally _, Most _, Frequency _ -> ValueUnit.NUMBER;
        };
    }

    /// Whether the seed makes a difference.
    boolean variesBySeed() {
        return values.percentile(0) < most;
    }

    /// Formats a value for display.
    String format(long value) {
        return scale.format(scale == ValueUnit.TIME ? value : value / FIXED_POINT_SCALE);
    }
}

package io.faultline.scenario.search;

import io.faultline.report.chart.Scale;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// How a metric varies from run to run. Each run has one number: the longest of its times, or what
/// was counted in it.
///
/// @param scale what the numbers are
/// @param values those of all runs, in units of the scale
/// @param most the greatest of them
/// @param seed the lowest seed of a run with the greatest
record Spread(Scale scale, Samples values, long most, long seed) {

    /// A share, and a number that may have a fraction, are whole numbers of these parts.
    private static final double PARTS = 1e6;

    /// That of one run; nothing if there was nothing to measure.
    static Optional<Spread> of(long seed, Measurement found) {
        if (found.isEmpty()) {
            return Optional.empty();
        }
        long value =
                switch (found) {
                    case Samples samples -> samples.percentile(100);
                    case Tally(long count) -> Math.round(PARTS * count);
                    case Most(long number) -> Math.round(PARTS * number);
                    case Ratio(long hits, long of) -> Math.round(PARTS * hits / of);
                    case Frequency(long count, long micros) ->
                            Math.round(PARTS * 1e6 * count / micros);
                };
        return Optional.of(new Spread(scale(found), Samples.of(value), value, seed));
    }

    static Scale scale(Measurement found) {
        return switch (found) {
            case Samples _ -> Scale.TIME;
            case Ratio _ -> Scale.SHARE;
            case Tally _, Most _, Frequency _ -> Scale.NUMBER;
        };
    }

    /// That of all runs together, in whatever order they come.
    static Spread merge(List<Spread> parts) {
        var first =
                parts.stream()
                        .min(
                                Comparator.comparingLong((Spread it) -> -it.most)
                                        .thenComparing(Spread::seed))
                        .orElseThrow();
        var all = (Samples) Measurement.merge(parts.stream().map(Spread::values).toList());
        return new Spread(first.scale, all, first.most, first.seed);
    }

    /// Whether the seed makes a difference.
    boolean isVaried() {
        return values.percentile(0) < most;
    }

    /// One of the numbers as people write it.
    String text(long value) {
        return scale.text(scale == Scale.TIME ? value : value / PARTS);
    }
}

package io.faultline.scenario.lint;

import io.faultline.kernel.random.Distribution;
import io.faultline.scenario.format.Durations;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;

/// Duration helpers for lint rules: rounds durations to a few significant digits for messages and
/// suggested values, and converts a distribution's mean or minimum to a duration.
final class RoundedDurations {

    private RoundedDurations() {}

    /// With three significant digits: `1.27s`.
    static String formatRounded(Duration span) {
        return Durations.print(roundToSignificantDigits(span, 3, RoundingMode.HALF_UP));
    }

    /// Rounded up to two significant digits: `1.3s`.
    static String formatRoundedUp(Duration span) {
        return Durations.print(roundUpToTwoDigits(span));
    }

    /// Rounded down to two significant digits.
    static String formatRoundedDown(Duration span) {
        return Durations.print(roundToSignificantDigits(span, 2, RoundingMode.DOWN));
    }

    static Duration roundUpToTwoDigits(Duration span) {
        return roundToSignificantDigits(span, 2, RoundingMode.UP);
    }

    static Duration max(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }

    private static Duration roundToSignificantDigits(Duration span, int digits, RoundingMode mode) {
        long nanos =
                BigDecimal.valueOf(span.toNanos())
                        .round(new MathContext(digits, mode))
                        .longValueExact();
        return Duration.ofNanos(nanos);
    }

    static Duration mean(Distribution span) {
        return Duration.ofNanos(Distribution.spanOf(span.mean()));
    }

    static Duration minimum(Distribution span) {
        return Duration.ofNanos(Distribution.spanOf(span.min()));
    }
}

package io.faultline.benchmark;

import java.util.Locale;
import java.util.OptionalDouble;

/// A performance target of the scale benchmark, such as a minimum simulation speed or a maximum
/// heap size, together with the measured value.
///
/// @param isMinimum whether the bound is a minimum rather than a maximum
/// @param measuredValue the measured value; empty if it was not measured
record PerformanceTarget(
        String name, boolean isMinimum, double bound, String unit, OptionalDouble measuredValue) {

    static PerformanceTarget minimum(
            String name, double bound, String unit, OptionalDouble reached) {
        return new PerformanceTarget(name, true, bound, unit, reached);
    }

    static PerformanceTarget maximum(
            String name, double bound, String unit, OptionalDouble reached) {
        return new PerformanceTarget(name, false, bound, unit, reached);
    }

    private String verdict() {
        if (measuredValue.isEmpty()) {
            return "- unknown";
        }
        double value = measuredValue.getAsDouble();
        return (isMinimum ? value >= bound : value <= bound) ? "✓ met" : "✗ missed";
    }

    /// Formats the target, the measured value and whether the target was met.
    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%-10s %s %s %s %s%s",
                verdict(),
                name,
                isMinimum ? "≥" : "≤",
                formatNumber(bound),
                unit,
                measuredValue.isEmpty() ? "" : ": " + formatNumber(measuredValue.getAsDouble()));
    }

    /// Formats a number with about three significant digits.
    static String formatNumber(double value) {
        int digits = value < 0.1 ? 4 : value < 10 ? 2 : value < 100 ? 1 : 0;
        return String.format(Locale.ROOT, "%." + digits + "f", value);
    }
}

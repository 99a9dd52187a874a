package io.faultline.report.chart;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;

/// The unit of a charted value (duration, fraction or count), which determines how it is formatted.
public enum ValueUnit {
    /// A span of time, in nanoseconds.
    TIME,
    /// A fraction of a whole.
    SHARE,
    /// A count, or a mean of counts.
    NUMBER;

    private static final MathContext SIGNIFICANT_DIGITS = new MathContext(3);
    private static final double NO_DECIMALS_THRESHOLD = 1000;

    /// Formats a value in this unit.
    public String format(double value) {
        return switch (this) {
            case TIME -> Quantity.time(Math.round(value));
            case SHARE -> Quantity.share(value);
            case NUMBER ->
                    Math.abs(value) >= NO_DECIMALS_THRESHOLD || value == Math.rint(value)
                            ? Quantity.count(Math.round(value))
                            : BigDecimal.valueOf(value)
                                    .round(SIGNIFICANT_DIGITS)
                                    .stripTrailingZeros()
                                    .toPlainString();
        };
    }

    /// Formats a value without trailing zeros, for axis labels.
    String axisLabel(double value) {
        return format(value)
                .replaceFirst("\\.0+(?=s$)", "")
                .replaceFirst("(\\.\\d*?)0+(?=s$)", "$1");
    }
}

package io.faultline.report.chart;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;

/// What a number measures, which says how it is written for people.
public enum Scale {
    /// A span of time, in nanoseconds.
    TIME,
    /// A share of all.
    SHARE,
    /// How many there are, on average where it has a fraction.
    NUMBER;

    private static final MathContext DIGITS = new MathContext(3);
    private static final double FRACTIONS = 1000;

    /// A number in this scale.
    public String text(double value) {
        return switch (this) {
            case TIME -> Quantity.time(Math.round(value));
            case SHARE -> Quantity.share(value);
            case NUMBER ->
                    Math.abs(value) >= FRACTIONS || value == Math.rint(value)
                            ? Quantity.count(Math.round(value))
                            : BigDecimal.valueOf(value)
                                    .round(DIGITS)
                                    .stripTrailingZeros()
                                    .toPlainString();
        };
    }

    /// The same without zeros at its end, for labels.
    String label(double value) {
        return text(value).replaceFirst("\\.0+(?=s$)", "").replaceFirst("(\\.\\d*?)0+(?=s$)", "$1");
    }
}

package io.faultline.scenario.tune;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Says what a forecast rests on, and what would make it surer. No sentence has a full stop.
final class DataNotes {

    private DataNotes() {}

    /// Empty for a formula.
    static Optional<String> basis(Cause cause, double timeout) {
        var tail = cause.lengths().tail().orElse(null);
        if (tail == null) {
            return Optional.empty();
        }
        var text =
                "the length of each %s is known from %s, %s %s"
                        .formatted(
                                cause.lengths().noun(),
                                tail.isCountKnown()
                                        ? Quantity.count(tail.count(), "value")
                                        : "an unknown number of values, taken as "
                                                + Quantity.count(tail.count()),
                                tail.mostAbove(tail.end()) < 1 ? "up to" : "some above",
                                Quantity.time(Math.round(tail.end())));
        if (cause.extrapolates() && timeout > tail.end()) {
            text +=
                    "; beyond that, the interval assumes a Pareto tail of shape %s or more"
                            .formatted(twoDigits(tail.fit().heaviestShape()).toPlainString());
        }
        return Optional.of(text);
    }

    /// Empty for a formula.
    static Optional<String> toMeasure(Cause cause, double allowed) {
        return cause.lengths()
                .tail()
                .map(tail -> {
                    // Only more values move the bounds within the data.
                    double values = Math.max(cause.valuesToProve(allowed), 4.0 * tail.count());
                    return "about %s%s would settle it or narrow the range, which takes %s at the scenario's rate"
                            .formatted(
                                    Quantity.count(twoDigits(values).longValue(), "value"),
                                    tail.mostAbove(tail.end()) < 1 ? "" : " in wider buckets",
                                    period(values / cause.perDay()));
                });
    }

    /// With two digits, in the largest unit of which it has two.
    static String period(double days) {
        var unit = ChronoUnit.SECONDS;
        for (var it :
                List.of(ChronoUnit.MINUTES, ChronoUnit.HOURS, ChronoUnit.DAYS, ChronoUnit.YEARS)) {
            unit = countOf(it, days) >= 2 ? it : unit;
        }
        return twoDigits(countOf(unit, days)).toPlainString()
                + " "
                + unit.name().toLowerCase(Locale.ROOT);
    }

    private static double countOf(ChronoUnit unit, double days) {
        return days * Duration.ofDays(1).toSeconds() / unit.getDuration().toSeconds();
    }

    static Optional<String> omitted(Forecast forecast) {
        return forecast.omitted().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "only whole runs show the effect of %s; to lower the bound, raise --repeat or lengthen phases.chaos"
                                .formatted(String.join(" and ", forecast.omitted())));
    }

    private static BigDecimal twoDigits(double value) {
        return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros();
    }
}

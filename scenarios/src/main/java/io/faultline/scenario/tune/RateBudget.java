package io.faultline.scenario.tune;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// How often something may happen, and the period in which a user counts them.
public record RateBudget(double count, String period) {

    static final double DAYS_PER_YEAR = 365.25;

    private static final SequencedMap<String, Double> DAYS = days();

    /// One in each period, the strictest first.
    static final List<RateBudget> USUAL =
            DAYS.reversed().keySet().stream().map(it -> new RateBudget(1, it)).toList();

    /// The unit of rates without a budget.
    static final RateBudget DAILY = new RateBudget(1, "day");

    /// Nothing can be said about a rate below once in this many days, which is 10,000 years.
    private static final double LONGEST = 3_652_500;

    private static SequencedMap<String, Double> days() {
        var days = new LinkedHashMap<String, Double>();
        days.put("hour", 1.0 / 24);
        days.put("day", 1.0);
        days.put("week", 7.0);
        days.put("month", DAYS_PER_YEAR / 12);
        days.put("year", DAYS_PER_YEAR);
        return days;
    }

    public RateBudget {
        if (!DAYS.containsKey(period)) {
            throw new IllegalArgumentException(
                    "unknown period '%s'; use one of %s"
                            .formatted(period, String.join(", ", DAYS.keySet())));
        }
        if (count <= 0) {
            throw new IllegalArgumentException(
                    "no timeout rules out every failover; allow some, as in"
                            + " needless.failovers<=1/year");
        }
    }

    /// As in `4/year`.
    public static RateBudget parse(String text) {
        var parts = text.split("/", 2);
        if (parts.length < 2 || !parts[0].strip().matches("\\d+(\\.\\d+)?")) {
            throw new IllegalArgumentException(
                    "a rate is a number and a period, as in 4/year; got '%s'".formatted(text));
        }
        return new RateBudget(Double.parseDouble(parts[0]), parts[1].strip());
    }

    /// The strictest with two digits that allows a rate, but at least one a year.
    static RateBudget allowing(double perDay) {
        var period =
                USUAL.stream()
                        .map(RateBudget::period)
                        .filter(it -> perDay * DAYS.get(it) < 100)
                        .findFirst()
                        .orElse("hour");
        return new RateBudget(
                Math.max(
                        1,
                        BigDecimal.valueOf(perDay * DAYS.get(period))
                                .round(new MathContext(2, RoundingMode.UP))
                                .doubleValue()),
                period);
    }

    public double perDay() {
        return count / DAYS.get(period);
    }

    /// A rate per day in this period; one that is too small to print becomes the least that is.
    double inPeriod(double perDay) {
        return Math.max(perDay, 1 / LONGEST) * DAYS.get(period);
    }

    /// With two digits, and never as zero.
    String format(double perDay) {
        var rounded =
                BigDecimal.valueOf(inPeriod(perDay)).round(new MathContext(2)).stripTrailingZeros();
        return (perDay < 1 / LONGEST ? "< " : "")
                + (rounded.scale() > 0
                        ? rounded.toPlainString()
                        : Quantity.count(rounded.longValue()));
    }

    @Override
    public String toString() {
        return BigDecimal.valueOf(count).stripTrailingZeros().toPlainString() + "/" + period;
    }
}

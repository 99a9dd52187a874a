package io.faultline.report.verdict;

import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metric;
import io.faultline.report.metric.Metric.Family;
import io.faultline.report.metric.Part;
import io.faultline.report.metric.ProgramMetrics;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/// A bound on a metric, such as `p99<2600ms` on `suspicion.latency`.
///
/// A latency is bounded in one of its statistics, by a duration (`max<=30s`) or, for `count`, by a
/// number (`count>=2`). Any other metric is one number, and is bounded by one (`=0`, `<0.01`,
/// `>=99%`).
///
/// @param part what is bounded: a metric, or a part of it
/// @param statistic which of its statistics
/// @param comparison how the statistic compares with the bound if the threshold holds
/// @param bound nanoseconds, or a plain number
/// @param text the condition as it was written
public record Threshold(
        Part part, Statistic statistic, Comparison comparison, double bound, String text) {

    /// How a value compares with a bound.
    public enum Comparison {
        LESS("<"),
        AT_MOST("<="),
        EQUAL("="),
        AT_LEAST(">="),
        MORE(">");

        private final String sign;

        Comparison(String sign) {
            this.sign = sign;
        }

        /// Whether a value that compares in this way is within the bound.
        public boolean holds(double value, double bound) {
            return switch (this) {
                case LESS -> value < bound;
                case AT_MOST -> value <= bound;
                case EQUAL -> value == bound;
                case AT_LEAST -> value >= bound;
                case MORE -> value > bound;
            };
        }

        private static Comparison of(String sign) {
            for (var comparison : values()) {
                if (comparison.sign.equals(sign)) {
                    return comparison;
                }
            }
            throw new IllegalArgumentException("unknown comparison " + sign);
        }
    }

    private static final Pattern SYNTAX =
            Pattern.compile("\\s*([a-z][a-z0-9.()\\s]*?)?\\s*(<=|>=|<|>|=)\\s*(\\S.*?)\\s*");
    private static final Pattern NUMBER = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(%|[a-z]+)?");

    /// Reads a threshold.
    ///
    /// @param measured the name of the metric, such as `suspicion.latency`, with the tags of a part
    ///   of it if that is meant, such as `recovery.latency{phase:rebalancing}`
    /// @param condition such as `p99<2600ms`
    /// @throws IllegalArgumentException with a sentence that says what would be right
    public static Threshold parse(String measured, String condition) {
        return parse(Part.parse(measured), condition);
    }

    /// Reads a threshold on a metric, or a part of it.
    ///
    /// @throws IllegalArgumentException with a sentence that says what would be right
    public static Threshold parse(Part part, String condition) {
        var bounded = part.metric();
        var parts = SYNTAX.matcher(condition);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "cannot parse threshold '" + condition + "'; " + usage(bounded));
        }
        var statistic = Statistic.parse(parts.group(1) == null ? "" : parts.group(1));
        boolean oneNumber = !bounded.isLatency();
        if (oneNumber != (statistic == Statistic.Plain.VALUE)) {
            throw new IllegalArgumentException(
                    "threshold '%s' %s; %s"
                            .formatted(
                                    condition,
                                    oneNumber
                                            ? "must not name a statistic"
                                            : "must name a statistic",
                                    usage(bounded)));
        }
        return new Threshold(
                part,
                statistic,
                Comparison.of(parts.group(2)),
                bound(bounded, statistic, parts.group(3), condition),
                condition.strip());
    }

    private static double bound(Metric metric, Statistic statistic, String text, String condition) {
        var parts = NUMBER.matcher(text);
        if (parts.matches()) {
            var number = new BigDecimal(parts.group(1));
            var unit = parts.group(2);
            if (metric.isLatency() && statistic != Statistic.Plain.COUNT) {
                long nanos = Quantity.nanosPer(unit);
                if (nanos > 0) {
                    return number.multiply(BigDecimal.valueOf(nanos)).doubleValue();
                }
            } else if (unit == null) {
                return number.doubleValue();
            } else if (unit.equals("%") && metric.family() == Family.SHARE) {
                return number.movePointLeft(2).doubleValue();
            }
        }
        throw new IllegalArgumentException(
                "threshold '" + condition + "' has an invalid bound; " + usage(metric));
    }

    private static String usage(Metric metric) {
        return metric.key()
                + switch (metric.family()) {
                    case LATENCY ->
                            " takes one of %s, then <, <=, =, >= or >, then a duration in ns, us, ms, s, m or h (for count, a number), as in p99<2600ms"
                                    .formatted(Statistic.ALLOWED);
                    case COUNT ->
                            " is a single number and takes <, <=, =, >= or >, then a number, as in"
                                    + " =0";
                    case PEAK ->
                            " is a single number and takes <, <=, =, >= or >, then a number, as in"
                                    + " <=5";
                    case SHARE ->
                            " is a fraction and takes <, <=, =, >= or >, then a number or a"
                                    + " percentage, as in >=99%";
                    case RATE ->
                            " is a rate and takes <, <=, =, >= or >, then a number per day, as in"
                                    + " <0.5";
                };
    }

    /// Compares what was found of [#part] with the bound.
    public Judgement judge(Measurement measurement) {
        boolean counts = statistic == Statistic.Plain.COUNT || statistic == Statistic.Plain.TOTAL;
        var value = measurement.value(statistic);
        if (value.isEmpty() || measurement.isEmpty() && !counts) {
            return judgement(
                    Answer.INCONCLUSIVE,
                    part.metric() == ProgramMetrics.VISIBILITY_LATENCY
                            ? "there were no writes to measure; it needs a declared client with"
                                    + " write and list"
                            : part.metric() instanceof ProgramMetrics
                                    ? "there were no calls to measure; set clients.fromPrograms, or"
                                            + " print call lines (docs/guide/checks.md#call-lines)"
                                    : "there was nothing to measure");
        }
        if (measurement instanceof Frequency rate) {
            return judge(rate);
        }
        boolean held = comparison.holds(value.getAsDouble(), bound);
        return decided(held, "measured " + written(value.getAsDouble(), measurement), measurement);
    }

    /// A rate that was measured for a short time may be another: it is within bounds, or beyond,
    /// only if chance does not explain that.
    private Judgement judge(Frequency rate) {
        var finding =
                "measured %s; the likely range is %s to %s"
                        .formatted(
                                Quantity.rate(rate.perDay()),
                                Quantity.rate(rate.lowerBoundPerDay()).replace(" per day", ""),
                                Quantity.rate(rate.upperBoundPerDay()).replace(" per day", ""));
        if (rate.lowerBoundPerDay() <= bound && bound <= rate.upperBoundPerDay()) {
            return judgement(Answer.INCONCLUSIVE, finding + "; a longer run would narrow it");
        }
        return decided(comparison.holds(rate.perDay(), bound), finding, rate);
    }

    private Judgement decided(boolean isHeld, String finding, Measurement measurement) {
        var violated = judgement(Answer.VIOLATED, finding);
        var watched =
                measurement instanceof Samples samples && !samples.isEmpty()
                        ? Watched.throughout(samples.count(), "sample")
                        : Watched.throughout(1, "measurement");
        return isHeld
                ? Judgement.held(violated.check(), Concern.THRESHOLD, finding, watched)
                : violated;
    }

    private String written(double value, Measurement measurement) {
        return switch (part.metric().family()) {
            case LATENCY -> {
                long samples = (long) measurement.value(Statistic.Plain.COUNT).orElse(0);
                yield statistic == Statistic.Plain.COUNT
                        ? Quantity.count(samples)
                        : Quantity.time(Math.round(value))
                                + (part.metric() == ProgramMetrics.SUCCESS_GAP
                                        ? " without a successful call"
                                        : " over " + Quantity.count(samples, "sample"));
            }
            case SHARE -> Quantity.share(value);
            case RATE -> Quantity.rate(value);
            case COUNT, PEAK -> Quantity.count(Math.round(value));
        };
    }

    /// The identifier of its judgement.
    public CheckId id() {
        return CheckKind.THRESHOLD.idWithKey(toString());
    }

    private Judgement judgement(Answer answer, String finding) {
        return new Judgement(id(), Concern.THRESHOLD, answer, finding);
    }

    @Override
    public String toString() {
        return part.name() + " " + text;
    }
}

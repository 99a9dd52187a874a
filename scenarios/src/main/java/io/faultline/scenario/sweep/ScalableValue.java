package io.faultline.scenario.sweep;

import io.faultline.report.chart.SettingAxis;
import io.faultline.scenario.format.Durations;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;

/// The text of a setting that has a size: a number, perhaps with a unit, or anything that consists
/// of durations, such as a range or a distribution.
public record ScalableValue(String text) {

    private static final MathContext TWO_DIGITS = new MathContext(2);

    /// Empty if the text has no size, or if that is zero.
    public static Optional<ScalableValue> of(String text) {
        if (Axis.isDuration(text)) {
            return Optional.of(new ScalableValue(text));
        }
        var parts = Axis.NUMBER_PATTERN.matcher(text);
        boolean isNumber =
                parts.matches()
                        && new BigDecimal(parts.group(1)).signum() > 0
                        && !parts.group(2).startsWith(".");
        return isNumber ? Optional.of(new ScalableValue(text)) : Optional.empty();
    }

    /// The axis of a chart over some values of a setting.
    public static SettingAxis axis(String setting, List<String> values) {
        if (values.stream().allMatch(Axis.DURATION_PATTERN.asMatchPredicate())) {
            return new SettingAxis(
                    setting,
                    values,
                    Optional.of(
                            values.stream()
                                    .map(it -> (double) Durations.parse(it).toNanos())
                                    .toList()));
        }
        var numbers =
                values.stream().map(Axis.NUMBER_PATTERN::matcher).filter(Matcher::matches).toList();
        boolean haveOneUnit =
                numbers.size() == values.size()
                        && numbers.stream().map(it -> it.group(2)).distinct().count() == 1;
        return new SettingAxis(
                setting,
                values,
                Optional.of(numbers.stream().map(it -> Double.valueOf(it.group(1))).toList())
                        .filter(_ -> haveOneUnit));
    }

    /// Whether it is an integer without a unit.
    public boolean isCount() {
        return text.chars().allMatch(Character::isDigit);
    }

    /// A multiple with two significant digits. A count stays an integer.
    public String times(double factor) {
        if (Axis.isDuration(text)) {
            return Axis.DURATION_PATTERN
                    .matcher(text)
                    .replaceAll(it -> scaleDuration(Durations.parse(it.group()), factor));
        }
        var parts = Axis.NUMBER_PATTERN.matcher(text).results().findFirst().orElseThrow();
        var product = round(Double.parseDouble(parts.group(1)) * factor);
        var value = isCount() ? product.setScale(0, RoundingMode.HALF_DOWN) : product;
        return value.stripTrailingZeros().toPlainString() + parts.group(2);
    }

    private static String scaleDuration(Duration duration, double factor) {
        return Durations.print(Duration.ofNanos(round(duration.toNanos() * factor).longValue()));
    }

    private static BigDecimal round(double value) {
        return BigDecimal.valueOf(value).round(TWO_DIGITS);
    }
}

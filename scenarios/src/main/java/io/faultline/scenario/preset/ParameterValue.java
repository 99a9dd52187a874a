package io.faultline.scenario.preset;

import io.faultline.scenario.format.Durations;

import java.math.BigDecimal;
import java.time.Duration;

/// The value of a preset parameter or formula: a plain number, or a duration in nanoseconds.
public record ParameterValue(double value, boolean isTime) {

    static ParameterValue of(Duration duration) {
        return new ParameterValue(duration.toNanos(), true);
    }

    /// Formats the value in scenario syntax.
    public String toScenarioText() {
        return isTime
                ? Durations.print(Duration.ofNanos(Math.round(value)))
                : BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
}

package io.faultline.toolchain.image;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// An image's `HEALTHCHECK`. A setting is empty if the image leaves it to the default.
///
/// @param test `CMD` and the arguments, or `CMD-SHELL` and a shell command
public record HealthCheck(
        List<String> test,
        Optional<Duration> interval,
        Optional<Duration> timeout,
        Optional<Duration> startPeriod,
        Optional<Duration> startInterval,
        Optional<Integer> retries) {

    public HealthCheck {
        test = List.copyOf(test);
    }

    /// Empty if the image has no health check, or disables that of its base image.
    static Optional<HealthCheck> parse(JsonValue json) {
        var test = json.get("Test").stringList();
        if (test.isEmpty() || test.getFirst().equals("NONE")) {
            return Optional.empty();
        }
        return Optional.of(
                new HealthCheck(
                        test,
                        positiveNumber(json, "Interval").map(Duration::ofNanos),
                        positiveNumber(json, "Timeout").map(Duration::ofNanos),
                        positiveNumber(json, "StartPeriod").map(Duration::ofNanos),
                        positiveNumber(json, "StartInterval").map(Duration::ofNanos),
                        positiveNumber(json, "Retries")
                                .map(it -> Math.clamp(it, 1, Integer.MAX_VALUE))));
    }

    private static Optional<Long> positiveNumber(JsonValue json, String name) {
        return json.get(name).number().filter(it -> it > 0);
    }
}

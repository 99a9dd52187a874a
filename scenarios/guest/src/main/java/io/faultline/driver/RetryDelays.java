package io.faultline.driver;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/// The delays before the retries of a call.
///
/// @param delayNanos the delay after each failed attempt before jitter; the last one repeats
/// @param hasFullJitter whether a delay is drawn uniformly from zero to its length
/// @param backoffSlots a delay is multiplied by a random integer from 1 to this number
record RetryDelays(List<Long> delayNanos, boolean hasFullJitter, int backoffSlots) {

    static final RetryDelays DEFAULT =
            new RetryDelays(List.of(Duration.ofMillis(100).toNanos()), false, 1);

    static RetryDelays of(DriverArguments settings) {
        return settings.hasSection("backoff")
                ? new RetryDelays(
                        settings.spaceSeparatedValues("backoff.delays").stream()
                                .map(Long::valueOf)
                                .toList(),
                        settings.optionalText("backoff.uniform").isPresent(),
                        settings.requiredInt("backoff.slots"))
                : DEFAULT;
    }

    /// @param attempt the attempt that has failed, from 1
    Duration after(int attempt) {
        long delay = delayNanos.get(Math.min(attempt, delayNanos.size()) - 1);
        if (hasFullJitter) {
            return Duration.ofNanos(ThreadLocalRandom.current().nextLong(delay + 1));
        }
        return Duration.ofNanos(delay)
                .multipliedBy(
                        backoffSlots == 1
                                ? 1
                                : 1 + ThreadLocalRandom.current().nextInt(backoffSlots));
    }
}

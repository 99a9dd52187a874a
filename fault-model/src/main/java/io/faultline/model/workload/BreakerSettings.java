package io.faultline.model.workload;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Settings of the [CircuitBreaker] between the clients in one location and a shard: when the
/// breaker opens, how long it stays open, and how many trial requests close it.
public record BreakerSettings(
        @Setting(
                        value = "the number of consecutive failures that opens the circuit breaker",
                        byDefault = "5")
                int failures,
        @Setting(
                        value = "how long the breaker stays open before it allows trial requests",
                        byDefault = "60s")
                Duration reset,
        @Setting(
                        value =
                                "the number of trial requests; the breaker closes if all succeed,"
                                        + " and reopens if one fails",
                        byDefault = "3")
                int trials) {

    public BreakerSettings {
        Require.atLeast(1, "failures", failures);
        Require.positive("reset", reset);
        Require.atLeast(1, "trials", trials);
    }
}

package io.faultline.model.workload;

import io.faultline.model.Backoff;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.Optional;

/// Settings of simulated clients that send requests over the network and time out: retries,
/// backoff, hedging, circuit breaker and bulkhead.
public record ClientSettings(
        @Setting(
                        value = "how long a client waits for the response to each attempt",
                        byDefault = "1s")
                Duration timeout,
        @Setting(value = "how many times a client retries before it gives up", byDefault = "0")
                int retries,
        @Setting("the delay before a retry; default: no delay") Optional<Backoff> backoff,
        @Setting(
                        "limits the retries that the clients in one location send to a shard;"
                                + " default: unlimited")
                Optional<RetryBudget> budget,
        @Setting(
                        "how long a client waits before it sends a duplicate request and uses the"
                                + " first response; default: no hedging")
                Optional<Duration> hedge,
        @Setting(
                        "the number of users per shard in a closed loop, each with a think time"
                                + " between a response and its next request; default: open loop, in"
                                + " which requests do not wait for responses")
                Optional<Integer> users,
        @Setting(
                        "a circuit breaker that stops the clients in one location from calling a"
                                + " shard; default: none")
                Optional<BreakerSettings> breaker,
        @Setting(
                        "the maximum number of outstanding requests from the clients in one"
                            + " location to a shard; further requests fail immediately; default:"
                            + " unlimited")
                Optional<Integer> bulkhead) {

    public ClientSettings {
        Require.positive("timeout", timeout);
        Require.notNegative("retries", retries);
        if (hedge.isPresent()
                && (hedge.get().isNegative() || hedge.get().compareTo(timeout) >= 0)) {
            throw new IllegalArgumentException("hedge must be shorter than timeout");
        }
        users.ifPresent(each -> Require.atLeast(1, "users", each));
        bulkhead.ifPresent(each -> Require.atLeast(1, "bulkhead", each));
    }

    /// The longest time until a client has a response or gives up, over all attempts and backoffs.
    public Duration maxTotalWait() {
        var waits =
                backoff.map(wait ->
                                wait.jitter().longest(wait.after(retries)).multipliedBy(retries))
                        .orElse(Duration.ZERO);
        return timeout.multipliedBy(retries + 1L).plus(waits);
    }
}

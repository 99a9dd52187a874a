package io.faultline.model.runtime.wire;

import java.time.Duration;
import java.util.Map;

/// When JetStream delivers a consumer's messages again.
///
/// @param isCumulative whether an acknowledgement covers all earlier messages
/// @param maxDeliveries 1 if the consumer needs no acknowledgements
/// @param isDurable if not, the broker deletes it soon after its client has gone
/// @param ackWait after how long it repeats a delivery
public record ConsumerPolicy(
        boolean isCumulative, long maxDeliveries, boolean isDurable, Duration ackWait) {
    private static final Duration DEFAULT_ACK_WAIT = Duration.ofSeconds(30);

    /// For a consumer whose configuration has not crossed the network.
    public static final ConsumerPolicy ASSUMED =
            new ConsumerPolicy(false, Long.MAX_VALUE, true, DEFAULT_ACK_WAIT);

    /// @param info the members of the broker's description of a consumer
    static ConsumerPolicy of(Map<String, String> info) {
        var policy = info.getOrDefault("config.ack_policy", "none");
        long limit =
                "none".equals(policy)
                        ? 1
                        : Long.parseLong(info.getOrDefault("config.max_deliver", "-1"));
        var ackWait = info.get("config.ack_wait");
        return new ConsumerPolicy(
                "all".equals(policy),
                limit > 0 ? limit : Long.MAX_VALUE,
                info.containsKey("config.durable_name"),
                ackWait == null ? DEFAULT_ACK_WAIT : Duration.ofNanos(Long.parseLong(ackWait)));
    }
}

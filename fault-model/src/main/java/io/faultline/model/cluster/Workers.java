package io.faultline.model.cluster;

import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

import java.time.Duration;
import java.util.Optional;

/// The scenario settings for each shard's pool of request workers: its size, queue limit and load
/// shedding. The workers serve only client operations, concurrently with the node's other work.
@Shorthand("count")
public record Workers(
        @Setting("the number of operations that each shard serves concurrently") int count,
        @Setting("the maximum number of waiting operations; default: unlimited")
                Optional<Integer> queue,
        @Setting(
                        value = "whether an operation is dropped if its client has timed out",
                        byDefault = "false")
                boolean dropExpired,
        @Setting(
                        "load shedding: new operations are refused while the next queued operation"
                                + " has waited longer than this; default: no shedding")
                Optional<Duration> shedAfter) {

    public Workers {
        Require.atLeast(1, "count", count);
        queue.ifPresent(each -> Require.notNegative("queue", each));
        shedAfter.ifPresent(each -> Require.positive("shedAfter", each));
    }
}

package io.faultline.model.cluster;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.Shorthand;

import java.time.Duration;
import java.util.Optional;

/// The scenario settings for how a node flushes (fsyncs) its `Journal`: the latency of a flush,
/// whether responses wait for it, and what the node does with corrupt data.
@Shorthand("takes")
public record Flush(
        @Setting("how long one flush takes; it persists all writes since the previous flush began")
                Distribution takes,
        @Setting(
                        value =
                                "whether a flush blocks all other work on the node, including"
                                        + " heartbeats, as in a single-threaded server",
                        byDefault = "false")
                boolean blocking,
        @Setting(
                        "the interval between background flushes; responses do not wait for them,"
                                + " so a crash loses the writes acknowledged since the last flush;"
                                + " default: responses wait for the flush")
                Optional<Duration> every,
        @Setting(
                        value =
                                "what a node does if it restarts and finds its stored data corrupt:"
                                    + " `refuse` everything until its disk is replaced, or `forget`"
                                    + " the data after the corruption",
                        byDefault = "refuse")
                OnDamage onDamage) {

    /// What a node does when it finds corrupt data after a restart.
    public enum OnDamage {
        @Definition("the node stops participating")
        REFUSE,
        @Definition("the node continues with the data before the corruption")
        FORGET
    }

    public Flush {
        if (every.filter(period -> !period.isPositive()).isPresent()) {
            throw new IllegalArgumentException(
                    "every must be longer than 0; omit it to make responses wait for the disk");
        }
    }
}

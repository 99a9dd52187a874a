package io.faultline.model.leadership;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// How a new leader learns what it needs to act: which partitions have failed, who owns how much,
/// and whether operations are paused.
public record Handover(
        @Setting(value = "where the leader's state is stored", byDefault = "replicated")
                State state,
        @Setting(
                        value =
                                "how long a new leader waits for responses when it must request the"
                                        + " state; shards on nodes that do not respond are declared"
                                        + " failed",
                        byDefault = "1s")
                Duration answerTimeout) {

    /// How long a new leader may have to ask.
    Duration longest() {
        return state == State.DURABLE ? Duration.ZERO : answerTimeout;
    }

    public Handover {
        Require.positive("answerTimeout", answerTimeout);
    }
}

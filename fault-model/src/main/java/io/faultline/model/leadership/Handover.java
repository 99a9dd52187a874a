package io.faultline.model.leadership;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Settings for how a new leader obtains the cluster state: which shards have failed, how much each
/// shard owns, and whether operations are paused.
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

    /// The longest time that a new leader may wait for the state.
    Duration maxDuration() {
        return state == State.DURABLE ? Duration.ZERO : answerTimeout;
    }

    public Handover {
        Require.positive("answerTimeout", answerTimeout);
    }
}

package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// Questions besides those that are due: of some partitions that chance chooses, the one is asked
/// whose last answer is the oldest.
public record Sampling(
        @Setting(value = "the interval between sampling probes", byDefault = "1s") Duration every,
        @Setting(
                        value =
                                "the number of shards sampled at random; the one with the oldest"
                                        + " response is probed",
                        byDefault = "5")
                int among,
        @Setting(
                        value =
                                "the number of replicas per shard that are sampled in the same way,"
                                        + " and so receive some of the probes",
                        byDefault = "0")
                int replicas) {

    public Sampling {
        Require.positive("every", every);
        Require.atLeast(1, "among", among);
        Require.atLeast(0, "replicas", replicas);
    }
}

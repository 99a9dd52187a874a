package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// The settings for extra probes of the [Probe] failure detector: at each interval a watcher
/// samples some shards at random, and pings the one whose last response is the oldest.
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

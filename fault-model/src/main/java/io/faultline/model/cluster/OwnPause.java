package io.faultline.model.cluster;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// The settings with which a failure detector compensates for its own pauses, such as long garbage
/// collections. After a pause every shard seems silent, so the detector suspects none for a grace
/// period, in which it can process the queued heartbeats.
public record OwnPause(
        @Setting(
                        value =
                                "the minimum length of a pause that makes the watcher distrust"
                                        + " itself",
                        byDefault = "5s")
                Duration longer,
        @Setting(
                        value = "how long after such a pause the watcher suspects no shard",
                        byDefault = "5s")
                Duration quiet) {

    public OwnPause {
        Require.notNegative("longer", longer);
        Require.positive("quiet", quiet);
    }
}

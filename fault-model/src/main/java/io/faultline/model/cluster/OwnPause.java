package io.faultline.model.cluster;

import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;

/// What a watcher does after a pause of its own, in which all others have seemed silent: for a
/// while it accuses no partition, until it has read what came meanwhile.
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

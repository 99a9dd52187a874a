package io.faultline.model.detector;

import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.cluster.OwnPause;

import java.time.Duration;
import java.util.Optional;

/// When reports against a partition make it suspected, and when suspicion makes it failed.
public record SuspicionSettings(
        @Setting(value = "how reports lead to a declared failure", byDefault = "confirming")
                SuspicionPolicy policy,
        @Setting(
                        value =
                                "the number of consecutive reports of the same kind that raises"
                                        + " suspicion (`confirming` only)",
                        byDefault = "2")
                int strikes,
        @Setting(
                        value =
                                "how long a suspicion must last before the shard is declared failed"
                                        + " (`confirming` only)",
                        byDefault = "5s")
                Duration confirm,
        @Setting(
                        value =
                                "the interval between checks of open suspicions; with 0, a shard is"
                                        + " declared failed at the exact time",
                        byDefault = "0ms")
                Duration poll,
        @Setting(
                        value = "what makes a failed shard healthy again, apart from an operator",
                        byDefault = "by-recovery")
                Healing healing,
        @Setting(
                        "suppresses suspicion after the watcher itself was paused; default: the"
                            + " watcher suspects the shards that it did not hear from during its"
                            + " pause")
                Optional<OwnPause> ownPause) {

    public SuspicionSettings {
        Require.atLeast(1, "strikes", strikes);
        Require.notNegative("confirm", confirm);
        Require.notNegative("poll", poll);
    }
}

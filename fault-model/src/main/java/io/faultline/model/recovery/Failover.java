package io.faultline.model.recovery;

import io.faultline.kernel.random.Constant;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A recovery strategy that permanently promotes the replicas of a failed shard's buckets. The
/// failed shard later rejoins as a standby.
@Definition("standbys take over permanently, and the failed shard returns as a standby")
public record Failover(
        @Setting(
                        value = "the time from the failure until a standby serves requests",
                        byDefault = "5s")
                Distribution promote,
        @Setting(
                        value =
                                "how long after a shard takes over before another shard may take"
                                        + " over from it",
                        byDefault = "5m")
                Duration cooldown,
        @Setting(
                        value =
                                "how the failed shard is prevented from serving at the same time as"
                                        + " the standby",
                        byDefault = "epoch")
                Fencing fencing,
        @Setting(
                        value =
                                "whether the recovery lasts until the failed shard returns as a"
                                        + " standby, rather than until the standby serves",
                        byDefault = "false")
                boolean awaitsReturn)
        implements Strategy {

    public Failover {
        Require.notNegative("cooldown", cooldown);
    }

    @Override
    public List<Level> levels(RecoverySettings settings) {
        var nothing = new Constant(0);
        return List.of(
                new Level(
                        new PhaseDurations(nothing, promote, nothing, nothing),
                        List.of(RecoveryPhase.REDISTRIBUTING),
                        settings.phaseFailure(),
                        true));
    }

    @Override
    public Optional<Failover> failover() {
        return Optional.of(this);
    }

    /// How a failed shard, which may only have been paused, is kept from serving alongside its
    /// successor.
    public enum Fencing {
        @Definition(
                "the shard is told to stop serving as soon as it is declared failed. When it"
                        + " resumes, it handles this message before anything else")
        EPOCH,
        @Definition(
                "the failed shard is not notified, and serves alongside the standby until its node"
                        + " restarts")
        NONE
    }
}

package io.faultline.model.detector;

import io.faultline.kernel.SimTime;
import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.detector.watch.Coordinator;
import io.faultline.model.detector.watch.Watch;

import java.time.Duration;

/// Suspects a partition after one span of silence and declares it failed after a longer one, or
/// after the same.
///
/// Both comparisons are strict, and are made at the checks, which lie at multiples of their period
/// from the start of the run. Being registered counts as a heartbeat.
@Definition(
        "a shard is suspected when it is silent for longer than `suspect`, and declared failed when"
                + " it is silent for longer than `failure`")
public record HeartbeatTimeout(
        @Setting(value = "the interval between each shard's heartbeats", byDefault = "500ms")
                Duration heartbeat,
        @Setting(
                        value = "a shard that is silent for longer than this is suspected",
                        byDefault = "2s")
                Duration suspect,
        @Setting(
                        value = "a shard that is silent for longer than this is declared failed",
                        byDefault = "5s")
                Duration failure,
        @Setting(value = "the interval between checks for silence", byDefault = "100ms")
                Duration check,
        @Setting(value = "which actors monitor a shard's heartbeats", byDefault = "coordinator")
                Watch watch)
        implements HeartbeatDetector {

    public HeartbeatTimeout {
        Require.positive("heartbeat", heartbeat);
        Require.positive("check", check);
        if (heartbeat.compareTo(suspect) >= 0 || suspect.compareTo(failure) > 0) {
            throw new IllegalArgumentException(
                    "heartbeat < suspect <= failure must hold; got "
                            + SimTime.format(heartbeat.toNanos())
                            + ", "
                            + SimTime.format(suspect.toNanos())
                            + " and "
                            + SimTime.format(failure.toNanos()));
        }
    }

    /// With the coordinator's node listening to all partitions.
    public HeartbeatTimeout(
            Duration heartbeat, Duration suspect, Duration failure, Duration check) {
        this(heartbeat, suspect, failure, check, new Coordinator());
    }

    private record Limits(long suspicion, long failure) implements Tolerance {
        @Override
        public boolean isLearning() {
            return false;
        }
    }

    @Override
    public Duration detection() {
        return failure.plus(check).plus(heartbeat);
    }

    @Override
    public Duration suspicion() {
        return suspect;
    }

    @Override
    public Tolerance tolerance() {
        return new Limits(suspect.toNanos() + 1, failure.toNanos() + 1);
    }
}

package io.faultline.model.detector;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Definition;
import io.faultline.model.PartContext;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Node;
import io.faultline.model.recovery.Coordinator;

import java.time.Duration;
import java.util.List;

/// A failure detector that notices a crashed shard as soon as its OS closes its connections. It
/// delegates all other failures (dead machines, pauses, network faults) to a second detector.
@Definition(
        "a shard whose process dies is declared failed as soon as its closed connections are"
            + " noticed. The `silence` detector covers everything else: dead machines, pauses and"
            + " network faults")
public record Connections(
        @Setting(
                        value = "the detector for shards whose connections have not been closed",
                        byDefault = "heartbeat-timeout")
                FailureDetector silence,
        @Setting(
                        value =
                                "the effect of closed connections: the shard is declared failed, or"
                                        + " only suspected until the usual confirmation time has"
                                        + " passed",
                        byDefault = "failed")
                Verdict verdict,
        @Setting(
                        value =
                                "how long the other nodes try to reconnect before `verdict`"
                                        + " applies",
                        byDefault = "0ms")
                Distribution after)
        implements FailureDetector {

    /// The status that a shard gets when its connections close.
    public enum Verdict {
        @Definition("the shard is declared failed")
        FAILED,
        @Definition(
                "the shard is suspected, and declared failed once the suspicion has lasted for"
                        + " `confirm`")
        SUSPECTED
    }

    public Connections {
        if (verdict == Verdict.SUSPECTED && !(silence instanceof HeartbeatDetector)) {
            throw new IllegalArgumentException(
                    "verdict: suspected requires silence to be a heartbeat or probe detector; with"
                            + " gossip, swim and views, the members make that decision");
        }
    }

    @Override
    public Duration heartbeat() {
        return silence.heartbeat();
    }

    @Override
    public Duration detection() {
        return silence.detection();
    }

    @Override
    public int waves(int failures) {
        return silence.waves(failures);
    }

    @Override
    public HeartbeatListeners listenFor(
            Coordinator coordinator, Healing healing, List<Node> hosts) {
        return silence.listenFor(coordinator, healing, hosts);
    }

    @Override
    public HeartbeatListeners listenBeside(
            Coordinator controller, Healing healing, int partitions) {
        return silence.listenBeside(controller, healing, partitions);
    }

    @Override
    public void install(PartContext context) {
        silence.install(context);
        context.onMeeting(partitions ->
                partitions.forEach(partition -> {
                    switch (verdict) {
                        case FAILED -> partition.tellControllersOfClosing(after);
                        case SUSPECTED -> partition.tellWatchersOfClosing(after);
                    }
                }));
    }
}

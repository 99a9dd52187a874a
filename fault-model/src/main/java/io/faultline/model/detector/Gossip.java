package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.recovery.Coordinator;

import java.time.Duration;
import java.util.List;

/// Has heartbeats spread from member to member: all nodes, that of the coordinator included, tell
/// each other of the newest ones, so that each has few messages to send however many there are.
/// Another detector judges the silence of those of whom no new heartbeat is heard.
///
/// Source: van Renesse, Minsky & Hayden, _A gossip-style failure detection service_, Middleware
/// 1998.
@Definition(
        "heartbeats spread from node to node by gossip; the `silence` detector decides when a shard"
                + " has been silent for too long")
public record Gossip(
        @Setting(
                        value = "the number of members that each member gossips to per period",
                        byDefault = "1")
                int fanOut,
        @Setting(
                        value =
                                "whether a member only sends its state (`push`) or also receives"
                                        + " the other member's state (`push-pull`)",
                        byDefault = "push-pull")
                GossipStyle exchange,
        @Setting(
                        value =
                                "the detector that evaluates the time since a shard's last new"
                                        + " heartbeat; its `heartbeat` is the gossip period",
                        byDefault = "phi-accrual")
                HeartbeatDetector silence,
        @Setting(
                        value =
                                "the unit of membership: `nodes`, or `partitions` if shards that"
                                        + " share a node also monitor each other",
                        byDefault = "nodes")
                Members members)
        implements FailureDetector {

    private static final int UNLIKELY_PERIODS = 12;

    public Gossip {
        Require.atLeast(1, "fanOut", fanOut);
        if (silence instanceof Probe || silence.countsHeartbeats()) {
            throw new IllegalArgumentException(
                    "silence must be a detector that uses only arrival times, such as"
                        + " heartbeat-timeout or phi-accrual; gossip sends no probes and does not"
                        + " report when a heartbeat was due");
        }
    }

    @Override
    public Duration heartbeat() {
        return silence.heartbeat();
    }

    /// News of a partition may come half as often as its heartbeats, and the last of them goes
    /// round for a while.
    @Override
    public Duration detection() {
        return silence.detection().multipliedBy(2).plus(heartbeat().multipliedBy(UNLIKELY_PERIODS));
    }

    @Override
    public int waves(int failures) {
        return silence.waves(failures);
    }

    @Override
    public HeartbeatListeners listenFor(
            Coordinator coordinator, Healing healing, List<Node> hosts) {
        var group = members.of(hosts, coordinator.host());
        GroupMember.<GossipMember>settle(
                group, (self, all) -> new GossipMember(this, group, self, all));
        return new GossipListeners(silence.listenFor(coordinator, healing, hosts), hosts.size());
    }

    /// A controller hears what the member on its node hears.
    @Override
    public HeartbeatListeners listenBeside(
            Coordinator controller, Healing healing, int partitions) {
        return new GossipListeners(
                silence.listenBeside(controller, healing, partitions), partitions);
    }

    @Override
    public void enlist(Partition partition) {}

    @Override
    public void begin(Node coordinator) {
        GossipMember.on(coordinator).begin(coordinator.phase(heartbeat()));
    }

    @Override
    public void begin(PartitionId partition, Node host, long late) {
        GroupMember.begin(GossipMember.class, partition, host, late + host.phase(heartbeat()));
    }

    /// What one member of [Gossip] gets for telling another.
    public enum GossipStyle {
        @Definition("a member sends its state to the other member")
        PUSH,
        @Definition("both members exchange their newer entries, in three messages")
        PUSH_PULL
    }
}

package io.faultline.model.detector;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.GossipMessage;
import io.faultline.model.network.GossipMessage.Beat;
import io.faultline.model.network.Message;

import java.util.ArrayList;
import java.util.List;

/// The actor for one member of the [Gossip] failure detector. In each period it increments its own
/// heartbeat counter and exchanges its table of counters with random peers. It reports each newer
/// counter to the monitors on its node.
///
/// After a restart, a member does not know the age of the first counter that it receives for a
/// peer: only the next increase shows that the peer is alive.
@Entity
public class GossipMember extends GroupMember {

    private final Gossip settings;
    private final List<GossipMember> allMembers;
    private final Beat[] newest;
    private final List<List<HeartbeatMonitor>> monitors = new ArrayList<>();
    private final RandomStream random;

    private long heartbeatCounter;

    GossipMember(Gossip settings, MemberGroup group, int self, List<GossipMember> allMembers) {
        super(group, self);
        this.settings = settings;
        this.allMembers = allMembers;
        this.newest = new Beat[group.size()];
        this.random = Kronos.random("gossip/" + this);
        for (int rank = 0; rank < group.shardCount(); rank++) {
            monitors.add(new ArrayList<>());
        }
        reset();
    }

    private void reset() {
        heartbeatCounter = 0;
        for (int member = 0; member < newest.length; member++) {
            newest[member] = new Beat(member, 0, 0);
        }
    }

    /// The member on a node; the first one if there are several.
    static GossipMember memberOn(Node host) {
        return host.resident(GossipMember.class, _ -> true);
    }

    /// Subscribes a monitor on this node to the heartbeats of a shard.
    @NonEvent
    public void tell(PartitionId partition, HeartbeatMonitor monitor) {
        monitors.get(partition.rank()).add(monitor);
    }

    /// The newest known heartbeat counter of a member.
    @NonEvent
    public long newest(int member) {
        return newest[member].number();
    }

    @Override
    void runProtocol(long late) {
        scheduleHeartbeat(late);
    }

    private void scheduleHeartbeat(long nanos) {
        whileUp(nanos, Turn.TIMER.of(shardTagFor(ownIndex)), () -> this.beat());
    }

    /// Increments the heartbeat counter, and gossips the table of counters.
    public void beat() {
        scheduleHeartbeat(settings.heartbeat().toNanos());
        mergeHeartbeat(new Beat(ownIndex, host().incarnation(), ++heartbeatCounter));
        var known = List.of(newest);
        for (int other : samplePeers()) {
            send(
                    allMembers.get(other),
                    switch (settings.exchange()) {
                        case PUSH -> new GossipMessage.News(shardTagFor(other), known);
                        case PUSH_PULL ->
                                new GossipMessage.Digest(shardTagFor(other), ownIndex, known);
                    });
        }
    }

    /// Samples `fanOut` distinct peers.
    private List<Integer> samplePeers() {
        var chosen = new ArrayList<Integer>();
        int count = Math.min(settings.fanOut(), allMembers.size() - 1);
        while (chosen.size() < count) {
            int other = random.nextInt(allMembers.size() - 1);
            int member = other < ownIndex ? other : other + 1;
            if (!chosen.contains(member)) {
                chosen.add(member);
            }
        }
        return chosen;
    }

    @Override
    protected void handle(Message message) {
        switch (message) {
            case GossipMessage.Digest(_, var from, var known) -> replyToDigest(from, known);
            case GossipMessage.Reply(_, var from, var newer, var wanted) -> {
                newer.forEach(this::mergeHeartbeat);
                if (!wanted.isEmpty()) {
                    var beats = wanted.stream().map(member -> newest[member]).toList();
                    send(allMembers.get(from), new GossipMessage.News(shardTagFor(from), beats));
                }
            }
            case GossipMessage.News(_, var beats) -> beats.forEach(this::mergeHeartbeat);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void replyToDigest(int to, List<Beat> known) {
        var newer = new ArrayList<Beat>();
        var wanted = new ArrayList<Integer>();
        for (var beat : known) {
            var own = newest[beat.member()];
            if (own.isNewerThan(beat)) {
                newer.add(own);
            } else if (beat.isNewerThan(own)) {
                wanted.add(beat.member());
            }
        }
        send(
                allMembers.get(to),
                new GossipMessage.Reply(
                        shardTagFor(to), ownIndex, List.copyOf(newer), List.copyOf(wanted)));
    }

    private void mergeHeartbeat(Beat beat) {
        var before = newest[beat.member()];
        if (!beat.isNewerThan(before)) {
            return;
        }
        newest[beat.member()] = beat;
        if (before.number() > 0) {
            for (var partition : group.placementOf(beat.member()).partitions()) {
                for (var monitor : monitors.get(partition.rank())) {
                    monitor.heard(new Message.Heartbeat(partition));
                }
            }
        }
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        reset();
    }
}

package io.faultline.model.detector;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.swim.DisseminationQueue;
import io.faultline.model.detector.swim.LocalHealth;
import io.faultline.model.detector.swim.MemberStatusTable;
import io.faultline.model.detector.swim.MembershipUpdate;
import io.faultline.model.detector.swim.Order;
import io.faultline.model.detector.swim.Suspicion;
import io.faultline.model.detector.swim.SuspicionTimeout;
import io.faultline.model.detector.swim.SwimStatus;
import io.faultline.model.network.Message;
import io.faultline.model.network.SwimMessage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The actor for one member of the [Swim] protocol. It sends direct and indirect probes, times out
/// suspicions, refutes those against itself, and gossips membership updates.
///
/// After a restart it considers all others alive until it has synchronised its state with a peer.
@Entity
public class SwimMember extends GroupMember {

    private final Swim settings;
    private final List<SwimMember> allMembers;
    private final SuspicionTimeout suspicionTimeout;
    private final MemberStatusTable statusTable;
    private final LocalHealth health;
    private final RandomStream random;
    private final DisseminationQueue pendingUpdates;
    private final Order.Rounds rounds;
    private final Suspicion[] suspicions;
    private final Timer[] suspicionTimers;
    private final Map<Long, Errand> indirectProbes = new HashMap<>(); // never iterated
    private final List<Hearer> listeners = new ArrayList<>();

    private long startedAt;
    private int incarnation;
    private int unanswered;
    private long sequenceNumber;
    private Optional<Round> currentProbe = Optional.empty();
    private Timer probeTimer;
    private Timer gossipTimer;

    /// A listener for the member's view of the shards.
    public interface Hearer {

        /// Called when the member's status for a shard changes.
        void told(PartitionId partition, SwimStatus standing);
    }

    /// The state of the member's current probe.
    private static final class Round {
        private final int target;
        private final long sequenceNumber;
        private final boolean hasExtendedTimeout;
        private boolean isAnswered;
        private int indirectProbeCount;
        private int nackCount;

        /// @param hasExtendedTimeout whether Lifeguard has extended the deadline beyond one period
        Round(int target, long sequenceNumber, boolean hasExtendedTimeout) {
            this.target = target;
            this.sequenceNumber = sequenceNumber;
            this.hasExtendedTimeout = hasExtendedTimeout;
        }
    }

    /// An indirect probe on behalf of another member.
    private record Errand(int requester, long sequenceNumber) {}

    SwimMember(Swim settings, MemberGroup group, int self, List<SwimMember> allMembers) {
        super(group, self);
        int members = group.size();
        this.settings = settings;
        this.allMembers = allMembers;
        this.suspicionTimeout = settings.suspicionTimeout(members);
        this.statusTable = new MemberStatusTable(members);
        this.health = new LocalHealth(settings.effectiveLifeguard().health());
        this.random = Kronos.random("swim/" + this);
        this.pendingUpdates = new DisseminationQueue(settings.interest(), members, random);
        this.rounds = settings.order().new Rounds(random);
        this.suspicions = new Suspicion[members];
        this.suspicionTimers = new Timer[members];
    }

    /// The member on a node; the first one if there are several.
    static SwimMember memberOn(Node host) {
        return host.resident(SwimMember.class, _ -> true);
    }

    // Queries and subscriptions.

    /// Subscribes a listener on this node, and replays the shards that are not considered alive.
    @NonEvent
    public void tell(Hearer hearer) {
        listeners.add(hearer);
        for (int member = 0; member < allMembers.size(); member++) {
            if (statusTable.status(member) != SwimStatus.ALIVE) {
                for (var partition : group.placementOf(member).partitions()) {
                    hearer.told(partition, statusTable.status(member));
                }
            }
        }
    }

    /// The number of this member's probes that got no response.
    @NonEvent
    public int unanswered() {
        return unanswered;
    }

    /// This member's status for the member that represents a shard.
    @NonEvent
    public SwimStatus standing(PartitionId partition) {
        return statusTable.status(group.memberOf(partition));
    }

    // Probing.

    @Override
    void runProtocol(long late) {
        startedAt = host().clock().counted() + late;
        probeTimer = scheduleAfter(late, () -> this.probe());
        scheduleFullStateSync(late);
    }

    private Timer scheduleAfter(long nanos, Runnable call) {
        return whileUp(nanos, Turn.TIMER.of(shardTagFor(ownIndex)), call);
    }

    /// Concludes the previous probe, and sends the next.
    public void probe() {
        currentProbe.ifPresent(this::concludeProbe);
        currentProbe = Optional.empty();
        probeTimer =
                scheduleAfter(
                        health.scaleTimeout(settings.heartbeat().toNanos()), () -> this.probe());
        int target = rounds.next(statusTable, ownIndex);
        if (target >= 0) {
            long asked = ++sequenceNumber;
            currentProbe = Optional.of(new Round(target, asked, health.score() > 0));
            ping(target, asked);
            long patience = settings.timeout().toNanos();
            timer(patience, Turn.TIMER.of(shardTagFor(ownIndex)), () -> this.unanswered(asked));
        }
    }

    private void ping(int target, long number) {
        boolean isWarned =
                settings.effectiveLifeguard().buddy()
                        && statusTable.status(target) == SwimStatus.SUSPECTED;
        var warning =
                isWarned
                        ? Optional.of(
                                new MembershipUpdate(
                                        target,
                                        SwimStatus.SUSPECTED,
                                        statusTable.incarnation(target),
                                        ownIndex))
                        : Optional.<MembershipUpdate>empty();
        var words = pendingUpdates.selectUpdates(settings.words(), warning);
        send(
                allMembers.get(target),
                new SwimMessage.Ping(shardTagFor(target), ownIndex, number, words));
    }

    private List<MembershipUpdate> piggybackedUpdates() {
        return pendingUpdates.selectUpdates(settings.words(), Optional.empty());
    }

    /// Sends indirect probes after the direct one has timed out.
    public void unanswered(long number) {
        currentProbe
                .filter(own -> own.sequenceNumber == number && !own.isAnswered)
                .ifPresent(own -> {
                    for (int helper : sampleMembers(settings.helpers(), own.target)) {
                        own.indirectProbeCount++;
                        send(
                                allMembers.get(helper),
                                new SwimMessage.PingRequest(
                                        shardTagFor(own.target),
                                        own.target,
                                        ownIndex,
                                        number,
                                        piggybackedUpdates()));
                    }
                });
    }

    /// Samples up to `count` other members, excluding one.
    private List<Integer> sampleMembers(int count, int except) {
        var others = statusTable.otherLiveMembers(ownIndex);
        int left = others.length;
        var chosen = new ArrayList<Integer>();
        while (chosen.size() < count && left > 0) {
            int at = random.nextInt(left);
            int member = others[at];
            others[at] = others[--left];
            if (member != except) {
                chosen.add(member);
            }
        }
        return chosen;
    }

    /// Suspects a target that has not responded. Missing nacks worsen the local health score.
    private void concludeProbe(Round over) {
        if (over.isAnswered) {
            return;
        }
        unanswered++;
        if (over.indirectProbeCount == 0 || settings.effectiveLifeguard().health() == 1) {
            health.adjustScore(1);
        } else {
            health.adjustScore(over.indirectProbeCount - over.nackCount);
        }
        int target = over.target;
        if (statusTable.status(target) != SwimStatus.DEAD) {
            applyUpdate(
                    new MembershipUpdate(
                            target,
                            SwimStatus.SUSPECTED,
                            statusTable.incarnation(target),
                            ownIndex));
        }
    }

    // Message handling.

    @Override
    protected void handle(Message message) {
        if (!(message instanceof SwimMessage said)) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        said.words().forEach(this::applyUpdate);
        switch (said) {
            case SwimMessage.Ping(_, var from, var asked, _) ->
                    send(
                            allMembers.get(from),
                            new SwimMessage.Ack(
                                    shardTagFor(ownIndex), asked, piggybackedUpdates()));
            case SwimMessage.PingRequest(_, var target, var from, var asked, _) -> {
                long own = ++sequenceNumber;
                indirectProbes.put(own, new Errand(from, asked));
                ping(target, own);
                long patience = settings.timeout().toNanos();
                timer(patience, Turn.TIMER.of(shardTagFor(ownIndex)), () -> this.inVain(own));
            }
            case SwimMessage.Ack(var partition, var asked, _) -> onAck(partition, asked);
            case SwimMessage.Nack(_, var asked) ->
                    currentProbe
                            .filter(own -> own.sequenceNumber == asked)
                            .ifPresent(own -> own.nackCount++);
            case SwimMessage.Gossip _ -> {}
            case SwimMessage.Sync(_, var from, _, var isAnswer) -> {
                if (!isAnswer) {
                    sendFullState(from, true);
                }
            }
        }
    }

    private void onAck(PartitionId partition, long asked) {
        var errand = indirectProbes.remove(asked);
        if (errand != null) {
            send(
                    allMembers.get(errand.requester()),
                    new SwimMessage.Ack(partition, errand.sequenceNumber(), piggybackedUpdates()));
            return;
        }
        currentProbe
                .filter(own -> own.sequenceNumber == asked && !own.isAnswered)
                .ifPresent(own -> {
                    own.isAnswered = true;
                    health.adjustScore(-1);
                    if (own.hasExtendedTimeout) {
                        probeAtNextPeriod();
                    }
                });
    }

    /// Returns to the regular probe schedule, since the response has arrived.
    private void probeAtNextPeriod() {
        long period = settings.heartbeat().toNanos();
        long late = (host().clock().counted() - startedAt) % period;
        probeTimer.cancel();
        probeTimer = scheduleAfter(period - late, () -> this.probe());
    }

    /// Handles the timeout of an indirect probe; with Lifeguard, sends a nack to the requester.
    public void inVain(long own) {
        var errand = indirectProbes.remove(own);
        if (errand != null && settings.effectiveLifeguard().health() > 1) {
            send(
                    allMembers.get(errand.requester()),
                    new SwimMessage.Nack(shardTagFor(ownIndex), errand.sequenceNumber()));
        }
    }

    private void applyUpdate(MembershipUpdate word) {
        int member = word.member();
        if (member == ownIndex) {
            refute(word);
            return;
        }
        var before = statusTable.status(member);
        if (!statusTable.applyUpdate(word)) {
            if (word.standing() == SwimStatus.SUSPECTED
                    && before == SwimStatus.SUSPECTED
                    && word.incarnation() == statusTable.incarnation(member)
                    && suspicions[member].confirm(word.by())) {
                disseminate(word);
                scheduleSuspicionTimeout(member);
            }
            return;
        }
        disseminate(word);
        if (word.standing() == SwimStatus.SUSPECTED) {
            suspicions[member] =
                    new Suspicion(suspicionTimeout, host().clock().counted(), word.by());
            scheduleSuspicionTimeout(member);
        } else if (suspicionTimers[member] != null) {
            suspicionTimers[member].cancel();
        }
        if (word.standing() != before) {
            for (var partition : group.placementOf(member).partitions()) {
                listeners.forEach(it -> it.told(partition, word.standing()));
            }
        }
    }

    private void refute(MembershipUpdate word) {
        if (word.standing() != SwimStatus.ALIVE && word.incarnation() >= incarnation) {
            incarnation = word.incarnation() + 1;
            health.adjustScore(1);
            disseminate(new MembershipUpdate(ownIndex, SwimStatus.ALIVE, incarnation, ownIndex));
        }
    }

    private void scheduleSuspicionTimeout(int member) {
        if (suspicionTimers[member] != null) {
            suspicionTimers[member].cancel();
        }
        long nanos = suspicions[member].remainingNanos(host().clock().counted());
        int suspected = statusTable.incarnation(member);
        suspicionTimers[member] = scheduleAfter(nanos, () -> this.suspicionOver(member, suspected));
    }

    /// Declares a member dead when its suspicion times out.
    public void suspicionOver(int member, int suspected) {
        applyUpdate(new MembershipUpdate(member, SwimStatus.DEAD, suspected, ownIndex));
    }

    // Dissemination.

    private void disseminate(MembershipUpdate word) {
        pendingUpdates.add(word);
        if (!settings.gossip().isZero() && (gossipTimer == null || !gossipTimer.isPending())) {
            scheduleGossip();
        }
    }

    private void scheduleGossip() {
        long period = settings.gossip().toNanos();
        long late =
                Math.floorMod(host().clock().counted() - host().phase(settings.gossip()), period);
        gossipTimer = scheduleAfter(period - late, () -> this.gossip());
    }

    /// Sends pending updates to random members.
    public void gossip() {
        for (int other : sampleMembers(settings.fanOut(), ownIndex)) {
            if (pendingUpdates.isEmpty()) {
                return;
            }
            send(
                    allMembers.get(other),
                    new SwimMessage.Gossip(shardTagFor(other), piggybackedUpdates()));
        }
        if (!pendingUpdates.isEmpty()) {
            scheduleGossip();
        }
    }

    private void scheduleFullStateSync(long late) {
        if (!settings.sync().isZero()) {
            scheduleAfter(late + settings.sync().toNanos(), () -> this.syncWithAny());
        }
    }

    /// Exchanges the full state with a random member (anti-entropy).
    public void syncWithAny() {
        scheduleFullStateSync(0);
        int other = random.nextInt(allMembers.size() - 1);
        sendFullState(other < ownIndex ? other : other + 1, false);
    }

    private void sendFullState(int other, boolean isAnswer) {
        var words = new ArrayList<>(statusTable.toUpdates(ownIndex));
        if (incarnation > 0) {
            words.add(new MembershipUpdate(ownIndex, SwimStatus.ALIVE, incarnation, ownIndex));
        }
        send(
                allMembers.get(other),
                new SwimMessage.Sync(shardTagFor(other), ownIndex, words, isAnswer));
    }

    // Node lifecycle.

    @Override
    @NonEvent
    public void nodeCrashed() {
        statusTable.reset();
        pendingUpdates.clear();
        indirectProbes.clear();
        currentProbe = Optional.empty();
        health.adjustScore(-settings.effectiveLifeguard().health());
        incarnation = 0;
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        super.nodeRestarted();
        if (hasStarted) {
            this.syncWithAny();
        }
    }
}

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
    private final List<SwimMember> all;
    private final SuspicionTimeout suspicionTime;
    private final MemberStatusTable roster;
    private final LocalHealth health;
    private final RandomStream random;
    private final DisseminationQueue rumours;
    private final Order.Rounds rounds;
    private final Suspicion[] suspicions;
    private final Timer[] ends;
    private final Map<Long, Errand> errands = new HashMap<>(); // never iterated
    private final List<Hearer> hearers = new ArrayList<>();

    private long begun;
    private int incarnation;
    private int unanswered;
    private long number;
    private Optional<Round> round = Optional.empty();
    private Timer nextProbe;
    private Timer nextGossip;

    /// A listener for the member's view of the shards.
    public interface Hearer {

        /// Called when the member's status for a shard changes.
        void told(PartitionId partition, SwimStatus standing);
    }

    /// The state of the member's current probe.
    private static final class Round {
        private final int target;
        private final long number;
        private final boolean isPatient;
        private boolean isAnswered;
        private int asked;
        private int nacks;

        /// @param isPatient whether Lifeguard has extended the deadline beyond one period
        Round(int target, long number, boolean isPatient) {
            this.target = target;
            this.number = number;
            this.isPatient = isPatient;
        }
    }

    /// An indirect probe on behalf of another member.
    private record Errand(int from, long number) {}

    SwimMember(Swim settings, MemberGroup group, int self, List<SwimMember> all) {
        super(group, self);
        int members = group.size();
        this.settings = settings;
        this.all = all;
        this.suspicionTime = settings.suspicionTime(members);
        this.roster = new MemberStatusTable(members);
        this.health = new LocalHealth(settings.guard().health());
        this.random = Kronos.random("swim/" + this);
        this.rumours = new DisseminationQueue(settings.interest(), members, random);
        this.rounds = settings.order().new Rounds(random);
        this.suspicions = new Suspicion[members];
        this.ends = new Timer[members];
    }

    /// The member on a node; the first one if there are several.
    static SwimMember on(Node host) {
        return host.resident(SwimMember.class, _ -> true);
    }

    // Queries and subscriptions.

    /// Subscribes a listener on this node, and replays the shards that are not considered alive.
    @NonEvent
    public void tell(Hearer hearer) {
        hearers.add(hearer);
        for (int member = 0; member < all.size(); member++) {
            if (roster.standing(member) != SwimStatus.ALIVE) {
                for (var partition : group.seat(member).partitions()) {
                    hearer.told(partition, roster.standing(member));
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
        return roster.standing(group.of(partition));
    }

    // Probing.

    @Override
    void takePart(long late) {
        begun = host().clock().counted() + late;
        nextProbe = after(late, () -> this.probe());
        scheduleSync(late);
    }

    private Timer after(long nanos, Runnable call) {
        return whileUp(nanos, Turn.TIMER.of(about(self)), call);
    }

    /// Concludes the previous probe, and sends the next.
    public void probe() {
        round.ifPresent(this::conclude);
        round = Optional.empty();
        nextProbe = after(health.scaled(settings.heartbeat().toNanos()), () -> this.probe());
        int target = rounds.next(roster, self);
        if (target >= 0) {
            long asked = ++number;
            round = Optional.of(new Round(target, asked, health.score() > 0));
            ping(target, asked);
            long patience = settings.timeout().toNanos();
            timer(patience, Turn.TIMER.of(about(self)), () -> this.unanswered(asked));
        }
    }

    private void ping(int target, long number) {
        boolean isWarned =
                settings.guard().buddy() && roster.standing(target) == SwimStatus.SUSPECTED;
        var warning =
                isWarned
                        ? Optional.of(
                                new MembershipUpdate(
                                        target,
                                        SwimStatus.SUSPECTED,
                                        roster.incarnation(target),
                                        self))
                        : Optional.<MembershipUpdate>empty();
        var words = rumours.next(settings.words(), warning);
        send(all.get(target), new SwimMessage.Ping(about(target), self, number, words));
    }

    private List<MembershipUpdate> words() {
        return rumours.next(settings.words(), Optional.empty());
    }

    /// Sends indirect probes after the direct one has timed out.
    public void unanswered(long number) {
        round.filter(own -> own.number == number && !own.isAnswered)
                .ifPresent(own -> {
                    for (int helper : choose(settings.helpers(), own.target)) {
                        own.asked++;
                        send(
                                all.get(helper),
                                new SwimMessage.PingRequest(
                                        about(own.target), own.target, self, number, words()));
                    }
                });
    }

    /// Samples up to `count` other members, excluding one.
    private List<Integer> choose(int count, int except) {
        var others = roster.others(self);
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
    private void conclude(Round over) {
        if (over.isAnswered) {
            return;
        }
        unanswered++;
        if (over.asked == 0 || settings.guard().health() == 1) {
            health.suffer(1);
        } else {
            health.suffer(over.asked - over.nacks);
        }
        int target = over.target;
        if (roster.standing(target) != SwimStatus.DEAD) {
            hear(
                    new MembershipUpdate(
                            target, SwimStatus.SUSPECTED, roster.incarnation(target), self));
        }
    }

    // Message handling.

    @Override
    protected void handle(Message message) {
        if (!(message instanceof SwimMessage said)) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        said.words().forEach(this::hear);
        switch (said) {
            case SwimMessage.Ping(_, var from, var asked, _) ->
                    send(all.get(from), new SwimMessage.Ack(about(self), asked, words()));
            case SwimMessage.PingRequest(_, var target, var from, var asked, _) -> {
                long own = ++number;
                errands.put(own, new Errand(from, asked));
                ping(target, own);
                long patience = settings.timeout().toNanos();
                timer(patience, Turn.TIMER.of(about(self)), () -> this.inVain(own));
            }
            case SwimMessage.Ack(var partition, var asked, _) -> answered(partition, asked);
            case SwimMessage.Nack(_, var asked) ->
                    round.filter(own -> own.number == asked).ifPresent(own -> own.nacks++);
            case SwimMessage.Gossip _ -> {}
            case SwimMessage.Sync(_, var from, _, var isAnswer) -> {
                if (!isAnswer) {
                    sync(from, true);
                }
            }
        }
    }

    private void answered(PartitionId partition, long asked) {
        var errand = errands.remove(asked);
        if (errand != null) {
            send(all.get(errand.from()), new SwimMessage.Ack(partition, errand.number(), words()));
            return;
        }
        round.filter(own -> own.number == asked && !own.isAnswered)
                .ifPresent(own -> {
                    own.isAnswered = true;
                    health.suffer(-1);
                    if (own.isPatient) {
                        askAtNextPeriod();
                    }
                });
    }

    /// Returns to the regular probe schedule, since the response has arrived.
    private void askAtNextPeriod() {
        long period = settings.heartbeat().toNanos();
        long late = (host().clock().counted() - begun) % period;
        nextProbe.cancel();
        nextProbe = after(period - late, () -> this.probe());
    }

    /// Handles the timeout of an indirect probe; with Lifeguard, sends a nack to the requester.
    public void inVain(long own) {
        var errand = errands.remove(own);
        if (errand != null && settings.guard().health() > 1) {
            send(all.get(errand.from()), new SwimMessage.Nack(about(self), errand.number()));
        }
    }

    private void hear(MembershipUpdate word) {
        int member = word.member();
        if (member == self) {
            contradict(word);
            return;
        }
        var before = roster.standing(member);
        if (!roster.hear(word)) {
            if (word.standing() == SwimStatus.SUSPECTED
                    && before == SwimStatus.SUSPECTED
                    && word.incarnation() == roster.incarnation(member)
                    && suspicions[member].confirm(word.by())) {
                pass(word);
                awaitEnd(member);
            }
            return;
        }
        pass(word);
        if (word.standing() == SwimStatus.SUSPECTED) {
            suspicions[member] = new Suspicion(suspicionTime, host().clock().counted(), word.by());
            awaitEnd(member);
        } else if (ends[member] != null) {
            ends[member].cancel();
        }
        if (word.standing() != before) {
            for (var partition : group.seat(member).partitions()) {
                hearers.forEach(it -> it.told(partition, word.standing()));
            }
        }
    }

    private void contradict(MembershipUpdate word) {
        if (word.standing() != SwimStatus.ALIVE && word.incarnation() >= incarnation) {
            incarnation = word.incarnation() + 1;
            health.suffer(1);
            pass(new MembershipUpdate(self, SwimStatus.ALIVE, incarnation, self));
        }
    }

    private void awaitEnd(int member) {
        if (ends[member] != null) {
            ends[member].cancel();
        }
        long nanos = suspicions[member].remaining(host().clock().counted());
        int suspected = roster.incarnation(member);
        ends[member] = after(nanos, () -> this.suspicionOver(member, suspected));
    }

    /// Declares a member dead when its suspicion times out.
    public void suspicionOver(int member, int suspected) {
        hear(new MembershipUpdate(member, SwimStatus.DEAD, suspected, self));
    }

    // Dissemination.

    private void pass(MembershipUpdate word) {
        rumours.add(word);
        if (!settings.gossip().isZero() && (nextGossip == null || !nextGossip.isPending())) {
            scheduleGossip();
        }
    }

    private void scheduleGossip() {
        long period = settings.gossip().toNanos();
        long late =
                Math.floorMod(host().clock().counted() - host().phase(settings.gossip()), period);
        nextGossip = after(period - late, () -> this.gossip());
    }

    /// Sends pending updates to random members.
    public void gossip() {
        for (int other : choose(settings.fanOut(), self)) {
            if (rumours.isEmpty()) {
                return;
            }
            send(all.get(other), new SwimMessage.Gossip(about(other), words()));
        }
        if (!rumours.isEmpty()) {
            scheduleGossip();
        }
    }

    private void scheduleSync(long late) {
        if (!settings.sync().isZero()) {
            after(late + settings.sync().toNanos(), () -> this.syncWithAny());
        }
    }

    /// Exchanges the full state with a random member (anti-entropy).
    public void syncWithAny() {
        scheduleSync(0);
        int other = random.nextInt(all.size() - 1);
        sync(other < self ? other : other + 1, false);
    }

    private void sync(int other, boolean isAnswer) {
        var words = new ArrayList<>(roster.words(self));
        if (incarnation > 0) {
            words.add(new MembershipUpdate(self, SwimStatus.ALIVE, incarnation, self));
        }
        send(all.get(other), new SwimMessage.Sync(about(other), self, words, isAnswer));
    }

    // Node lifecycle.

    @Override
    @NonEvent
    public void nodeCrashed() {
        roster.forget();
        rumours.forget();
        errands.clear();
        round = Optional.empty();
        health.suffer(-settings.guard().health());
        incarnation = 0;
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        super.nodeRestarted();
        if (hasBegun) {
            this.syncWithAny();
        }
    }
}

package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeClock;
import io.faultline.model.membership.LastHeard;
import io.faultline.model.network.LeadershipMessage;
import io.faultline.model.network.LeadershipMessage.MemberHeartbeat;
import io.faultline.model.observation.ElectionObserved.StepDownCause;

import java.util.BitSet;
import java.util.Optional;

/// A member under [LowestId] or [RingOrder] leadership: it leads if it comes first among the
/// members whose heartbeats it hears. There is no vote, so members with different views may lead at
/// the same time.
///
/// Terms are unique to a member: of n members, the first uses 1, n + 1, 2n + 1 and so on, each time
/// the next one above every term that it has seen.
///
/// Two members can hear each other and yet each come first in its own view. They then outbid each
/// other's terms. A leader does so at most n times between two regular heartbeats; otherwise terms
/// would grow as fast as the network carries messages.
@Entity
final class Ranked extends Candidate {

    private final Presence settings;
    private final Order order;
    private final BitSet there = new BitSet();
    private final LastHeard heard;
    private final long[] leads;

    private long latest;
    private int outbids;
    private Optional<Timer> heartbeat = Optional.empty();
    private Optional<Timer> check = Optional.empty();

    /// The order that determines the leader.
    @FunctionalInterface
    interface Order {

        /// Returns the first member of a non-empty set.
        int first(BitSet members);

        /// Returns the lowest index.
        static int lowest(BitSet members) {
            return members.nextSetBit(0);
        }
    }

    Ranked(Node host, Presence settings, Order order, ElectionGroup council) {
        super(host, council);
        this.settings = settings;
        this.order = order;
        int members = council.size();
        this.heard = new LastHeard(members);
        this.leads = new long[members];
    }

    /// Starts by considering all members alive.
    @Override
    public void start() {
        if (host().isUp()) {
            there.set(0, leads.length);
            begin();
            fallOutOfStep();
        }
    }

    private void begin() {
        heard.all(clock().read());
        consider();
        beat();
        look();
    }

    /// Shifts the next heartbeat by the node's phase, if timers are staggered across nodes.
    private void fallOutOfStep() {
        long late = host().phase(settings.heartbeat());
        if (late > 0) {
            heartbeat.ifPresent(next -> next.restart(late));
        }
    }

    /// Sends the periodic heartbeat.
    public void sayHello() {
        outbids = 0;
        beat();
    }

    private void beat() {
        heartbeat.ifPresent(Timer::cancel);
        long term = isLeading() ? leadingTerm() : latest;
        tellOthers(new MemberHeartbeat(id(), term, isLeading()));
        heartbeat =
                Optional.of(
                        whileUp(
                                settings.heartbeat().toNanos(),
                                in(Turn.TIMER),
                                () -> this.sayHello()));
    }

    /// Handles the expiry of the heartbeat timeout.
    public void checkSilence() {
        look();
        consider();
    }

    /// Marks timed-out members as down, and schedules a check for the next possible timeout.
    private void look() {
        check.ifPresent(Timer::cancel);
        long timeout = settings.timeout().toNanos();
        long earliest = Long.MAX_VALUE;
        for (int member = there.nextSetBit(0); member >= 0; member = there.nextSetBit(member + 1)) {
            if (member == index()) {
                continue;
            }
            if (clock().read() - heard.of(member) >= timeout) {
                there.clear(member);
            } else {
                earliest = Math.min(earliest, heard.of(member));
            }
        }
        if (earliest < Long.MAX_VALUE) {
            long due = clock().countedWhenShowing(earliest + timeout);
            check =
                    Optional.of(
                            whileUp(
                                    Math.max(0, due - clock().counted()),
                                    in(Turn.TIMER),
                                    () -> this.checkSilence()));
        }
    }

    /// Leads, follows or steps down, according to which members are alive.
    private void consider() {
        int first = order.first(there);
        boolean enough =
                host().mayLead()
                        && (!settings.majority() || there.cardinality() >= council().majority());
        if (first != index()) {
            stepDown(StepDownCause.ANOTHER_LEADS);
            if (leads[first] > 0) {
                follow(council().members().get(first).id(), leads[first]);
            }
        } else if (!enough) {
            stepDown(StepDownCause.NO_MAJORITY);
        } else if (!isLeading() || leadingTerm() < latest && outbids < leads.length) {
            outbids = isLeading() ? outbids + 1 : 0;
            stepDown(StepDownCause.LATER_TERM);
            latest = next(latest);
            lead(latest);
            beat();
        }
    }

    /// The smallest term of this member that is greater than the given term.
    private long next(long term) {
        int members = leads.length;
        long own = term / members * members + index() + 1;
        return own > term ? own : own + members;
    }

    @Override
    void hear(LeadershipMessage message) {
        if (message instanceof MemberHeartbeat(var member, var term, var isLeader)) {
            int other = council().member(member).host().index();
            heard.from(other, clock().read());
            there.set(other);
            leads[other] = isLeader ? term : 0;
            latest = Math.max(latest, term);
            if (check.filter(Timer::isPending).isEmpty()) {
                look();
            }
            consider();
        } else {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private NodeClock clock() {
        return host().clock();
    }

    /// Recomputes the timeouts, which follow the node's wall clock.
    @Override
    @NonEvent
    public void clockChanged() {
        if (check.filter(Timer::isPending).isPresent()) {
            look();
        }
    }

    /// Starts again with a full timeout for every other member.
    @Override
    @NonEvent
    public void nodeRestarted() {
        Kronos.after(0, in(Turn.DELIVERY), () -> this.start());
    }
}

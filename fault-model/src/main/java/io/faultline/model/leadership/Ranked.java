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
    private final BitSet liveMembers = new BitSet();
    private final LastHeard lastHeard;
    private final long[] leaderTerms;

    private long highestTerm;
    private int termOutbidCount;
    private Optional<Timer> heartbeatTimer = Optional.empty();
    private Optional<Timer> livenessTimer = Optional.empty();

    /// The order that determines the leader.
    @FunctionalInterface
    interface Order {

        /// Returns the first member of a non-empty set.
        int first(BitSet members);

        /// Returns the lowest index.
        static int lowestIndex(BitSet members) {
            return members.nextSetBit(0);
        }
    }

    Ranked(Node host, Presence settings, Order order, ElectionGroup council) {
        super(host, council);
        this.settings = settings;
        this.order = order;
        int members = council.size();
        this.lastHeard = new LastHeard(members);
        this.leaderTerms = new long[members];
    }

    /// Starts by considering all members alive.
    @Override
    public void start() {
        if (host().isUp()) {
            liveMembers.set(0, leaderTerms.length);
            startParticipating();
            staggerHeartbeat();
        }
    }

    private void startParticipating() {
        lastHeard.markAllHeard(clock().read());
        evaluateLeadership();
        sendHeartbeat();
        checkLiveness();
    }

    /// Shifts the next heartbeat by the node's phase, if timers are staggered across nodes.
    private void staggerHeartbeat() {
        long late = host().phase(settings.heartbeat());
        if (late > 0) {
            heartbeatTimer.ifPresent(next -> next.restart(late));
        }
    }

    /// Sends the periodic heartbeat.
    public void sayHello() {
        termOutbidCount = 0;
        sendHeartbeat();
    }

    private void sendHeartbeat() {
        heartbeatTimer.ifPresent(Timer::cancel);
        long term = isLeading() ? leadingTerm() : highestTerm;
        broadcastAfterQueuedWork(new MemberHeartbeat(id(), term, isLeading()));
        heartbeatTimer =
                Optional.of(
                        whileUp(
                                settings.heartbeat().toNanos(),
                                in(Turn.TIMER),
                                () -> this.sayHello()));
    }

    /// Handles the expiry of the heartbeat timeout.
    public void checkSilence() {
        checkLiveness();
        evaluateLeadership();
    }

    /// Marks timed-out members as down, and schedules a check for the next possible timeout.
    private void checkLiveness() {
        livenessTimer.ifPresent(Timer::cancel);
        long timeout = settings.timeout().toNanos();
        long earliest = Long.MAX_VALUE;
        for (int member = liveMembers.nextSetBit(0);
                member >= 0;
                member = liveMembers.nextSetBit(member + 1)) {
            if (member == index()) {
                continue;
            }
            if (clock().read() - lastHeard.timeOf(member) >= timeout) {
                liveMembers.clear(member);
            } else {
                earliest = Math.min(earliest, lastHeard.timeOf(member));
            }
        }
        if (earliest < Long.MAX_VALUE) {
            long due = clock().countedWhenShowing(earliest + timeout);
            livenessTimer =
                    Optional.of(
                            whileUp(
                                    Math.max(0, due - clock().counted()),
                                    in(Turn.TIMER),
                                    () -> this.checkSilence()));
        }
    }

    /// Leads, follows or steps down, according to which members are alive.
    private void evaluateLeadership() {
        int first = order.first(liveMembers);
        boolean enough =
                host().mayLead()
                        && (!settings.majority()
                                || liveMembers.cardinality() >= group().majoritySize());
        if (first != index()) {
            stepDown(StepDownCause.ANOTHER_LEADS);
            if (leaderTerms[first] > 0) {
                follow(group().members().get(first).id(), leaderTerms[first]);
            }
        } else if (!enough) {
            stepDown(StepDownCause.NO_MAJORITY);
        } else if (!isLeading()
                || leadingTerm() < highestTerm && termOutbidCount < leaderTerms.length) {
            termOutbidCount = isLeading() ? termOutbidCount + 1 : 0;
            stepDown(StepDownCause.LATER_TERM);
            highestTerm = nextOwnTerm(highestTerm);
            becomeLeader(highestTerm);
            sendHeartbeat();
        }
    }

    /// The smallest term of this member that is greater than the given term.
    private long nextOwnTerm(long term) {
        int members = leaderTerms.length;
        long own = term / members * members + index() + 1;
        return own > term ? own : own + members;
    }

    @Override
    void onMessage(LeadershipMessage message) {
        if (message instanceof MemberHeartbeat(var member, var term, var isLeader)) {
            int other = group().member(member).host().index();
            lastHeard.markHeard(other, clock().read());
            liveMembers.set(other);
            leaderTerms[other] = isLeader ? term : 0;
            highestTerm = Math.max(highestTerm, term);
            if (livenessTimer.filter(Timer::isPending).isEmpty()) {
                checkLiveness();
            }
            evaluateLeadership();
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
        if (livenessTimer.filter(Timer::isPending).isPresent()) {
            checkLiveness();
        }
    }

    /// Starts again with a full timeout for every other member.
    @Override
    @NonEvent
    public void nodeRestarted() {
        Kronos.after(0, in(Turn.DELIVERY), () -> this.start());
    }
}

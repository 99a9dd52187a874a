package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.LeadershipMessage;
import io.faultline.model.network.LeadershipMessage.LeaderHeartbeat;
import io.faultline.model.network.LeadershipMessage.LeaseAnswer;
import io.faultline.model.network.LeadershipMessage.LeaseRequest;
import io.faultline.model.observation.ElectionObserved.StepDownCause;

import java.time.Duration;
import java.util.Optional;

/// A member under [Lease] leadership. It periodically requests or renews the lease at the
/// [LeaseStore], and leads for as long as the lease is valid on its own clock.
@Entity
final class Tenant extends Candidate {

    private final Lease settings;
    private final LeaseStore store;

    private long requestCount;
    private long leaseRequestedAt;
    private long expiresAt;
    private boolean isPhaseApplied;
    private long highestTerm;
    private Optional<Timer> requestTimer = Optional.empty();
    private Optional<Timer> expiryTimer = Optional.empty();

    Tenant(Node host, Lease settings, LeaseStore store, ElectionGroup council) {
        super(host, council);
        this.settings = settings;
        this.store = store;
    }

    /// A configured first member requests the lease before any other does.
    @Override
    public void start() {
        if (!host().isUp()) {
            return;
        }
        if (group().first().isEmpty() || group().startsFirst(this)) {
            ask();
        } else {
            scheduleRequest();
        }
    }

    /// Requests or renews the lease.
    public void ask() {
        if (host().mayLead()) {
            leaseRequestedAt = host().clock().read();
            sendAfterQueuedWork(store, new LeaseRequest(id(), ++requestCount));
        }
        scheduleRequest();
    }

    private void scheduleRequest() {
        requestTimer.ifPresent(Timer::cancel);
        long nanos =
                isLeading()
                        ? settings.renew().toNanos()
                        : settings.ask().sampleNanos(Kronos.random("lease.ask/" + host()));
        long late = isPhaseApplied ? 0 : host().phase(Duration.ofNanos(nanos));
        isPhaseApplied = true;
        requestTimer =
                Optional.of(whileUp(late > 0 ? late : nanos, in(Turn.TIMER), () -> this.ask()));
    }

    @Override
    void onMessage(LeadershipMessage message) {
        switch (message) {
            case LeaseAnswer(var holder, var term, var number) -> {
                if (number != requestCount) {
                    return;
                }
                if (holder.equals(id())) {
                    onLeaseGranted(term);
                } else {
                    onLeaderHeard(holder, term);
                }
            }
            case LeaderHeartbeat(var leader, var term) -> onLeaderHeard(leader, term);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void onLeaderHeard(NodeId leader, long term) {
        if (term >= highestTerm) {
            highestTerm = term;
            stepDown(StepDownCause.LATER_TERM);
            follow(leader, term);
        }
    }

    private void onLeaseGranted(long term) {
        expiresAt = leaseRequestedAt + settings.validityForHolder().toNanos();
        if (isLeading() && leadingTerm() < term) {
            stepDown(StepDownCause.LATER_TERM);
        }
        highestTerm = term;
        scheduleExpiry();
        if (!isLeading() && host().mayLead() && host().clock().read() < expiresAt) {
            becomeLeader(term);
            scheduleRequest();
        }
        broadcastAfterQueuedWork(new LeaderHeartbeat(id(), term));
    }

    private void scheduleExpiry() {
        expiryTimer.ifPresent(Timer::cancel);
        long left = Math.max(0, expiresAt - host().clock().read());
        expiryTimer = Optional.of(whileUp(left, in(Turn.TIMER), () -> this.leaseOver()));
    }

    /// Steps down because the lease has expired on this member's clock.
    public void leaseOver() {
        stepDown(StepDownCause.LEASE_OVER);
    }

    /// Reschedules the expiry, which follows the node's wall clock.
    @Override
    @NonEvent
    public void clockChanged() {
        if (expiryTimer.filter(Timer::isPending).isPresent()) {
            scheduleExpiry();
        }
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        scheduleRequest();
    }
}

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

    private long questions;
    private long askedAt;
    private long ends;
    private boolean hasWaited;
    private long latest;
    private Optional<Timer> question = Optional.empty();
    private Optional<Timer> end = Optional.empty();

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
        if (council().first().isEmpty() || council().isFirst(this)) {
            ask();
        } else {
            askLater();
        }
    }

    /// Requests or renews the lease.
    public void ask() {
        if (host().mayLead()) {
            askedAt = host().clock().read();
            tell(store, new LeaseRequest(id(), ++questions));
        }
        askLater();
    }

    private void askLater() {
        question.ifPresent(Timer::cancel);
        long nanos =
                isLeading()
                        ? settings.renew().toNanos()
                        : settings.ask().sampleNanos(Kronos.random("lease.ask/" + host()));
        long late = hasWaited ? 0 : host().phase(Duration.ofNanos(nanos));
        hasWaited = true;
        question = Optional.of(whileUp(late > 0 ? late : nanos, in(Turn.TIMER), () -> this.ask()));
    }

    @Override
    void hear(LeadershipMessage message) {
        switch (message) {
            case LeaseAnswer(var holder, var term, var number) -> {
                if (number != questions) {
                    return;
                }
                if (holder.equals(id())) {
                    hold(term);
                } else {
                    hearOfLeader(holder, term);
                }
            }
            case LeaderHeartbeat(var leader, var term) -> hearOfLeader(leader, term);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    private void hearOfLeader(NodeId leader, long term) {
        if (term >= latest) {
            latest = term;
            stepDown(StepDownCause.LATER_TERM);
            follow(leader, term);
        }
    }

    private void hold(long term) {
        ends = askedAt + settings.validity().toNanos();
        if (isLeading() && leadingTerm() < term) {
            stepDown(StepDownCause.LATER_TERM);
        }
        latest = term;
        awaitEnd();
        if (!isLeading() && host().mayLead() && host().clock().read() < ends) {
            lead(term);
            askLater();
        }
        tellOthers(new LeaderHeartbeat(id(), term));
    }

    private void awaitEnd() {
        end.ifPresent(Timer::cancel);
        long left = Math.max(0, ends - host().clock().read());
        end = Optional.of(whileUp(left, in(Turn.TIMER), () -> this.leaseOver()));
    }

    /// Steps down because the lease has expired on this member's clock.
    public void leaseOver() {
        stepDown(StepDownCause.LEASE_OVER);
    }

    /// Reschedules the expiry, which follows the node's wall clock.
    @Override
    @NonEvent
    public void clockChanged() {
        if (end.filter(Timer::isPending).isPresent()) {
            awaitEnd();
        }
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        askLater();
    }
}

package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.network.LeadershipMessage.LeaseAnswer;
import io.faultline.model.network.LeadershipMessage.LeaseRequest;
import io.faultline.model.network.Message;
import io.faultline.model.observation.ElectionObserved.LeaseExpired;
import io.faultline.model.observation.ElectionObserved.LeaseGranted;

import java.time.Duration;
import java.util.Optional;

/// The actor that grants the leadership lease to one member at a time, with a new term for each new
/// grant. Its state survives a crash of its node.
@Entity
final class LeaseStore extends Actor {

    private final Duration lasts;
    private Optional<NodeId> holder = Optional.empty();
    private long term;
    private long ends;
    private Optional<Timer> end = Optional.empty();
    private ElectionGroup council;

    /// @param lasts the duration of a lease, on this node's clock
    LeaseStore(Node host, Duration lasts) {
        super("lease store", host);
        this.lasts = lasts;
    }

    /// Sets the members that may request the lease.
    @NonEvent
    public void meet(ElectionGroup council) {
        this.council = council;
    }

    @Override
    protected void handle(Message message) {
        if (!(message instanceof LeaseRequest(var member, var number))) {
            throw new IllegalArgumentException(this + " does not expect " + message);
        }
        if (holder.isEmpty()) {
            holder = Optional.of(member);
            term++;
        }
        if (holder.get().equals(member)) {
            Kronos.observe(new LeaseGranted(member, term, lasts));
            ends = host().clock().read() + lasts.toNanos();
            awaitEnd();
        }
        send(council.member(member), new LeaseAnswer(holder.get(), term, number));
    }

    private void awaitEnd() {
        end.ifPresent(Timer::cancel);
        long left = Math.max(0, ends - host().clock().read());
        end = Optional.of(timer(left, Turn.TIMER.ofNobody(), () -> this.leaseOver()));
    }

    /// Expires a lease that was not renewed in time.
    public void leaseOver() {
        if (!defers(() -> this.leaseOver()) && holder.isPresent()) {
            Kronos.observe(new LeaseExpired(holder.get(), term));
            holder = Optional.empty();
        }
    }

    /// Reschedules the expiry, which follows the node's wall clock.
    @Override
    @NonEvent
    public void clockChanged() {
        if (end.filter(Timer::isPending).isPresent()) {
            awaitEnd();
        }
    }
}

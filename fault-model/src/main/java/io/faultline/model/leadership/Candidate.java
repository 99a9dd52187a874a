package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Actor;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.LeadershipMessage;
import io.faultline.model.network.LeadershipMessage.StateReply;
import io.faultline.model.network.LeadershipMessage.StateRequest;
import io.faultline.model.network.Message;
import io.faultline.model.observation.ElectionObserved.LeaderElected;
import io.faultline.model.observation.ElectionObserved.LeaderFollowed;
import io.faultline.model.observation.ElectionObserved.LeaderReady;
import io.faultline.model.observation.ElectionObserved.LeaderSteppedDown;
import io.faultline.model.observation.ElectionObserved.StepDownCause;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.recovery.Coordinator;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The base class of a cluster member that can become leader. Subclasses implement the election
/// algorithm; this class implements taking office, state handover and stepping down.
///
/// A new leader gets its own [Coordinator], which starts to act once it has the cluster state,
/// either from a local copy or by querying the other members. The shards on a node obey the leader
/// that the node's member last heard from.
@Entity
abstract class Candidate extends Actor {

    private final ElectionGroup council;
    private final PartitionId rank;

    private Optional<Reign> reign = Optional.empty();
    private Optional<LeaderFollowed> followed = Optional.empty();
    private Optional<Coordinator> commander = Optional.empty();
    private boolean hasCopy;

    /// The state of one term as leader.
    private static final class Reign {
        final long term;
        final long since = Kronos.currentTime();
        final Coordinator controller;
        final Set<NodeId> silent = new TreeSet<>();
        Optional<Timer> patience = Optional.empty();
        boolean isReady;

        Reign(long term, Coordinator controller) {
            this.term = term;
            this.controller = controller;
        }
    }

    Candidate(Node host, ElectionGroup council) {
        super("member " + host, host);
        this.council = council;
        this.rank = new PartitionId(host.index());
        this.hasCopy = council.handover().state() != State.REBUILT;
    }

    /// Called at the start of the run.
    public abstract void start();

    // Helpers for subclasses.

    final ElectionGroup council() {
        return council;
    }

    final NodeId id() {
        return host().id();
    }

    final int index() {
        return host().index();
    }

    /// The priority of an event of this member. Ties go to the member with the lower index.
    final int in(Turn turn) {
        return turn.of(rank);
    }

    /// Sends a message to all other members, after the work already queued on the node.
    final void tellOthers(LeadershipMessage message) {
        host().enqueue(0, in(Turn.DELIVERY), whileUp(() -> sendToOthers(message)));
    }

    /// Sends a message to another actor, after the work already queued on the node.
    final void tell(Actor other, LeadershipMessage message) {
        host().enqueue(0, in(Turn.DELIVERY), whileUp(() -> send(other, message)));
    }

    private void sendToOthers(LeadershipMessage message) {
        for (var other : council.members()) {
            if (other != this) {
                send(other, message);
            }
        }
    }

    // Leadership.

    final boolean isLeading() {
        return reign.isPresent();
    }

    /// The term in which this member leads.
    final long leadingTerm() {
        return reign.orElseThrow().term;
    }

    /// Makes this member the leader, and begins the state handover.
    final void lead(long term) {
        Kronos.observe(new LeaderElected(id(), term));
        var begun = new Reign(term, council.putInCharge(this));
        reign = Optional.of(begun);
        followed = Optional.empty();
        answerTo(begun.controller);
        if (hasCopy) {
            takeOver(begun, Optional.empty());
        } else {
            ask(begun);
        }
    }

    private void ask(Reign begun) {
        council.members().stream()
                .filter(other -> other != this)
                .forEach(other -> begun.silent.add(other.id()));
        if (begun.silent.isEmpty()) {
            takeOver(begun, Optional.of(Set.of()));
            return;
        }
        tellOthers(new StateRequest(id(), begun.term));
        begun.patience =
                Optional.of(
                        timer(
                                council.handover().answerTimeout().toNanos(),
                                in(Turn.TIMER),
                                () -> this.patienceOver(begun.term)));
    }

    /// Handles the handover timeout: takes over without the members that have not responded.
    public void patienceOver(long term) {
        reign.filter(current -> current.term == term)
                .ifPresent(current -> takeOver(current, Optional.of(silent(current))));
    }

    private Set<PartitionId> silent(Reign current) {
        return current.silent.stream()
                .flatMap(member -> council.member(member).host().partitions().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void takeOver(Reign begun, Optional<Set<PartitionId>> silent) {
        begun.patience.ifPresent(Timer::cancel);
        begun.isReady = true;
        hasCopy = council.handover().state() != State.REBUILT;
        var controller = begun.controller;
        long term = begun.term;
        Kronos.after(0, in(Turn.DELIVERY), () -> controller.takeOver(term, silent));
        var took = Duration.ofNanos(Kronos.currentTime() - begun.since);
        Kronos.observe(new LeaderReady(id(), term, took));
    }

    /// Steps down if this member is the leader.
    final void stepDown(StepDownCause cause) {
        reign.ifPresent(over -> {
            Kronos.observe(new LeaderSteppedDown(id(), over.term, cause));
            leaveOffice(over);
        });
    }

    /// Resigns because the node is fencing itself.
    @Override
    @NonEvent
    public void stepDown(SelfStopCause cause) {
        resign(
                switch (cause) {
                    case DECLARED_FAILED, CHECKS_FAILED -> StepDownCause.DECLARED_FAILED;
                    case NO_QUORUM -> StepDownCause.NO_MAJORITY;
                    case LEASE_OVER -> StepDownCause.LEASE_OVER;
                });
    }

    /// Gives up both leadership and any candidacy.
    void resign(StepDownCause cause) {
        stepDown(cause);
    }

    private void leaveOffice(Reign over) {
        over.patience.ifPresent(Timer::cancel);
        over.controller.leaveOffice();
        reign = Optional.empty();
    }

    /// Accepts another member as the leader of a term.
    final void follow(NodeId leader, long term) {
        var heard = new LeaderFollowed(id(), leader, term);
        if (!followed.equals(Optional.of(heard))) {
            followed = Optional.of(heard);
            Kronos.observe(heard);
        }
        council.member(leader).reign.ifPresent(current -> answerTo(current.controller));
        hasCopy = council.handover().state() != State.REBUILT;
    }

    private void answerTo(Coordinator controller) {
        if (!commander.equals(Optional.of(controller))) {
            commander = Optional.of(controller);
            council.partitionsOn(host()).forEach(controller::command);
        }
    }

    @Override
    protected final void handle(Message message) {
        switch (message) {
            case StateRequest(var leader, var term) ->
                    tell(council.member(leader), new StateReply(id(), term));
            case StateReply(var member, var term) ->
                    reign.filter(current -> current.term == term && !current.isReady)
                            .filter(current -> current.silent.remove(member))
                            .filter(current -> current.silent.isEmpty())
                            .ifPresent(current -> takeOver(current, Optional.of(Set.of())));
            case LeadershipMessage other -> hear(other);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    /// Handles a message of the election protocol.
    abstract void hear(LeadershipMessage message);

    /// Discards all state that is not on disk.
    @Override
    @NonEvent
    public void nodeCrashed() {
        reign.ifPresent(this::leaveOffice);
        followed = Optional.empty();
        commander = Optional.empty();
        hasCopy = council.handover().state() == State.DURABLE;
    }
}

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

    private final ElectionGroup group;
    private final PartitionId rank;

    private Optional<Reign> reign = Optional.empty();
    private Optional<LeaderFollowed> followed = Optional.empty();
    private Optional<Coordinator> followedCoordinator = Optional.empty();
    private boolean hasStateCopy;

    /// The state of one term as leader.
    private static final class Reign {
        final long term;
        final long since = Kronos.currentTime();
        final Coordinator controller;
        final Set<NodeId> awaitedMembers = new TreeSet<>();
        Optional<Timer> handoverTimer = Optional.empty();
        boolean isReady;

        Reign(long term, Coordinator controller) {
            this.term = term;
            this.controller = controller;
        }
    }

    Candidate(Node host, ElectionGroup group) {
        super("member " + host, host);
        this.group = group;
        this.rank = new PartitionId(host.index());
        this.hasStateCopy = group.handover().state() != State.REBUILT;
    }

    /// Called at the start of the run.
    public abstract void start();

    // Helpers for subclasses.

    final ElectionGroup group() {
        return group;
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
        for (var other : group.members()) {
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
        var begun = new Reign(term, group.createCoordinator(this));
        reign = Optional.of(begun);
        followed = Optional.empty();
        followCoordinator(begun.controller);
        if (hasStateCopy) {
            takeOver(begun, Optional.empty());
        } else {
            requestState(begun);
        }
    }

    private void requestState(Reign begun) {
        group.members().stream()
                .filter(other -> other != this)
                .forEach(other -> begun.awaitedMembers.add(other.id()));
        if (begun.awaitedMembers.isEmpty()) {
            takeOver(begun, Optional.of(Set.of()));
            return;
        }
        tellOthers(new StateRequest(id(), begun.term));
        begun.handoverTimer =
                Optional.of(
                        timer(
                                group.handover().answerTimeout().toNanos(),
                                in(Turn.TIMER),
                                () -> this.patienceOver(begun.term)));
    }

    /// Handles the handover timeout: takes over without the members that have not responded.
    public void patienceOver(long term) {
        reign.filter(current -> current.term == term)
                .ifPresent(current -> takeOver(current, Optional.of(unresponsiveShards(current))));
    }

    private Set<PartitionId> unresponsiveShards(Reign current) {
        return current.awaitedMembers.stream()
                .flatMap(member -> group.member(member).host().partitions().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void takeOver(Reign begun, Optional<Set<PartitionId>> silent) {
        begun.handoverTimer.ifPresent(Timer::cancel);
        begun.isReady = true;
        hasStateCopy = group.handover().state() != State.REBUILT;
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
        over.handoverTimer.ifPresent(Timer::cancel);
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
        group.member(leader).reign.ifPresent(current -> followCoordinator(current.controller));
        hasStateCopy = group.handover().state() != State.REBUILT;
    }

    private void followCoordinator(Coordinator controller) {
        if (!followedCoordinator.equals(Optional.of(controller))) {
            followedCoordinator = Optional.of(controller);
            group.partitionsOn(host()).forEach(controller::command);
        }
    }

    @Override
    protected final void handle(Message message) {
        switch (message) {
            case StateRequest(var leader, var term) ->
                    tell(group.member(leader), new StateReply(id(), term));
            case StateReply(var member, var term) ->
                    reign.filter(current -> current.term == term && !current.isReady)
                            .filter(current -> current.awaitedMembers.remove(member))
                            .filter(current -> current.awaitedMembers.isEmpty())
                            .ifPresent(current -> takeOver(current, Optional.of(Set.of())));
            case LeadershipMessage other -> onMessage(other);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    /// Handles a message of the election protocol.
    abstract void onMessage(LeadershipMessage message);

    /// Discards all state that is not on disk.
    @Override
    @NonEvent
    public void nodeCrashed() {
        reign.ifPresent(this::leaveOffice);
        followed = Optional.empty();
        followedCoordinator = Optional.empty();
        hasStateCopy = group.handover().state() == State.DURABLE;
    }
}

package io.faultline.model.leadership;

import io.faultline.kernel.Timer;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Turn;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.ViewMember;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.membership.MembershipView.Lead;
import io.faultline.model.network.LeadershipMessage;
import io.faultline.model.network.LeadershipMessage.Candidacy;
import io.faultline.model.network.LeadershipMessage.LeaderAnnounced;
import io.faultline.model.network.LeadershipMessage.Registration;
import io.faultline.model.network.LeadershipMessage.TopologyUpdate;
import io.faultline.model.observation.ElectionObserved.StepDownCause;
import io.faultline.model.observation.ViewObserved.ProcessRegistered;
import io.faultline.model.observation.ViewObserved.ProcessUnregistered;
import io.faultline.model.observation.ViewObserved.TopologyBroadcast;
import io.faultline.model.observation.ViewObserved.TopologyFlawed;

import java.util.List;
import java.util.Optional;

/// A member under [ViewOrder] leadership: it leads if it comes first in its current membership
/// view. It also maintains the optional [ProcessRegistry].
///
/// The term is the number of the first view in which the leader led. Since the term follows from
/// the view, two members lead in the same term only if they hold different views of the same
/// number.
@Entity
final class Heir extends Candidate implements ViewMember.Hearer, Registrant {

    private final ViewOrder settings;
    private final ViewLeaderRule leaderRule;
    private final Optional<ProcessRegistry> registry;

    private boolean isCutOff;
    private boolean isBroadcastForced;
    private Optional<Timer> broadcast = Optional.empty();
    private Optional<Timer> candidacyRetryTimer = Optional.empty();

    Heir(Node host, ViewOrder settings, ElectionGroup council) {
        super(host, council);
        this.settings = settings;
        this.leaderRule = settings.newLeaderRule();
        this.registry = settings.registry().map(ProcessRegistry::new);
    }

    // Choosing the leader.

    @Override
    public void start() {
        var member = ViewMember.on(host());
        member.tell(this);
        evaluateLeadership(member.view(), member.isMember());
        registerLocalShards();
    }

    @Override
    @NonEvent
    public void installed(MembershipView before, MembershipView view, boolean isMember) {
        Kronos.after(0, in(Turn.DELIVERY), () -> this.changeView(view, isMember));
    }

    @Override
    @NonEvent
    public void cutOff(boolean isCutOff) {
        this.isCutOff = isCutOff && settings.majority();
        Kronos.after(0, in(Turn.DELIVERY), () -> this.considerAgain());
    }

    /// Handles a newly installed view.
    public void changeView(MembershipView view, boolean isMember) {
        if (!host().isUp() || view != ViewMember.on(host()).view()) {
            return;
        }
        unregisterDepartedNodes(view);
        evaluateLeadership(view, isMember);
        boolean isNew =
                view.changeFromPrevious().joined().stream()
                        .anyMatch(join -> join.member() == index());
        if (isMember && isNew) {
            registerLocalShards();
        }
        broadcastIfDue();
    }

    /// Re-evaluates leadership against the current view.
    public void considerAgain() {
        if (host().isUp()) {
            var member = ViewMember.on(host());
            evaluateLeadership(member.view(), member.isMember());
        }
    }

    /// Leads, follows or steps down, as the view requires.
    private void evaluateLeadership(MembershipView view, boolean isMember) {
        var first =
                isMember
                        ? leaderRule.leaderOf(view, host().clock().read())
                        : Optional.<Lead>empty();
        if (isMember && first.isEmpty() && leaderRule instanceof ViewLeaderRule.Found) {
            stand();
        }
        if (first.isEmpty() || first.get().member() != index()) {
            stepDown(StepDownCause.ANOTHER_LEADS);
            first.ifPresent(
                    it -> follow(group().members().get(it.member()).id(), it.sinceViewNumber()));
        } else if (isCutOff || !host().mayLead()) {
            stepDown(StepDownCause.NO_MAJORITY);
        } else if (!isLeading() || leadingTerm() < first.get().sinceViewNumber()) {
            stepDown(StepDownCause.LATER_TERM);
            becomeLeader(first.get().sinceViewNumber());
            broadcastAfterQueuedWork(new LeaderAnnounced(id(), first.get().sinceViewNumber()));
            isBroadcastForced = view.number() > 1;
        }
    }

    // Ring election.

    /// Sends this member's candidacy around the ring, and retries while there is no leader.
    public void stand() {
        var member = ViewMember.on(host());
        candidacyRetryTimer.ifPresent(Timer::cancel);
        if (host().isUp() && member.isMember() && leaderRule.lastLeader().isEmpty()) {
            candidacyRetryTimer =
                    Optional.of(
                            whileUp(
                                    Math.max(1, settings.pause().toNanos()),
                                    in(Turn.TIMER),
                                    () -> this.stand()));
            forwardCandidacy(new Candidacy(id(), member.view().number()));
        }
    }

    private void forwardCandidacy(Candidacy candidacy) {
        send(group().members().get(ViewMember.on(host()).next()), candidacy);
    }

    private void onCandidacy(Candidacy candidacy) {
        var member = ViewMember.on(host());
        int candidate = group().member(candidacy.member()).index();
        if (candidacy.view() != member.view().number() || leaderRule.lastLeader().isPresent()) {
            return;
        }
        if (candidate < index()) {
            forwardCandidacy(candidacy);
        } else if (candidate == index() && leaderRule instanceof ViewLeaderRule.Found found) {
            found.recordWinner(new Lead(index(), candidacy.view()));
            considerAgain();
        }
    }

    @Override
    void onMessage(LeadershipMessage message) {
        switch (message) {
            case Candidacy candidacy -> onCandidacy(candidacy);
            case LeaderAnnounced(var leader, var term) -> {
                if (leaderRule instanceof ViewLeaderRule.Found found
                        && ViewMember.on(host()).view().number() >= term) {
                    found.recordWinner(new Lead(group().member(leader).index(), term));
                    considerAgain();
                }
                // Followers know the leader from their view; now they can obey its coordinator.
                if (!isLeading()
                        && leaderRule
                                .lastLeader()
                                .filter(it -> it.sinceViewNumber() == term)
                                .isPresent()) {
                    follow(leader, term);
                }
            }
            case Registration(var member, var units) -> recordRegistration(member, units);
            case TopologyUpdate update -> receive(update);
            default -> throw new IllegalArgumentException(this + " does not expect " + message);
        }
    }

    // The process registry.

    private void registerLocalShards() {
        boolean doesSo =
                settings.registry()
                        .filter(it -> it.registers() == Registry.Content.PARTITIONS)
                        .isPresent();
        if (doesSo) {
            register(host().partitions().stream().map(PartitionId::toString).toList());
        }
    }

    @Override
    public void register(List<String> units) {
        if (host().isUp()) {
            recordRegistration(id(), units);
            var view = ViewMember.on(host()).view();
            var said = new Registration(id(), units);
            group().members().stream()
                    .filter(other -> other != this && view.contains(other.index()))
                    .forEach(other -> send(other, said));
        }
    }

    private void recordRegistration(NodeId member, List<String> units) {
        registry.ifPresent(entries -> {
            entries.put(member, units);
            Kronos.observe(new ProcessRegistered(id(), member, units.size()));
            if (leaderRule.lastLeader().isEmpty()) {
                leaderRule.allowReevaluation();
                considerAgain();
            }
            broadcastIfDue();
        });
    }

    private void unregisterDepartedNodes(MembershipView view) {
        registry.ifPresent(entries ->
                entries.remove(node -> !view.contains(group().member(node).index()))
                        .forEach(gone -> Kronos.observe(new ProcessUnregistered(id(), gone))));
    }

    private void broadcastIfDue() {
        if (registry.isEmpty()
                || !isLeading()
                || !isBroadcastForced && !registry.get().hasChanged()) {
            return;
        }
        if (isBroadcastForced || broadcast.filter(Timer::isPending).isEmpty()) {
            broadcast.ifPresent(Timer::cancel);
            long now = host().clock().counted();
            long wait = registry.get().nextBroadcastTime(now, isBroadcastForced) - now;
            broadcast = Optional.of(whileUp(wait, in(Turn.TIMER), () -> this.broadcast()));
        }
    }

    /// Broadcasts the registry if this member leads, and the registry changed or the leader is new.
    public void broadcast() {
        var entries = registry.orElseThrow();
        if (!isLeading() || !isBroadcastForced && !entries.hasChanged()) {
            return;
        }
        isBroadcastForced = false;
        long number = entries.recordBroadcast(host().clock().counted());
        Kronos.observe(new TopologyBroadcast(id(), number, entries.unitCount()));
        var update = new TopologyUpdate(id(), number, host().clock().read(), entries.snapshot());
        var view = ViewMember.on(host()).view();
        group().members().stream()
                .filter(other -> other != this && view.contains(other.index()))
                .forEach(other -> send(other, update));
    }

    private void receive(TopologyUpdate update) {
        registry.ifPresent(entries -> {
            var own = entries.unitsOf(id());
            entries.applyBroadcast(
                            update.member(),
                            update.number(),
                            update.sent(),
                            update.entries(),
                            host().clock().read())
                    .ifPresent(flaw ->
                            Kronos.observe(
                                    new TopologyFlawed(
                                            id(), update.member(), update.number(), flaw)));
            own.filter(units -> !units.equals(entries.unitsOf(id()).orElse(List.of())))
                    .ifPresent(this::reregister);
        });
    }

    /// Registers again, because the leader's broadcast lacks this node's current entry.
    private void reregister(List<String> units) {
        Kronos.after(0, in(Turn.DELIVERY), () -> this.register(units));
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        super.nodeCrashed();
        registry.ifPresent(ProcessRegistry::clear);
        isBroadcastForced = false;
        isCutOff = false;
    }
}

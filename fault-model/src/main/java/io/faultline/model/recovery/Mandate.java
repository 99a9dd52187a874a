package io.faultline.model.recovery;

import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.Supervisor;
import io.faultline.model.cluster.Topology;
import io.faultline.model.detector.Suspicions;
import io.faultline.model.detector.Suspicions.Change;
import io.faultline.model.network.CheckpointMessage;
import io.faultline.model.network.Message;
import io.faultline.model.quorum.View;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// What a controller does about failures in a term: it recovers partitions ([Recoveries]), pauses
/// operations for that ([Pauses]), and says who owns what ([Redistribution]).
///
/// Whatever it decides has a number, and those of a later term are higher. So partitions that have
/// heard of a later term do nothing that an earlier one wants of them.
final class Mandate {

    private static final int TERM_BITS = 32;

    private final long term;
    private final Suspicions suspicions;
    private final Redistribution redistribution;
    private final Contacts contacts;
    private final Restorations restorations;
    private final PhaseWork phaseWork;
    private final Portions portions;
    private final Pauses pauses;
    private final Consent consent;
    private final Recoveries recoveries;
    private final ActorContext context;
    private final boolean starts;

    private List<Partition> partitions = List.of();

    /// @param term terms count from 1
    /// @param hazards what makes recoveries fail at the time
    /// @param follow does what follows from a change of mind
    Mandate(
            long term,
            ControllerRules rules,
            Topology topology,
            View view,
            List<Hazard> hazards,
            ActorContext context,
            Consumer<Change> follow) {
        int total = topology.partitions();
        var settings = rules.recovery();
        long earlier = (term - 1) << TERM_BITS;
        this.term = term;
        this.suspicions = view.suspicions();
        this.context = context;
        this.starts = settings.starts().isAny();
        this.portions = new Portions(settings.scope(), total);
        this.redistribution =
                rules.ownersDecide()
                        ? Redistribution.NONE
                        : Redistribution.of(
                                settings, topology, this::isHealthy, context, earlier, portions);
        this.contacts = new Contacts(settings, total, context);
        this.restorations = new Restorations(context);
        this.phaseWork =
                new PhaseWork(settings, redistribution, contacts, restorations, hazards, portions);
        this.pauses = Pauses.of(settings, suspicions, context, earlier, this::pauseTimedOut);
        this.consent = new Consent(total, context, earlier);
        this.recoveries =
                new Recoveries(
                        settings,
                        topology,
                        view,
                        redistribution,
                        pauses,
                        phaseWork,
                        contacts,
                        portions,
                        consent,
                        context,
                        follow);
    }

    /// Introduces the partitions that it is responsible for.
    ///
    /// @param controller who has the mandate
    void meet(List<Partition> all, Coordinator controller) {
        partitions = all;
        all.forEach(partition -> partition.obey(controller));
        redistribution
                .costs()
                .ifPresent(costs -> {
                    var movers = Mover.of(all, costs, controller);
                    movers.forEach(mover -> mover.host().house(mover));
                    redistribution.meet(all, movers);
                });
        var supervisors =
                all.stream().map(each -> new Supervisor(each.host(), controller, starts)).toList();
        phaseWork.meet(supervisors);
        contacts.meet(supervisors);
    }

    /// Begins with what an earlier mandate has left.
    void inherit(Mandate before) {
        redistribution.inherit(before.redistribution);
    }

    /// Breaks off what is under way.
    ///
    /// @return the partitions whose recovery was complete at this instant, and that have yet to be
    ///   declared healthy
    List<PartitionId> end() {
        recoveries.end();
        return phaseWork.completed();
    }

    long term() {
        return term;
    }

    Recoveries recoveries() {
        return recoveries;
    }

    private void pauseTimedOut(int pause) {
        recoveries.pauseTimedOut(pause);
    }

    private boolean isHealthy(PartitionId partition) {
        return suspicions.status(partition) == PartitionStatus.HEALTHY;
    }

    // What messages say.

    /// A partition has started again, has forgotten everything, and asks how things stand.
    void joined(PartitionId partition) {
        welcome(partition);
        redistribution.joined(partition);
        restorations.joined(partition);
        contacts.heardFrom(partition);
    }

    /// Handles what is said to who has a mandate.
    void handle(Message message) {
        switch (message) {
            case Message.Quiesced(var partition, var pause) -> {
                contacts.heardFrom(partition);
                recoveries.quiesced(partition, pause);
            }
            case Message.RecoveryNoted(var voter, var number) -> consent.noted(voter, number);
            case Message.Pong(var partition, var number) -> contacts.answered(partition, number);
            case Message.Transferred batch -> {
                contacts.heardFrom(batch.partition());
                redistribution.transferred(batch);
            }
            case CheckpointMessage.Restored answer -> {
                contacts.heardFrom(answer.partition());
                restorations.answered(answer);
            }
            case Message.StoredBuckets stored -> {
                contacts.heardFrom(stored.partition());
                redistribution.stored(stored);
            }
            default -> throw new IllegalArgumentException(context + " does not expect " + message);
        }
    }

    /// Moves entities if no recovery is under way and both partitions are healthy.
    ///
    /// @param whenDone is told how many were moved
    void balance(Message.Move move, IntConsumer whenDone) {
        boolean allowed = pauses.isOver() && isHealthy(move.partition()) && isHealthy(move.to());
        redistribution.balance(
                move.partition(), move.to(), allowed ? move.entities() : 0, whenDone);
    }

    /// What partitions asked or answered in the meantime is lost, as is what was to be sent to them
    /// again: each is told anew, and answers anew if it is to pause.
    void restarted() {
        partitions.forEach(partition -> welcome(partition.id()));
        redistribution.restarted();
        consent.restarted();
        contacts.restarted();
    }

    /// Tells a partition what it owns and whether operations are paused.
    private void welcome(PartitionId partition) {
        redistribution.assign(partition);
        pauses.tell(partition);
    }

    // What operators do.

    /// Whether the partition's node is up, or could be started.
    boolean isStartable(PartitionId partition) {
        return phaseWork.isStartable(partition);
    }

    /// Has an operator start the partition's node if it is down.
    void restart(PartitionId partition) {
        phaseWork.restartByHand(partition);
    }

    /// An operator has repaired a partition.
    void healed(PartitionId partition) {
        portions.healed(partition);
        redistribution.assign(partition);
        recoveries.afterReturn();
    }
}

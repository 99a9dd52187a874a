package io.faultline.report.mechanism;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.detector.Healing;
import io.faultline.model.member.MemberSettings;
import io.faultline.model.observation.MemberObserved.Reaction;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.Flapping;
import io.faultline.report.mechanism.ShardFailures.Failure;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Why a shard of a model that had not crashed was suspected, declared failed or killed: what
/// silenced it, for how long, and against which timeout.
final class SilentShard {

    /// As many losses as the flapping diagnosis requires.
    private static final int FLAPS = 3;

    private final ModelRun run;
    private final ShardFailures failures;

    SilentShard(ModelRun run) {
        this.run = run;
        failures = new ShardFailures(run);
    }

    /// @param entry a suspicion or a declared failure
    Optional<Mechanism> explain(int entry) {
        return lossAt(entry).flatMap(it -> explain(it, ""));
    }

    /// The first loss of one shard, and the others that flapped: each has a separate finding.
    Optional<Mechanism> flapping(Flapping.Losses losses, List<Finding> findings) {
        var others = new TreeSet<PartitionId>();
        for (var finding : findings) {
            if (finding.certificate() instanceof Flapping.Losses it) {
                others.add(it.partition());
            }
        }
        others.remove(losses.partition());
        var mechanism = explain(losses.losses().getFirst());
        if (others.isEmpty()) {
            return mechanism;
        }
        var extent =
                others.size() + 1 == run.shards()
                        ? "All %s flapped, not only %s."
                                .formatted(
                                        Quantity.count(run.shards(), "shard"), losses.partition())
                        : "%s flapped too.".formatted(Wording.some(others, "other shard"));
        return mechanism.map(it -> it.followedBy(extent));
    }

    /// The first of the commonest kind among the failures of shards that were up.
    Optional<Mechanism> falseFailures() {
        var live =
                failures
                        .during(SimTime.ZERO, run.trace().get(run.trace().size() - 1).time())
                        .stream()
                        .filter(it -> it.reason().isPresent() && it.outage().isEmpty())
                        .toList();
        return Sample.commonest(live, failures::kindOf).stream()
                .findFirst()
                .flatMap(it -> explain(it, ""));
    }

    /// A kill by health checks, or a member that stopped on learning of its declared failure.
    Optional<Mechanism> selfStop(int entry) {
        var at = run.trace().get(entry);
        var stop = (SelfStopped) at.what();
        if (stop.cause() == SelfStopCause.CHECKS_FAILED) {
            return failures.at(entry)
                    .filter(it -> it.backlog().isPresent())
                    .flatMap(it -> explain(it, ""));
        }
        if (stop.cause() != SelfStopCause.DECLARED_FAILED) {
            return Optional.empty();
        }
        var shards =
                run.trace()
                        .all(PartitionPlaced.class)
                        .filter(it -> it.node().equals(stop.node()))
                        .map(PartitionPlaced::partition)
                        .toList();
        return failures.during(SimTime.ZERO, at.time()).reversed().stream()
                .filter(it -> it.reason().isPresent() && shards.contains(it.shard()))
                .findFirst()
                .flatMap(it ->
                        explain(
                                it,
                                "; on learning that, its node %s stopped itself (declaredFailed: %s)"
                                        .formatted(stop.node(), Kind.name(stop.reaction()))));
    }

    /// False failures that leave no quorum for the recoveries that would undo them.
    Optional<Mechanism> parkedQuorum(Finding finding) {
        var live =
                failures.during(finding.from(), finding.to()).stream()
                        .filter(it -> it.reason().isPresent() && it.outage().isEmpty())
                        .toList();
        int failed = (int) live.stream().map(Failure::shard).distinct().count();
        var protocol = run.protocol();
        if (failed == 0
                || failed < live.size()
                || protocol.suspicion().healing() != Healing.BY_RECOVERY
                || run.shards() - failed
                        >= protocol.quorum()
                                .needed(protocol.census().total(run.shards(), failed))) {
            return Optional.empty();
        }
        var consequence =
                "; in all, %s of %s were, and only a recovery makes them count again (healing: by-recovery)"
                        .formatted(Quantity.count(failed), Quantity.count(run.shards(), "shard"));
        return explain(live.getFirst(), consequence)
                .map(it -> it.sustainedBy("no quorum", "no recovery", "shards stay failed"));
    }

    /// The loss of a shard that cost the controller its quorum.
    ///
    /// @param entry at which the controller saw no quorum any more
    Optional<Mechanism> lostQuorum(int entry) {
        var at = run.trace().get(entry);
        if (!(at.what() instanceof QuorumLost(var active, var total))) {
            return Optional.empty();
        }
        return Sample.during(run.trace(), at.time(), at.time(), StatusChanged.class)
                .reversed()
                .stream()
                .filter(it ->
                        it.index() < entry
                                && ((StatusChanged) it.what()).to() != PartitionStatus.HEALTHY)
                .findFirst()
                .flatMap(it -> lossAt(it.index()))
                .flatMap(it ->
                        explain(
                                it,
                                "; with that, only %s of %s counted as active, which is no quorum"
                                        .formatted(
                                                Quantity.count(active),
                                                Quantity.count(total, "shard"))));
    }

    private Optional<Failure> lossAt(int entry) {
        return failures.at(entry).or(() -> failures.suspicionAt(entry));
    }

    /// @param consequence ends the last sentence
    private Optional<Mechanism> explain(Failure failure, String consequence) {
        if (failure.backlog().isPresent()) {
            return Optional.of(
                    Mechanism.of(
                            Wording.capitalized(failures.busy(failure)) + ".",
                            failures.missed(failure) + consequence + "."));
        }
        return new Silences(run, failures)
                .explain(failure, consequence)
                .map(it -> failure.outage().isEmpty() ? withFlapping(it, failure) : it);
    }

    /// The loop of a live shard that keeps losing and regaining its healthy status. It has no
    /// count, since a finding counts over a period of its own.
    private Mechanism withFlapping(Mechanism mechanism, Failure failure) {
        var returns = new ArrayList<StatusReason>();
        var lost = ((StatusChanged) failure.entry().what()).to();
        boolean isLost = false;
        for (var entry : run.trace().only(StatusChanged.class)) {
            var change = (StatusChanged) entry.what();
            if (entry.index() < failure.entry().index()
                    || !change.partition().equals(failure.shard())) {
                continue;
            }
            if (change.to() == lost) {
                isLost =
                        lossAt(entry.index())
                                .filter(it -> failures.kindOf(it).equals(failures.kindOf(failure)))
                                .isPresent();
            } else if (change.to() == PartitionStatus.HEALTHY && isLost) {
                returns.add(change.reason());
                isLost = false;
            }
        }
        var alike = Sample.commonest(returns, it -> it);
        if (alike.size() < FLAPS) {
            return mechanism;
        }
        var since = failure.entry().time().nanos();
        long laterFaults =
                run.faults().stream().filter(it -> !it.isNegligible() && it.from() > since).count();
        if (2 * laterFaults >= alike.size()) {
            // New faults may have caused most of the losses, so they are no loop.
            return mechanism.followedBy(
                    "Faults struck %s more, and %s was %s %s in all."
                            .formatted(
                                    Quantity.count(laterFaults, "time"),
                                    failure.shard(),
                                    ShardFailures.outcome(failure),
                                    Quantity.count(returns.size() + (isLost ? 1 : 0), "time")));
        }
        var members = run.protocol().members();
        if (lost == PartitionStatus.FAILED
                && members.flatMap(MemberSettings::declaredFailed)
                        .equals(Optional.of(Reaction.REFUTE))) {
            var limit =
                    members.get().patience().isEmpty()
                            ? ", without limit (no members.patience)"
                            : "";
            return mechanism.sustainedBy(
                    failure.shard() + " is " + ShardFailures.outcome(failure),
                    "it refutes that" + limit,
                    "it is missed again");
        }
        var back =
                switch (alike.getFirst()) {
                    case FALSE_ALARM, HEARD -> "it is heard from and counts as healthy";
                    case RECOVERED -> "it is recovered";
                    default -> "it counts as healthy";
                };
        return mechanism.sustainedBy(
                failure.shard() + " is " + ShardFailures.outcome(failure),
                back,
                "it is missed again");
    }
}

package io.faultline.report.mechanism;

import static io.faultline.report.text.Quantity.time;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.model.cluster.Overload;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.detector.Connections;
import io.faultline.model.detector.FailureDetector;
import io.faultline.model.detector.HeartbeatDetector;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.model.detector.Probe;
import io.faultline.model.detector.watch.Coordinator;
import io.faultline.model.detector.watch.FullMesh;
import io.faultline.model.detector.watch.Ring;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Disturbance;
import io.faultline.model.fault.FaultTarget;
import io.faultline.model.fault.ImpactCategory;
import io.faultline.model.fault.Pause;
import io.faultline.model.leadership.Leadership;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.report.mechanism.ShardFailures.Failure;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.InjectionId;
import io.faultline.report.timeline.RunTimeline;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Why a detector missed a shard that was not busy. A run need not record messages, so this names a
/// cause only by exclusion: no watcher was busy, and nothing else disturbed messages meanwhile.
record Silences(ModelRun run, ShardFailures failures) {

    private static final Disturbance UNKNOWN = new Disturbance(false, List.of(), List.of(), 0, 0);

    /// @param consequence ends the last sentence
    Optional<Mechanism> explain(Failure failure, String consequence) {
        if (failure.reason().filter(it -> it == StatusReason.HEARTBEAT_MISS).isEmpty()) {
            return Optional.empty();
        }
        var cause = failure.outage().isPresent() ? outage(failure).map(Cause::new) : cause(failure);
        return cause.map(it ->
                Mechanism.of(
                        it.sentence,
                        "%s therefore missed %s%s and was %s%s."
                                .formatted(
                                        failure.shard(),
                                        failures.limit(failure),
                                        it.where,
                                        ShardFailures.outcome(failure),
                                        consequence)));
    }

    /// @param where who missed the shard, if that matters
    private record Cause(String sentence, String where) {
        Cause(String sentence) {
            this(sentence, "");
        }
    }

    /// The fault that took the shard out, if the shard came back when that ended.
    private Optional<String> outage(Failure failure) {
        var down = failure.outage().orElseThrow();
        var injection = InjectionId.rootCauseOf(down, run.trace());
        for (var fault : run.faults()) {
            if (!injection.equals(Optional.of(InjectionId.of(fault.injection())))
                    || fault.to() == RunTimeline.NEVER) {
                continue;
            }
            var end = new SimTime(fault.to());
            if (Sample.during(run.trace(), end, end, PartitionUp.class).stream()
                    .anyMatch(up -> up.what().equals(new PartitionUp(failure.shard())))) {
                var cause = Wording.capitalized(run.describe(fault.injection()));
                var length = time(fault.to() - down.time().nanos());
                return Optional.of(
                        "%s kept %s silent for %s.".formatted(cause, failure.shard(), length));
            }
        }
        return Optional.empty();
    }

    private Optional<Cause> cause(Failure failure) {
        var detector = run.protocol().detector().map(Silences::ofSilence).orElse(null);
        var network = run.settings().topology().network();
        if (detector == null
                || !network.roundTrips().isEmpty()
                || Annotation.at(run.trace(), failure.entry().index(), Overload.class)
                        .isPresent()) {
            return Optional.empty();
        }
        long since =
                failure.entry().time().nanos()
                        - detector.detection().plus(run.protocol().suspicion().confirm()).toNanos();
        var active =
                run.faults().stream()
                        .filter(it -> it.entry() < failure.entry().index() && it.to() >= since)
                        .filter(it ->
                                !it.kind().equals(Kind.name(Crash.class))
                                        || it.injection().targets().isEmpty())
                        .toList();
        double loss = network.loss().value();
        var delay =
                Leadership.upperBound(network.latency())
                        .plus(Leadership.upperBound(network.jitter()));
        if (delay.multipliedBy(2).compareTo(slack(detector)) >= 0) {
            return active.isEmpty() && loss == 0
                    ? tightTimeout(failure, detector, delay)
                    : Optional.empty();
        }
        if (loss > 0) {
            return active.isEmpty()
                    ? Optional.of(
                            new Cause(
                                    "%s was up, but the network loses %s of all messages%s."
                                            .formatted(
                                                    failure.shard(),
                                                    Quantity.share(loss),
                                                    gap(failure, detector))))
                    : Optional.empty();
        }
        if (active.stream().map(it -> it.injection().fault()).distinct().count() != 1) {
            return Optional.empty();
        }
        return fault(failure, detector, active.getLast());
    }

    /// A live shard closes no connection, so only its silence counts.
    private static FailureDetector ofSilence(FailureDetector detector) {
        return detector instanceof Connections it ? ofSilence(it.silence()) : detector;
    }

    /// How late a message may be without raising suspicion.
    private static Duration slack(FailureDetector detector) {
        return switch (detector) {
            case Probe it -> it.timeout();
            case HeartbeatDetector it -> it.suspicion().minus(it.heartbeat());
            default -> detector.heartbeat();
        };
    }

    /// The timeout that a shard missed.
    private static Duration timeout(Failure failure, HeartbeatTimeout detector) {
        return ShardFailures.isByDetector(failure) ? detector.failure() : detector.suspect();
    }

    /// Empty unless ordinary latency exceeds what the timeout leaves for it.
    private static Optional<Cause> tightTimeout(
            Failure failure, FailureDetector detector, Duration delay) {
        if (!(detector instanceof HeartbeatTimeout it)) {
            return Optional.empty();
        }
        var margin = timeout(failure, it).minus(it.heartbeat());
        if (margin.compareTo(delay) >= 0) {
            return Optional.empty();
        }
        return Optional.of(
                new Cause(
                        "%s was up, but the timeout is only %s longer than the heartbeat interval of %s, and a heartbeat takes up to %s to arrive."
                                .formatted(
                                        failure.shard(),
                                        time(margin),
                                        time(it.heartbeat()),
                                        time(delay))));
    }

    /// How few lost heartbeats exceed a fixed timeout.
    private static String gap(Failure failure, FailureDetector detector) {
        if (!(detector instanceof HeartbeatTimeout it)) {
            return "";
        }
        long lost = timeout(failure, it).dividedBy(it.heartbeat());
        return ", and losing %s makes a silence of %s"
                .formatted(
                        lost == 1 ? "one heartbeat" : lost + " heartbeats in a row",
                        time(it.heartbeat().multipliedBy(lost + 1)));
    }

    private Optional<Cause> fault(Failure failure, FailureDetector detector, FaultPeriod fault) {
        var period =
                fault.to() == RunTimeline.NEVER
                        ? "from " + time(fault.from()) + " on"
                        : "for " + time(fault.to() - fault.from());
        var details = Annotation.at(run.trace(), fault.entry(), Disturbance.class);
        var hosts = fault.target().hosts();
        var nodes = hosts.isEmpty() ? "" : Wording.some(hosts, "node");
        var name = Wording.fault(fault.kind(), details.isPresent() ? "" : nodes);
        var where = details.map(it -> watcher(detector, it)).orElse("");
        return action(fault, nodes, details.orElse(UNKNOWN))
                .map(it -> "%s was up, but %s %s %s.".formatted(failure.shard(), name, it, period))
                .map(it -> new Cause(it, where));
    }

    /// Empty for a fault that is not known to silence a shard.
    private static Optional<String> action(FaultPeriod fault, String nodes, Disturbance details) {
        var injection = fault.injection();
        var messages =
                (details.isOfHeartbeatsOnly() ? "heartbeats" : "messages")
                        + ends(" from ", details.senders())
                        + ends(" to ", details.receivers());
        double share = details.share();
        long nanos = details.nanos();
        if (ImpactCategory.LOSS.isCausedBy(injection)) {
            if (fault.target() instanceof FaultTarget.NetworkPartition) {
                return Optional.of("dropped " + messages + " between its sides");
            }
            var amount = share == 1 ? "all " : share > 0 ? Quantity.share(share) + " of the " : "";
            return Optional.of("dropped " + amount + messages);
        }
        if (ImpactCategory.DELAY.isCausedBy(injection)) {
            return Optional.of(
                    "delayed "
                            + messages
                            + (nanos > 0 ? ", each by up to " + time(nanos) + "," : ""));
        }
        if (ImpactCategory.CLOCK_STEP.isCausedBy(injection) && nanos != 0) {
            return Optional.of(
                    "made the clock of %s jump %s by %s, and left it there"
                            .formatted(
                                    nodes, nanos > 0 ? "forward" : "back", time(Math.abs(nanos))));
        }
        if (ImpactCategory.CLOCK_RATE.isCausedBy(injection) && share != 0) {
            return Optional.of(
                    "made the clock of %s run %s %s"
                            .formatted(
                                    nodes,
                                    Quantity.share(Math.abs(share)),
                                    share > 0 ? "fast" : "slow"));
        }
        if (ImpactCategory.CLOCK_STEP.isCausedBy(injection)
                || ImpactCategory.CLOCK_RATE.isCausedBy(injection)) {
            return Optional.of("made time measurements wrong");
        }
        return fault.kind().equals(Kind.name(Pause.class))
                ? Optional.of("left incoming messages unread")
                : Optional.empty();
    }

    private static String ends(String preposition, List<String> nodes) {
        return nodes.isEmpty() ? "" : preposition + Wording.some(nodes, "node");
    }

    /// Why it was enough that only some nodes missed the shard.
    private static String watcher(FailureDetector detector, Disturbance details) {
        if (details.receivers().isEmpty() || !(detector instanceof HeartbeatDetector it)) {
            return "";
        }
        var one = " at a watcher, whose report is enough (accusers: 1),";
        return switch (it.watch()) {
            case Coordinator _ -> " at the coordinator, its only watcher,";
            case FullMesh mesh when mesh.accusers() == 1 -> one;
            case Ring ring when ring.accusers() == 1 -> one;
            default -> "";
        };
    }
}

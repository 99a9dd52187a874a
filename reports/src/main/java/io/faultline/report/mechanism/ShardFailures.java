package io.faultline.report.mechanism;

import static io.faultline.report.text.Quantity.time;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.cluster.Overload;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.QueuePeak;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.detector.Connections;
import io.faultline.model.detector.FailureDetector;
import io.faultline.model.detector.Gossip;
import io.faultline.model.detector.HeartbeatDetector;
import io.faultline.model.detector.HeartbeatTimeout;
import io.faultline.model.detector.Probe;
import io.faultline.model.detector.Session;
import io.faultline.model.detector.Swim;
import io.faultline.model.leadership.Leadership;
import io.faultline.model.observation.MemberObserved.SelfStopCause;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Resumed;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.Observed.TransferRerouted;
import io.faultline.model.workload.Skip;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.Interval;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Why shards of a model were declared failed or killed: whether they were down, what was in their
/// queues, and which timeout they missed.
final class ShardFailures {

    /// Clients that a pause has refused have asked again within this time.
    private static final Duration BURST = Duration.ofSeconds(1);

    /// A slowdown or a gain of entities below this factor is not worth a word.
    private static final double NOTABLE = 1.1;

    /// Where the work in the queue of a failed shard came from.
    enum Load {
        TAKEOVER("its recovery overloads another shard"),
        OWN_DATA("it takes its data back"),
        PAUSE("its recovery holds requests back → they arrive at once"),
        INHERITED("another shard inherits its requests"),
        UNKNOWN("its queue fills again");

        /// How a failure leads to this load, as steps of a loop.
        final String step;

        Load(String step) {
            this.step = step;
        }
    }

    /// A declared failure or a kill; for [#suspicionAt], a suspicion.
    ///
    /// @param reason why it was first suspected; empty for a kill by health checks
    /// @param outage the entry at which it went down, if it was down while it was suspected
    /// @param backlog empty if its queue was short, or it was down
    record Failure(
            Trace.Entry entry,
            PartitionId shard,
            Optional<StatusReason> reason,
            Optional<Trace.Entry> outage,
            Optional<QueuePeak> backlog) {}

    private final ModelRun run;
    private final Trace trace;
    private final NavigableMap<Integer, Failure> failures = new TreeMap<>();
    private final NavigableMap<SimTime, Duration> pausesByEnd = new TreeMap<>();

    // Looked up, never iterated.
    private final Map<PartitionId, List<Trace.Entry>> transfersTo = new HashMap<>();
    private final Map<Integer, Failure> suspicions = new HashMap<>();
    private final Map<PartitionId, Trace.Entry> down = new HashMap<>();
    private final Map<PartitionId, Trace.Entry> downWhileSuspected = new HashMap<>();
    private final Map<PartitionId, StatusReason> suspectedFor = new HashMap<>();
    private final Map<PartitionId, Integer> firstFailureOf = new HashMap<>();
    private final Map<NodeId, PartitionId> firstShardOf = new HashMap<>();

    ShardFailures(ModelRun run) {
        this.run = run;
        trace = run.trace();
        for (var entry :
                trace.only(
                        PartitionPlaced.class,
                        PartitionDown.class,
                        PartitionUp.class,
                        StatusChanged.class,
                        SelfStopped.class,
                        Resumed.class,
                        EntitiesMoved.class,
                        TransferRerouted.class)) {
            read(entry);
        }
    }

    private void read(Trace.Entry entry) {
        switch (entry.what()) {
            case PartitionPlaced it -> firstShardOf.putIfAbsent(it.node(), it.partition());
            case PartitionDown it -> {
                down.put(it.partition(), entry);
                downWhileSuspected.put(it.partition(), entry);
            }
            case PartitionUp it -> down.remove(it.partition());
            case StatusChanged it -> onStatusChanged(entry, it);
            case SelfStopped it
                    when it.cause() == SelfStopCause.CHECKS_FAILED
                            && firstShardOf.containsKey(it.node()) -> {
                var shard = firstShardOf.get(it.node());
                add(entry, shard, Optional.empty(), down.get(shard));
            }
            case Resumed it -> pausesByEnd.put(entry.time(), it.paused());
            case EntitiesMoved it ->
                    transfersTo.computeIfAbsent(it.to(), _ -> new ArrayList<>()).add(entry);
            case TransferRerouted it ->
                    transfersTo.computeIfAbsent(it.from(), _ -> new ArrayList<>()).add(entry);
            default -> {}
        }
    }

    private void onStatusChanged(Trace.Entry entry, StatusChanged change) {
        var shard = change.partition();
        if (change.from() == PartitionStatus.HEALTHY) {
            suspectedFor.put(shard, change.reason());
            if (!down.containsKey(shard) && change.reason() != StatusReason.SAID_GOODBYE) {
                downWhileSuspected.remove(shard);
            }
            suspicions.put(
                    entry.index(),
                    failure(entry, shard, Optional.of(change.reason()), down.get(shard)));
        }
        if (change.to() == PartitionStatus.FAILED && change.reason() != StatusReason.SUCCESSION) {
            add(
                    entry,
                    shard,
                    Optional.of(suspectedFor.getOrDefault(shard, change.reason())),
                    downWhileSuspected.get(shard));
        }
    }

    private void add(
            Trace.Entry entry,
            PartitionId shard,
            Optional<StatusReason> reason,
            Trace.Entry outage) {
        firstFailureOf.putIfAbsent(shard, entry.index());
        failures.put(entry.index(), failure(entry, shard, reason, outage));
    }

    private Failure failure(
            Trace.Entry entry,
            PartitionId shard,
            Optional<StatusReason> reason,
            Trace.Entry outage) {
        var backlog =
                Annotation.at(trace, entry.index(), QueuePeak.class).filter(_ -> outage == null);
        return new Failure(entry, shard, reason, Optional.ofNullable(outage), backlog);
    }

    /// The entry at which a shard stopped being healthy.
    Optional<Failure> suspicionAt(int entry) {
        return Optional.ofNullable(suspicions.get(entry));
    }

    Optional<Failure> at(int entry) {
        return Optional.ofNullable(failures.get(entry));
    }

    List<Failure> during(SimTime from, SimTime to) {
        return failures.values().stream()
                .filter(it -> !it.entry.time().isBefore(from) && !it.entry.time().isAfter(to))
                .toList();
    }

    /// Failures with equal keys came about in the same way.
    Object kindOf(Failure failure) {
        return List.of(
                failure.reason,
                failure.outage.isPresent(),
                failure.backlog.map(_ -> loadOf(failure)));
    }

    /// @param failure one with a backlog
    Load loadOf(Failure failure) {
        var backlog = failure.backlog.orElseThrow();
        return switch (QueuedWork.in(backlog)) {
            case DATA, BOTH -> isOwnData(failure) ? Load.OWN_DATA : Load.TAKEOVER;
            case REQUESTS -> {
                if (pauseBefore(backlog).isPresent()) {
                    yield Load.PAUSE;
                }
                yield gain(failure) >= NOTABLE ? Load.INHERITED : Load.UNKNOWN;
            }
            case OTHER -> Load.UNKNOWN;
        };
    }

    /// The pause whose refused requests came back just before the queue was longest.
    private Optional<Duration> pauseBefore(QueuePeak backlog) {
        boolean comeBack =
                run.settings()
                        .workload()
                        .filter(it -> !(it.onReject() instanceof Skip))
                        .isPresent();
        return Optional.ofNullable(pausesByEnd.floorEntry(backlog.at()))
                .filter(it -> comeBack && !it.getKey().plus(BURST).isBefore(backlog.at()))
                .map(Map.Entry::getValue);
    }

    /// Its entities as a multiple of their initial number.
    private double gain(Failure failure) {
        return Annotation.at(trace, failure.entry.index(), Overload.class)
                .filter(it -> failure.shard.equals(firstShardOf.get(it.node())))
                .map(Overload::load)
                .orElse(1.0);
    }

    /// The transfers that were in its queue. The trace has them when they end or are rerouted.
    private List<Trace.Entry> transfers(Failure failure) {
        var backlog = failure.backlog.orElseThrow();
        var until = backlog.at().plus(Duration.ofNanos(backlog.nanos())).plus(BURST);
        return transfersTo.getOrDefault(failure.shard, List.of()).stream()
                .filter(it -> !it.time().isBefore(backlog.at()))
                .filter(it ->
                        !it.time()
                                .isAfter(
                                        it.what() instanceof TransferRerouted
                                                ? failure.entry.time()
                                                : until))
                .toList();
    }

    /// Whether it is one shard, whose last failure before another one was a crash.
    private boolean isOneCrashed(SortedSet<PartitionId> shards, Failure later) {
        if (shards.size() != 1) {
            return false;
        }
        var crash = new PartitionDown(shards.first(), DownCause.CRASHED);
        for (var earlier : during(SimTime.ZERO, later.entry.time()).reversed()) {
            if (earlier.shard.equals(shards.first())) {
                return earlier.outage.filter(it -> it.what().equals(crash)).isPresent();
            }
        }
        return false;
    }

    /// The shards for whose recovery it was ingesting data, as far as the trace names them.
    private SortedSet<PartitionId> recovered(Failure failure) {
        var shards = new TreeSet<PartitionId>();
        for (var transfer : transfers(failure)) {
            if (transfer.what() instanceof TransferRerouted it) {
                shards.add(it.partition());
            } else {
                recoveryBehind(transfer).ifPresent(shards::add);
            }
        }
        return shards;
    }

    /// A completed transfer is recorded before the entities that it has moved.
    private Optional<PartitionId> recoveryBehind(Trace.Entry moved) {
        var move = (EntitiesMoved) moved.what();
        for (var at = moved; at.cause() != Trace.NO_CAUSE; at = trace.get(at.cause())) {
            if (at.what() instanceof PhaseEntered phase) {
                return Optional.of(phase.partition())
                        .filter(it -> it.equals(move.from()) || it.equals(move.to()));
            }
        }
        return Optional.empty();
    }

    /// Only a shard that has failed before can be taking its data back.
    private boolean isOwnData(Failure failure) {
        return firstFailureOf.getOrDefault(failure.shard, Integer.MAX_VALUE) < failure.entry.index()
                && recovered(failure).equals(Set.of(failure.shard));
    }

    /// What was in its queue, and which timeout it missed for that reason.
    ///
    /// @param failure one with a backlog
    /// @param circumstance what goes before the first sentence, such as `after the load rose, `
    Mechanism overload(Failure failure, String circumstance) {
        var busy = busy(failure);
        return Mechanism.of(Wording.capitalized(circumstance + busy) + ".", missed(failure) + ".")
                .naming(recovered(failure).stream().limit(2).toArray())
                .naming(failure.shard);
    }

    /// The backlogs for which a shard was declared failed.
    List<Culprits.Busy> busyPeriods(String shard) {
        return failures.values().stream()
                .filter(it -> it.backlog.isPresent() && it.shard.toString().equals(shard))
                .limit(Culprits.MAX_PERIODS)
                .map(this::busyPeriod)
                .toList();
    }

    private Culprits.Busy busyPeriod(Failure failure) {
        var backlog = failure.backlog.orElseThrow();
        var from = recovered(failure);
        from.remove(failure.shard);
        var label =
                switch (loadOf(failure)) {
                    case TAKEOVER ->
                            from.isEmpty()
                                    ? "ingests data"
                                    : "takes over " + Wording.some(from, "shard");
                    case OWN_DATA -> "takes its data back";
                    case PAUSE, INHERITED -> "serves requests";
                    case UNKNOWN -> "works off its queue";
                };
        return new Culprits.Busy(
                new Interval(backlog.at().nanos(), backlog.at().nanos() + backlog.nanos()),
                label,
                String.join(" ", overload(failure, "").sentences()),
                failure.entry);
    }

    String busy(Failure failure) {
        var backlog = failure.backlog.orElseThrow();
        var work = time(backlog.nanos());
        var shard =
                failure.shard
                        + (backlog.slowdown() >= NOTABLE
                                ? ", slowed " + Wording.times(backlog.slowdown()) + " by a fault,"
                                : "");
        var andRequests =
                QueuedWork.in(backlog) == QueuedWork.BOTH ? " while serving requests" : "";
        return switch (loadOf(failure)) {
            case TAKEOVER -> {
                var from = recovered(failure);
                from.remove(failure.shard);
                yield "%s was %s%s, which put %s of work in its queue"
                        .formatted(
                                shard,
                                from.isEmpty()
                                        ? "ingesting data"
                                        : "taking over the data of "
                                                + (isOneCrashed(from, failure)
                                                        ? "the crashed "
                                                        : "")
                                                + Wording.some(from, "shard"),
                                andRequests,
                                work);
            }
            case OWN_DATA ->
                    "%s was taking back its own data%s, which put %s of work in its queue"
                            .formatted(shard, andRequests, work);
            case PAUSE ->
                    "a recovery paused all shards for %s, and the retries that followed left %s with %s of work in its queue"
                            .formatted(time(pauseBefore(backlog).orElseThrow()), shard, work);
            case INHERITED ->
                    "%s had come to own %s its initial entities, whose requests put %s of work in its queue"
                            .formatted(shard, Wording.times(gain(failure)), work);
            case UNKNOWN ->
                    "%s had %s of %s in its queue"
                            .formatted(
                                    shard,
                                    work,
                                    QueuedWork.in(backlog) == QueuedWork.REQUESTS
                                            ? "requests"
                                            : "work");
        };
    }

    String missed(Failure failure) {
        if (failure.reason.isEmpty()) {
            var checks = run.protocol().healthChecks().orElseThrow();
            return "Its health checks waited behind that work, so it missed their timeout of %s %s and was killed"
                    .formatted(
                            time(checks.timeout()),
                            checks.failures() == 1
                                    ? "once"
                                    : checks.failures() + " times in a row");
        }
        return "Its %s waited behind that work, %s it missed %s and was %s although it was up"
                .formatted(
                        signal(failure),
                        isEnough(failure) ? "so" : "which is partly why",
                        limit(failure),
                        outcome(failure));
    }

    /// What became of a shard that was not killed.
    static String outcome(Failure failure) {
        return isDeclared(failure) ? "declared failed" : "suspected";
    }

    private static boolean isDeclared(Failure failure) {
        return failure.entry.what() instanceof StatusChanged it
                && it.to() == PartitionStatus.FAILED;
    }

    /// Whether the backlog alone makes a silence of the failure timeout, if that is what it missed.
    private boolean isEnough(Failure failure) {
        return !(isByDetector(failure)
                        && run.protocol().detector().orElse(null) instanceof HeartbeatTimeout it)
                || failure.backlog.orElseThrow().nanos() + it.heartbeat().plus(it.check()).toNanos()
                        >= it.failure().toNanos();
    }

    static boolean isByDetector(Failure failure) {
        return failure.entry.what() instanceof StatusChanged it
                && it.reason() == StatusReason.HEARTBEAT_MISS
                && isDeclared(failure);
    }

    /// The messages by which it was missed, in the plural.
    static String signal(Failure failure) {
        if (failure.reason.isEmpty()) {
            return "health checks";
        }
        return switch (isByDetector(failure) ? StatusReason.HEARTBEAT_MISS : failure.reason.get()) {
            case BARRIER_TIMEOUT -> "barrier arrivals";
            case SYNC_FAILURE -> "sync responses";
            default -> "heartbeats";
        };
    }

    /// The timeout that a declared shard missed, as in `the failure timeout of 2.500s`.
    String limit(Failure failure) {
        var protocol = run.protocol();
        var reason =
                isByDetector(failure) ? StatusReason.HEARTBEAT_MISS : failure.reason.orElseThrow();
        var limit =
                switch (reason) {
                    case BARRIER_TIMEOUT ->
                            protocol.barrier()
                                    .map(it -> "the barrier timeout of " + time(it.timeout()));
                    case SYNC_FAILURE ->
                            protocol.ghosts()
                                    .map(it -> "the ghosts timeout of " + time(it.timeout()));
                    case HEARTBEAT_MISS -> protocol.detector().map(it -> limit(it, failure));
                    default -> Optional.<String>empty();
                };
        return limit.orElse("its deadline");
    }

    /// A detector may only have suspected the shard, and the suspicion was then confirmed.
    private static String limit(FailureDetector detector, Failure failure) {
        boolean isDeclared = isByDetector(failure);
        return switch (detector) {
            case HeartbeatTimeout it ->
                    isDeclared
                            ? "the failure timeout of " + time(it.failure())
                            : "the suspect timeout of " + time(it.suspect());
            case Probe it ->
                    "the probe timeout of "
                            + time(it.timeout())
                            + (it.misses() > 1 ? " " + it.misses() + " times in a row" : "");
            case Session it -> "the session timeout of " + time(it.timeout());
            case Swim it when isDeclared && it.suspicion() > 0 ->
                    "both the probe timeout of %s and the suspicion timeout (at least %s)"
                            .formatted(
                                    time(it.timeout()),
                                    time(it.heartbeat().multipliedBy(it.suspicion())));
            case Swim it -> "the probe timeout of " + time(it.timeout());
            case Gossip it -> limit(it.silence(), failure);
            // The trace does not tell a suspicion by closed connections from one by silence.
            case Connections it
                    when it.verdict() == Connections.Verdict.SUSPECTED
                            && failure.outage.isPresent() ->
                    "the time to reconnect (after: %s) or %s"
                            .formatted(
                                    time(Leadership.upperBound(it.after())),
                                    limit(it.silence(), failure));
            case Connections it -> limit(it.silence(), failure);
            default ->
                    "the deadline of the %s detector (about %s)"
                            .formatted(Kind.name(detector), time(deadline(detector, failure)));
        };
    }

    /// The silence that a detector tolerates after punctual heartbeats.
    private static Duration deadline(FailureDetector detector, Failure failure) {
        if (!(detector instanceof HeartbeatDetector it)) {
            return detector.detection();
        }
        return isByDetector(failure)
                ? it.detection().minus(it.check()).minus(it.heartbeat())
                : it.suspicion();
    }

    /// The loop of failures that were overloaded like this one.
    String[] loop(Failure failure) {
        return new String[] {
            failure.reason.isEmpty() ? "shard is killed" : "shard fails",
            loadOf(failure).step,
            signal(failure) + " are late"
        };
    }
}

package io.faultline.report.mechanism;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.assembly.ModelSettings;
import io.faultline.model.cluster.NetworkPartitionState;
import io.faultline.model.entity.EntityActivity;
import io.faultline.model.observation.Observed.QuorumLost;
import io.faultline.report.course.Authority;
import io.faultline.report.diagnosis.Abandoned;
import io.faultline.report.diagnosis.BelievedQuorum;
import io.faultline.report.diagnosis.Cascade;
import io.faultline.report.diagnosis.Diagnosis;
import io.faultline.report.diagnosis.ElectionLivelock;
import io.faultline.report.diagnosis.FailureChain;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.diagnosis.Flapping;
import io.faultline.report.diagnosis.FutileRecovery;
import io.faultline.report.diagnosis.GoodputCollapse;
import io.faultline.report.diagnosis.Metastable;
import io.faultline.report.diagnosis.NoProgress;
import io.faultline.report.diagnosis.Outage;
import io.faultline.report.diagnosis.Parking;
import io.faultline.report.diagnosis.PermitShortage;
import io.faultline.report.diagnosis.QuorumLoss;
import io.faultline.report.diagnosis.QuorumMisperception;
import io.faultline.report.diagnosis.RecoveryLivelock;
import io.faultline.report.diagnosis.RepeatedRecoveries;
import io.faultline.report.diagnosis.ReplicaQuorum;
import io.faultline.report.diagnosis.SelfInflictedOutage;
import io.faultline.report.diagnosis.Slow;
import io.faultline.report.diagnosis.SplitBrain;
import io.faultline.report.diagnosis.StaleLeader;
import io.faultline.report.diagnosis.Standstill;
import io.faultline.report.diagnosis.Starvation;
import io.faultline.report.goal.AllHealthy;
import io.faultline.report.invariant.Invariants;
import io.faultline.report.invariant.history.ClientHistory;
import io.faultline.report.metric.Metrics;
import io.faultline.report.metric.Statistic;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.FaultReader;
import io.faultline.report.timeline.RunTimeline;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Threshold;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the [Mechanism] of a finding in the facts of its run, once and only when asked.
public final class Mechanisms {

    private static final List<Diagnosis> COVERED =
            List.of(
                    new Cascade(),
                    new QuorumLoss(),
                    new RecoveryLivelock(),
                    new ElectionLivelock(),
                    new Metastable());

    private final Trace trace;
    private final SimTime end;
    private final RunTimeline timeline;
    private final ClientHistory clients;
    private final List<NetworkPartitionState> partings;
    private final Optional<ModelSettings> model;
    private final Supplier<List<Threshold>> thresholds;

    // Looked up, never iterated.
    private final Map<Finding, Optional<Mechanism>> ofFindings = new IdentityHashMap<>();
    private final Map<Judgement, Optional<Mechanism>> ofChecks = new IdentityHashMap<>();

    /// @param model empty for entities and programs
    /// @param thresholds those of the scenario
    public Mechanisms(
            Trace trace,
            SimTime end,
            RunTimeline timeline,
            ClientHistory clients,
            List<NetworkPartitionState> partings,
            Optional<ModelSettings> model,
            Supplier<List<Threshold>> thresholds) {
        this.trace = trace;
        this.end = end;
        this.timeline = timeline;
        this.clients = clients;
        this.partings = partings;
        this.model = model;
        this.thresholds = thresholds;
    }

    /// Whether a finding of this kind has a mechanism that also explains what happens while it
    /// lasts.
    public static boolean covers(Finding finding) {
        return COVERED.stream().anyMatch(it -> finding.is(it.name()));
    }

    /// Empty if the run does not tell, and for programs, whose work and timeouts are not recorded.
    ///
    /// @param findings all of the run
    public synchronized Optional<Mechanism> of(Finding finding, List<Finding> findings) {
        return ofFindings.computeIfAbsent(finding, _ -> find(finding, findings));
    }

    private Optional<Mechanism> find(Finding finding, List<Finding> findings) {
        if (model.isPresent()) {
            return inModel(finding, findings, modelRun());
        }
        if (EntityActivity.in(trace).groups().isEmpty()) {
            return Optional.empty();
        }
        var run = new HostRun(trace, timeline, clients);
        var own = inEntities(finding, run);
        // The mechanism of a cascade names the transfer itself.
        if (!covers(finding)
                || own.flatMap(Mechanism::lead).orElse(null) instanceof Mechanism.Blocker) {
            return own;
        }
        return Stream.concat(
                        own.stream(), new Bottlenecks(run).explain(finding.from().nanos()).stream())
                .reduce(Mechanism::followedBy);
    }

    /// The mechanism of a violated check, apart from the findings that it forbids.
    public synchronized Optional<Mechanism> of(Judgement check, List<Finding> findings) {
        return ofChecks.computeIfAbsent(check, _ -> find(check, findings));
    }

    private Optional<Mechanism> find(Judgement check, List<Finding> findings) {
        if (model.isEmpty()) {
            return check.concern() == Concern.SAFETY
                    ? Optional.empty()
                    : new Bottlenecks(new HostRun(trace, timeline, clients)).explain(0);
        }
        if (check.is(CheckKind.THRESHOLD)) {
            return thresholds.get().stream()
                    .filter(it -> it.id().equals(check.check()))
                    .findFirst()
                    .flatMap(it -> above(it, modelRun()));
        }
        if (check.check().equals(CheckKind.EVENTUALLY.idWithKey(new AllHealthy().name()))) {
            return new LateDetection(modelRun()).undetected();
        }
        if (check.witness().isEmpty()) {
            return Optional.empty();
        }
        var witness = trace.get(check.witness().getAsInt());
        if (check.is(CheckKind.NEVER) && witness.what() instanceof QuorumLost) {
            return new HastyRestart(modelRun()).explain(witness);
        }
        if (isOf(check, Invariants.NO_FALSE_FAILURE)
                || isOf(check, Invariants.NO_UNNECESSARY_FAILURE)) {
            return new SilentShard(modelRun()).explain(witness.index());
        }
        if (!isOf(check, Invariants.NO_PREMATURE_ESCALATION)) {
            return new SafetyViolations(modelRun(), witness)
                    .explain(check.check())
                    .or(() -> new RecoveryTrouble(modelRun()).escalation(witness));
        }
        return findings.stream()
                .filter(it -> it.certificate() instanceof QuorumMisperception.Refuses)
                .filter(it ->
                        !it.from().isAfter(witness.time()) && !it.to().isBefore(witness.time()))
                .findFirst()
                .flatMap(it -> of(it, findings))
                .or(() -> new RecoveryTrouble(modelRun()).escalation(witness));
    }

    /// What each host or shard was busy with when it was taken for failed.
    public Function<String, List<Culprits.Busy>> busyPeriods() {
        if (model.isPresent()) {
            return new ShardFailures(modelRun())::busyPeriods;
        }
        var run = new HostRun(trace, timeline, clients);
        return new Declarations(run, run.readBeliefs())::busyPeriods;
    }

    private static Optional<Mechanism> above(Threshold threshold, ModelRun run) {
        if (!(threshold.part().metric() instanceof Metrics metric)
                || threshold.statistic() == Statistic.Plain.COUNT
                || !(Ceiling.of(threshold).orElse(null) instanceof Ceiling limit)) {
            return Optional.empty();
        }
        return switch (metric) {
            case FALSE_FAILURES -> new SilentShard(run).falseFailures();
            case ELECTIONS, LEADER_CHANGES -> new NeedlessElections(run).explain();
            case SUCCESSES -> new RecoveryTrouble(run).needless();
            case STATE_LOST -> new AbortedCheckpoints(run).worstLoss();
            case DETECTION_LATENCY -> new LateDetection(run).slowest(limit);
            case JOB_DOWNTIME -> new LateDetection(run).idleJob(limit);
            case COMMIT_GAP -> new StalledLeader(run).explain(limit);
            case REQUESTS_FAILED -> new WastedMoves(run).explain(limit);
            default -> Optional.empty();
        };
    }

    private static boolean isOf(Judgement check, Invariants invariant) {
        return check.check().equals(CheckKind.INVARIANT.idWithKey(invariant.key()));
    }

    private ModelRun modelRun() {
        var faults = FaultReader.read(trace).stream().filter(FaultPeriod::tookEffect).toList();
        return new ModelRun(
                Authority.inCharge(trace),
                faults,
                partings,
                model.orElseThrow().topology().places(),
                model.orElseThrow(),
                end);
    }

    private static Optional<Mechanism> inModel(
            Finding finding, List<Finding> findings, ModelRun run) {
        if (finding.is("recovery-livelock{spinning}")) {
            return new SpinningRecoveries(run, finding).explain();
        }
        return switch (finding.certificate()) {
            case Cascade.Spread it -> new ShardCascade(run, it).explain();
            case QuorumLoss.Gap it -> new LostMajority(run, finding, it).explain();
            case NoProgress.Rollbacks it -> new AbortedCheckpoints(run).explain(it);
            case Parking.Parked it -> new ParkedRecoveries(run, it).explain();
            case Starvation.Passed it -> new RecoveryTrouble(run).starved(it);
            case PermitShortage.Line _ -> new RecoveryTrouble(run).fewPermits(finding);
            case Standstill.Stopped it -> new RecoveryTrouble(run).allPaused(finding, it);
            case Outage.Unavailable it -> new RecoveryTrouble(run).slowDetection(it);
            case Abandoned.Left it ->
                    new RecoveryTrouble(run)
                            .noDetector(it)
                            .or(() -> new LateDetection(run).undetected());
            case Slow.Late _ -> new LateRetransmission(run).explain(finding);
            case ElectionLivelock.Elections _ -> new EndlessElections(run, finding).explain();
            case Metastable.Storm it -> new SustainedOverload(run, finding).explain(it);
            case Metastable.Slump _ -> new SustainedOverload(run, finding).unevenOwners();
            case SelfInflictedOutage.Away it -> new SilentShard(run).selfStop(it.stopped());
            case Flapping.Losses it -> new SilentShard(run).flapping(it, findings);
            case QuorumMisperception.Refuses _ ->
                    new SilentShard(run)
                            .parkedQuorum(finding)
                            .or(() -> new SilentShard(run).lostQuorum(finding.witness()));
            case QuorumMisperception.Acts _ ->
                    new RivalAuthorities(run, finding).lenientQuorum(finding.witness());
            case SplitBrain.TwoActs it ->
                    new RivalAuthorities(run, finding).lenientQuorum(it.act(), it.otherAct());
            case SplitBrain.TwoLeaders it ->
                    new RivalAuthorities(run, finding).lenientQuorum(it.act(), it.otherAct());
            case SplitBrain.TwoOwners it ->
                    Optional.of(new RivalAuthorities(run, finding).unfencedOwner(it));
            case StaleLeader.OneLead it -> new RivalAuthorities(run, finding).overlongLease(it);
            default -> Optional.empty();
        };
    }

    private static Optional<Mechanism> inEntities(Finding finding, HostRun run) {
        return switch (finding.certificate()) {
            case FailureChain.Chain it -> new HostCascade(run, it).explain();
            case ReplicaQuorum.Minority it -> new HostQuorum(run).explain(it);
            case BelievedQuorum.NoQuorum it -> new HostQuorum(run).explain(it);
            case RepeatedRecoveries.Unrecovered it -> new HostLivelock(run, finding).explain(it);
            case FutileRecovery.RestartLoop it -> new HostLivelock(run, finding).explain(it);
            case FutileRecovery.ElectionLoop it -> new HostLivelock(run, finding).explain(it);
            case GoodputCollapse.Collapse it -> new HostOverload(run, finding, it).explain();
            default -> Optional.empty();
        };
    }
}

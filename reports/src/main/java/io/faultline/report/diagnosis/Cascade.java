package io.faultline.report.diagnosis;

import io.faultline.kernel.Observation;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.cluster.StatusReason;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.LockGranted;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PhaseEntered;
import io.faultline.model.observation.Observed.Reported;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.model.observation.Observed.TransferRerouted;
import io.faultline.report.course.Course;
import io.faultline.report.course.Truth;
import io.faultline.report.text.Quantity;
import io.faultline.report.text.Ranks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Failures led to failures. *Damage* is a partition that no fault concerned and that fails, or
/// that serves no client for longer than `slo` ([Service]). A partition that is declared failed by
/// mistake is damaged only if a transfer overloaded it, or it serves no client for longer than
/// `slo` while it is taken for failed. It is a cascade if damage led to damage (depth 2), or if at
/// least two partitions failed and there is at least as much damage as there were faults: its
/// reproduction number R, damage over faults, is 1 or more.
///
/// What led to what is read off the trace, by what happened before (Lamport, *Time, clocks, and the
/// ordering of events in a distributed system*, CACM 21(7), 1978): the chain of causes of a failure
/// leads back to the failure before it. That a partition was silent, or served no client, has no
/// cause in the trace; what came before it is the last thing that a recovery did to the partition
/// before, no longer ago than the bound: a pause, its end, the beginning of a phase that moves
/// entities, or a transfer to or from it. That it came before is not yet proof; whether the damage
/// is missing in a run without the fault is for a campaign to say.
///
/// "A failure that grows over time as a result of positive feedback" is that of Beyer et al., *Site
/// Reliability Engineering* (2016), chapter 22.
@Definition(
        "failures cause further failures or outages in shards that no fault targets\n"
            + "damage caused further damage (depth 2), or at least two shards failed and there are"
            + " at least as many cases of damage as faults (R ≥ 1). A shard is damaged if no fault"
            + " targets it and it fails or is out of service for longer than `expect.slo`; a pause"
            + " of all shards counts once. The causal chain shows which damage caused which."
            + " Silence and rejections have no cause in the trace, so they are attributed to the"
            + " last recovery action on the shard within the preceding B (a pause, a resume, or a"
            + " transfer in which it takes part). For programs: two hosts that no fault has hit, or"
            + " the last replica of a program, exit, are stopped by their health check, or stop"
            + " responding, and this adds to the harm of the fault")
public record Cascade() implements Diagnosis {

    private static final int LEAST_DEPTH = 2;
    private static final int LEAST_FAILURES = 2;

    /// A piece of damage and where it came from.
    ///
    /// @param failed whether it failed; else it lost service
    /// @param entry the entry with which it failed, or with which its loss of service is seen first
    /// @param by the entry of the failure or the fault that led to it
    /// @param through an entry that came before it and whose causes lead back there: its own, or
    ///   what recovery did to the partition before it fell silent
    /// @param depth how many pieces of damage there are from the fault to it
    public record Damage(
            PartitionId partition, boolean failed, int entry, int by, int through, int depth) {}

    /// All damage, in order of time.
    ///
    /// @param faults the entries with which faults began or were played
    /// @param targets whom they concerned
    /// @param damage what came of it
    /// @param within how long before suspicion recovery may have done something to a partition
    /// @param slo for how long a partition may serve no client
    /// @param end when the run ended
    public record Spread(
            List<Integer> faults,
            List<PartitionId> targets,
            List<Damage> damage,
            Duration within,
            Duration slo,
            SimTime end)
            implements Certificate {

        @Override
        public boolean verify(Trace trace) {
            var lineage = new Lineage(trace, within, Service.of(trace, slo, end));
            return new HashSet<>(lineage.damage()).containsAll(damage)
                    && new HashSet<>(damage).size() == damage.size()
                    && faults.equals(lineage.faults)
                    && List.copyOf(lineage.targets).equals(targets);
        }

        /// How many of them failed.
        int failures() {
            return (int) damage.stream().filter(Damage::failed).count();
        }

        /// How many different shards failed.
        long failedShards() {
            return damage.stream().filter(Damage::failed).map(Damage::partition).distinct().count();
        }

        /// How many different shards were damaged.
        long damagedShards() {
            return damage.stream().map(Damage::partition).distinct().count();
        }

        /// How many pieces of damage there are for each fault: R.
        double reproduction() {
            return (double) damage.size() / faults.size();
        }

        int depth() {
            return damage.stream().mapToInt(Damage::depth).max().orElse(0);
        }

        /// The entries of the failures in the longest chain, in which each led to the next.
        public List<Integer> longestChain() {
            var causes = new HashMap<Integer, Integer>(); // never iterated
            damage.stream().filter(Damage::failed).forEach(it -> causes.put(it.entry, it.by));
            var last =
                    damage.stream().filter(Damage::failed).max(Comparator.comparing(Damage::depth));
            return Stream.iterate(
                            last.map(Damage::entry).orElse(null), Objects::nonNull, causes::get)
                    .toList()
                    .reversed();
        }

        /// The most pieces of damage at one depth.
        int breadth() {
            var sizes = new TreeMap<Integer, Integer>();
            damage.forEach(piece -> sizes.merge(piece.depth, 1, Integer::sum));
            return sizes.values().stream().max(Integer::compare).orElse(0);
        }

        @Override
        public List<String> inShort(Trace trace) {
            return List.of(
                    "faults targeted " + Ranks.inWords(targets),
                    String.format(
                            Locale.ROOT,
                            "reproduction number R (failures and outages per fault): %.2f",
                            reproduction()),
                    "depth (the longest chain of one causing the next): " + Quantity.count(depth()),
                    "breadth (the most at one step of such chains): " + Quantity.count(breadth()));
        }

        @Override
        public List<Fact> facts() {
            var facts = new ArrayList<Fact>();
            faults.forEach(entry -> facts.add(new Fact(entry, "a fault")));
            for (var piece : damage) {
                facts.add(
                        new Fact(
                                piece.entry,
                                "damage at depth %s: %s, caused by entry %s via %s"
                                        .formatted(
                                                piece.depth,
                                                piece.partition
                                                        + (piece.failed
                                                                ? " fails"
                                                                : " loses service"),
                                                Quantity.count(piece.by),
                                                piece.through == piece.entry
                                                        ? "its direct causal chain"
                                                        : "entry "
                                                                + Quantity.count(piece.through))));
            }
            return facts;
        }
    }

    /// What led to a failure.
    ///
    /// @param by the failure or fault before it
    /// @param through the entry whose causes lead there
    private record Origin(int by, int through) {}

    private static boolean isFailure(Observation what) {
        return what instanceof StatusChanged change && change.to() == PartitionStatus.FAILED;
    }

    private static boolean isFault(Observation what) {
        return what instanceof FaultInjected
                || what instanceof ActionTaken action && LastFault.imitatesFault(action);
    }

    /// What led to what in a trace.
    private static final class Lineage {
        final Trace trace;
        final Service service;
        final List<Integer> faults = new ArrayList<>();
        final Set<PartitionId> targets = new TreeSet<>();
        final List<Trace.Entry> failures = new ArrayList<>();
        private final int[] troubles;
        private final int[] recoveries;
        private final Map<PartitionId, TreeSet<Integer>> failuresOf = new HashMap<>();
        private final Map<Integer, Integer> touched = new HashMap<>();
        private final RecoveryLoad load;
        private final Set<Integer> rightly = new HashSet<>(); // asked for members, never iterated
        private final Map<Integer, Integer> depths = new HashMap<>();
        private final Map<PartitionId, Integer> beforeSuspicion = new HashMap<>();
        private final Truth truth;

        Lineage(Trace trace, Duration within, Service service) {
            this.trace = trace;
            this.load = new RecoveryLoad(trace, within);
            this.service = service;
            this.troubles = last(trace, what -> isFault(what) || isFailure(what));
            this.recoveries = last(trace, what -> recovered(what).isPresent());
            var course = new Course(trace);
            course.on(FaultInjected.class)
                    .then((at, it) -> {
                        faults.add(at.index());
                        targets.addAll(it.targets());
                    });
            course.on(ActionTaken.class)
                    .then((at, it) -> {
                        if (LastFault.imitatesFault(it)) {
                            faults.add(at.index());
                        }
                    });
            truth = course.truth();
            course.on(PartitionDown.class).then((at, it) -> aim(it.partition(), isDueToAFault(at)));
            course.on(Reported.class).then((at, it) -> aim(it.partition(), isDueToAFault(at)));
            course.on(StatusChanged.class).then(this::changed);
            course.read();
        }

        private void aim(PartitionId partition, boolean isConcerned) {
            if (isConcerned) {
                targets.add(partition);
            }
        }

        private void changed(Trace.Entry entry, StatusChanged change) {
            var partition = change.partition();
            if (change.from() == PartitionStatus.HEALTHY) {
                aim(partition, change.to() == PartitionStatus.SUSPECTED && isPlayed(entry));
                beforeSuspicion.put(
                        partition, load.lastBefore(partition, entry.index(), entry.time()));
            }
            if (isFailure(change)) {
                failures.add(entry);
                if (truth.isDown(partition)) {
                    rightly.add(entry.index());
                }
                failuresOf.computeIfAbsent(partition, _ -> new TreeSet<>()).add(entry.index());
                boolean wasSilent = change.reason() == StatusReason.HEARTBEAT_MISS;
                touched.put(
                        entry.index(),
                        wasSilent ? beforeSuspicion.getOrDefault(partition, -1) : -1);
            }
        }

        /// Whether a fault led to something, and no failure in between.
        private boolean isDueToAFault(Trace.Entry entry) {
            return trouble(entry).filter(cause -> isFault(cause.what())).isPresent();
        }

        private boolean isPlayed(Trace.Entry entry) {
            return trouble(entry).filter(cause -> cause.what() instanceof ActionTaken).isPresent();
        }

        /// For every entry, the last entry of a certain kind in the chain of its causes, or none.
        private static int[] last(Trace trace, Predicate<Observation> kind) {
            int[] last = new int[trace.size()];
            for (var entry : trace) {
                int cause = entry.cause();
                last[entry.index()] =
                        cause == Trace.NO_CAUSE || kind.test(trace.get(cause).what())
                                ? cause
                                : last[cause];
            }
            return last;
        }

        private Optional<Trace.Entry> at(int index) {
            return index == Trace.NO_CAUSE ? Optional.empty() : Optional.of(trace.get(index));
        }

        /// The last fault or failure that led to an entry.
        private Optional<Trace.Entry> trouble(Trace.Entry entry) {
            return at(troubles[entry.index()]);
        }

        /// What led to a failure.
        Optional<Origin> origin(Trace.Entry failure) {
            int touch = touched.getOrDefault(failure.index(), -1);
            if (touch >= 0) {
                return origin(touch);
            }
            // A detector's timer runs on for ever; what it found long ago did not lead to this.
            return trouble(failure)
                    .filter(cause ->
                            isFault(cause.what()) || load.isRecent(cause.index(), failure.time()))
                    .map(cause -> new Origin(cause.index(), failure.index()));
        }

        /// What led to a loss of service: whatever led to the pause, or to the going down; or, if
        /// operations were refused or late, what recovery did to the partition before.
        private Optional<Origin> origin(Service.Loss loss) {
            var span = loss.span();
            return switch (span.why()) {
                case PAUSED -> origin(span.entry());
                case RECOVERING -> Optional.empty(); // counted with the failure
                case DOWN ->
                        trouble(trace.get(span.entry()))
                                .map(cause -> new Origin(cause.index(), span.entry()));
                case UNSERVED -> {
                    int touch = load.lastBefore(loss.partition(), span.entry(), span.from());
                    yield touch < 0 ? Optional.empty() : origin(touch);
                }
            };
        }

        /// The failure that a recovery was about which did something, or for which entities went to
        /// another.
        private Optional<Origin> origin(int touch) {
            var cause =
                    trace.get(touch).what() instanceof TransferRerouted
                            ? trouble(trace.get(touch)).map(Trace.Entry::index)
                            : at(recoveries[touch]).flatMap(this::failureBefore);
            return cause.map(by -> new Origin(by, touch));
        }

        /// The failure that a recovery is about.
        private Optional<Integer> failureBefore(Trace.Entry recovery) {
            var partition = recovered(recovery.what()).orElseThrow();
            var ofIt = failuresOf.getOrDefault(partition, new TreeSet<>());
            return Optional.ofNullable(ofIt.lower(recovery.index()));
        }

        private static Optional<PartitionId> recovered(Observation what) {
            return switch (what) {
                case LockGranted(var partition, _) -> Optional.of(partition);
                case PhaseEntered phase -> Optional.of(phase.partition());
                default -> Optional.empty();
            };
        }

        /// How many pieces of damage there are from a fault to this failure, with itself if it is
        /// one.
        int depth(int failure) {
            var known = depths.get(failure);
            if (known != null) {
                return known;
            }
            var entry = trace.get(failure);
            var partition = ((StatusChanged) entry.what()).partition();
            int own = isDamaged(entry, partition) ? 1 : 0;
            int depth = origin(entry).map(origin -> behind(origin) + own).orElse(0);
            depths.put(failure, depth);
            return depth;
        }

        private int behind(Origin origin) {
            return isFault(trace.get(origin.by()).what()) ? 0 : depth(origin.by());
        }

        /// Whether no fault concerns a partition that failed, and it did not go on serving.
        private boolean isDamaged(Trace.Entry failure, PartitionId partition) {
            if (targets.contains(partition)) {
                return false;
            }
            return rightly.contains(failure.index())
                    || load.overloaded(failure)
                    || service.isLostByFailing(partition, failure.time());
        }

        /// All damage, in order of time.
        List<Damage> damage() {
            var damage = new ArrayList<Damage>();
            for (var failure : failures) {
                var partition = ((StatusChanged) failure.what()).partition();
                int depth = depth(failure.index());
                if (depth > 0 && isDamaged(failure, partition)) {
                    var origin = origin(failure).orElseThrow();
                    damage.add(
                            new Damage(
                                    partition,
                                    true,
                                    failure.index(),
                                    origin.by(),
                                    origin.through(),
                                    depth));
                }
            }
            var pauses = new HashSet<Integer>(); // asked for members, never iterated
            for (var loss : service.losses()) {
                // A pause of all shards is one piece of damage, whatever their number.
                if (!targets.contains(loss.partition())
                        && (loss.span().why() != Service.Why.PAUSED
                                || pauses.add(loss.span().entry()))) {
                    origin(loss)
                            .map(origin ->
                                    new Damage(
                                            loss.partition(),
                                            false,
                                            loss.span().entry(),
                                            origin.by(),
                                            origin.through(),
                                            behind(origin) + 1))
                            .ifPresent(damage::add);
                }
            }
            damage.sort(Comparator.comparing(Damage::entry).thenComparing(Damage::partition));
            return List.copyOf(damage);
        }
    }

    /// The partitions that faults of a run concern, however they do.
    public static Set<PartitionId> concerned(Trace trace) {
        return new Lineage(trace, Duration.ZERO, Service.of(trace, Duration.ZERO, SimTime.ZERO))
                .targets;
    }

    /// Whether a partition fails that no fault was aimed at. If none does, nothing led further than
    /// to some loss of service.
    static boolean concernsOthers(Trace trace) {
        var targets = new HashSet<PartitionId>(); // asked for members, never iterated
        for (var entry : trace.only(FaultInjected.class, StatusChanged.class)) {
            if (entry.what() instanceof FaultInjected fault) {
                targets.addAll(fault.targets());
            } else if (entry.what() instanceof StatusChanged change
                    && isFailure(change)
                    && !targets.contains(change.partition())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String summary(Finding finding) {
        if (finding.certificate() instanceof FailureChain.Chain chain) {
            return "failures spread to %s that no fault had hit"
                    .formatted(Quantity.count(chain.failures().size(), "host"));
        }
        return finding.certificate() instanceof Spread spread
                ? "failures spread from %s to %s more"
                        .formatted(
                                spread.targets().isEmpty()
                                        ? "a fault"
                                        : Quantity.count(spread.targets().size(), "shard"),
                                Quantity.count(spread.failedShards()))
                : Diagnosis.super.summary(finding);
    }

    @Override
    public DiagnosisScope searched(History history) {
        return history.unlessEndedEarly(history.circumstances().bound(), DiagnosisScope.WHOLE_RUN);
    }

    @Override
    public List<Finding> find(History history) {
        var trace = history.trace();
        var circumstances = history.circumstances();
        if (!concernsOthers(trace)) {
            return List.of();
        }
        var lineage = new Lineage(trace, circumstances.bound(), history.service());
        var spread =
                new Spread(
                        List.copyOf(lineage.faults),
                        List.copyOf(lineage.targets),
                        lineage.damage(),
                        circumstances.bound(),
                        circumstances.slo(),
                        circumstances.end());
        boolean isCascade =
                !lineage.faults.isEmpty()
                        && (spread.depth() >= LEAST_DEPTH
                                || spread.failures() >= LEAST_FAILURES
                                        && spread.reproduction() >= 1);
        return isCascade ? List.of(finding(trace, spread)) : List.of();
    }

    private static String counted(Spread spread) {
        var words = new ArrayList<String>();
        int lost = spread.damage().size() - spread.failures();
        if (spread.failures() > 0) {
            words.add(Quantity.count(spread.failures(), "failure"));
        }
        if (lost > 0) {
            words.add(
                    Quantity.count(lost, "outage")
                            + " longer than "
                            + Quantity.time(spread.slo().toNanos()));
        }
        return String.join(" and ", words);
    }

    private Finding finding(Trace trace, Spread spread) {
        var first =
                spread.damage().stream()
                        .filter(Damage::failed)
                        .findFirst()
                        .map(piece -> trace.get(piece.entry()))
                        .orElseThrow();
        var last = trace.get(spread.damage().getLast().entry());
        SimTime healed = LastFault.of(trace).at();
        return new Finding(
                name(),
                first.time(),
                last.time(),
                first.index(),
                "%s on %s that no fault targeted; the longest chain of one causing the next has %s%s"
                        .formatted(
                                counted(spread),
                                Quantity.count(spread.damagedShards(), "shard"),
                                Quantity.count(spread.depth(), "step"),
                                last.time().isAfter(healed)
                                        ? "; the damage kept spreading with no new fault"
                                        : ""),
                spread);
    }
}

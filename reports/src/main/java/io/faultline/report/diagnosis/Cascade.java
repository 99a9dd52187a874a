package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Definition;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.cluster.PartitionStatus;
import io.faultline.model.observation.MemberObserved.SelfStopped;
import io.faultline.model.observation.Observed.ActionTaken;
import io.faultline.model.observation.Observed.EntitiesMoved;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.OperationCompleted;
import io.faultline.model.observation.Observed.PartitionDown;
import io.faultline.model.observation.Observed.PartitionUp;
import io.faultline.model.observation.Observed.StatusChanged;
import io.faultline.report.course.Course;
import io.faultline.report.course.NegligibleFaults;
import io.faultline.report.text.Quantity;
import io.faultline.report.text.Ranks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Failures led to failures. *Damage* is a failure, or a loss of service for longer than `slo`
/// ([Service]), that no fault acting on the shard explains; [DamageSearch] finds it and its causes.
/// It is a cascade if damage led to damage (depth 2), or if at least two shards failed as damage.
///
/// Causes are read off the trace and the nodes' queues (Lamport, *Time, clocks, and the ordering of
/// events in a distributed system*, CACM 21(7), 1978). That one thing came before another is not
/// yet proof; `explain` reruns the scenario without each cause.
///
/// "A failure that grows over time as a result of positive feedback" is that of Beyer et al., *Site
/// Reliability Engineering* (2016), chapter 22.
@Definition(
        "failures cause further failures or outages that no fault explains\n"
                + "see `docs/reference/diagnosis-rules.md`")
public record Cascade() implements Diagnosis {

    private static final int LEAST_DEPTH = 2;
    private static final int LEAST_FAILURES = 2;

    /// A piece of damage and where it came from.
    ///
    /// @param failed whether it failed; else it lost service
    /// @param entry the entry with which it failed, or with which its loss of service is seen first
    /// @param by the entry of the failure or the fault that led to it, or at which a load peak
    ///   showed
    /// @param through an entry that came before it and whose causes lead back there: its own, or
    ///   what recovery did to the partition before it fell silent
    /// @param depth how many pieces of damage there are from the fault to it
    public record Damage(
            PartitionId partition, boolean failed, int entry, int by, int through, int depth) {}

    /// All damage, in order of time.
    ///
    /// @param faults the entries of the faults, load peaks and false positives that led to damage
    /// @param targets the shards that these made fail directly
    /// @param damage what came of it
    /// @param within for how long a fault or a recovery can still be the cause of a failure
    /// @param offered the load of the clients
    /// @param slo for how long a partition may serve no client
    /// @param end when the run ended
    public record Spread(
            List<Integer> faults,
            List<PartitionId> targets,
            List<Damage> damage,
            Duration within,
            OfferedLoad offered,
            Duration slo,
            SimTime end)
            implements Certificate {

        /// How many of them failed.
        int failures() {
            return (int) damage.stream().filter(Damage::failed).count();
        }

        /// How many different shards failed.
        long failedShards() {
            return damage.stream().filter(Damage::failed).map(Damage::partition).distinct().count();
        }

        /// How many of these are not among the targets.
        long furtherShards() {
            var first = Set.copyOf(targets);
            return damage.stream()
                    .filter(it -> it.failed && !first.contains(it.partition))
                    .map(Damage::partition)
                    .distinct()
                    .count();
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
                    targets.isEmpty()
                            ? "it began with an overload"
                            : "it began with " + Ranks.inWords(targets),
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
            faults.forEach(entry -> facts.add(new Fact(entry, "the trigger")));
            var failures =
                    damage.stream()
                            .collect(
                                    Collectors.toMap(
                                            Damage::entry, Damage::partition, (one, _) -> one));
            for (var piece : damage) {
                var harm = piece.partition + (piece.failed ? " fails" : " loses service");
                var cause =
                        failures.containsKey(piece.by)
                                ? "the failure of " + failures.get(piece.by)
                                : "the trigger";
                facts.add(
                        new Fact(
                                piece.entry,
                                "%s after %s, at step %s of its chain"
                                        .formatted(harm, cause, piece.depth)));
            }
            return facts;
        }
    }

    /// A cheap precheck: whether there can be any damage.
    static boolean concernsOthers(Trace trace) {
        return movesRequests(trace) || failsWithoutFault(trace);
    }

    private static boolean movesRequests(Trace trace) {
        return trace.has(EntitiesMoved.class) && trace.has(OperationCompleted.class);
    }

    /// Whether a shard failed although no fault had taken it down.
    private static boolean failsWithoutFault(Trace trace) {
        if (trace.has(SelfStopped.class)) {
            return true;
        }
        var down = new HashMap<PartitionId, Trace.Entry>(); // never iterated
        for (var entry : trace.only(PartitionDown.class, PartitionUp.class, StatusChanged.class)) {
            if (entry.what() instanceof PartitionDown lost) {
                down.put(lost.partition(), entry);
            } else if (entry.what() instanceof PartitionUp back) {
                down.remove(back.partition());
            } else if (DamageSearch.isFailure(entry.what())) {
                var since = down.get(((StatusChanged) entry.what()).partition());
                if (since == null || !isInjected(since, trace)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Whether an entry belongs to the injection of a fault.
    private static boolean isInjected(Trace.Entry entry, Trace trace) {
        var at = entry;
        while (at.time().equals(entry.time())
                && at.cause() != Trace.NO_CAUSE
                && !(at.what() instanceof FaultInjected)) {
            at = trace.get(at.cause());
        }
        return at.what() instanceof FaultInjected && at.time().equals(entry.time());
    }

    /// The shards that the faults of a run target, or that its script reports.
    public static Set<PartitionId> concerned(Trace run) {
        var trace = NegligibleFaults.hiddenIn(run);
        var faults = new Disturbances(trace);
        var concerned = new TreeSet<PartitionId>();
        var course = new Course(trace);
        var truth = course.truth();
        course.on(FaultInjected.class).then((_, it) -> concerned.addAll(it.targets()));
        course.on(PartitionDown.class)
                .then((at, it) -> faults.causeOf(at).ifPresent(_ -> concerned.add(it.partition())));
        course.on(StatusChanged.class)
                .then((at, it) -> {
                    boolean isPlayed =
                            truth.isOut(it.partition()) && !truth.isDown(it.partition())
                                    || at.cause() != Trace.NO_CAUSE
                                            && trace.get(at.cause()).what() instanceof ActionTaken;
                    if (isPlayed && it.from() == PartitionStatus.HEALTHY) {
                        concerned.add(it.partition());
                    }
                });
        course.read();
        return concerned;
    }

    @Override
    public String summary(Finding finding) {
        if (finding.certificate() instanceof FailureChain.Chain chain) {
            if (chain.declared().isPresent()) {
                return "%s, %s of them while up"
                        .formatted(
                                chain.declared().get(),
                                Quantity.count(
                                        chain.failures().stream()
                                                .filter(it ->
                                                        it.symptom()
                                                                == FailureChain.Symptom.DECLARED)
                                                .count()));
            }
            return "failures spread to %s %s"
                    .formatted(
                            Quantity.count(chain.failures().size(), "host"),
                            chain.hitEarlier().isEmpty()
                                    ? "that no fault had hit"
                                    : "while no fault acted on them");
        }
        if (!(finding.certificate() instanceof Spread spread)) {
            return Diagnosis.super.summary(finding);
        }
        return spread.targets().isEmpty() || spread.furtherShards() == 0
                ? "failures spread among " + Quantity.count(spread.failedShards(), "shard")
                : "failures spread from %s to %s more"
                        .formatted(
                                Quantity.count(spread.targets().size(), "shard"),
                                Quantity.count(spread.furtherShards()));
    }

    @Override
    public DiagnosisScope searched(History history) {
        return history.unlessEndedEarly(history.circumstances().bound(), DiagnosisScope.WHOLE_RUN);
    }

    @Override
    public List<Finding> find(History history) {
        var trace = history.significant();
        var circumstances = history.circumstances();
        if (!failsWithoutFault(trace)
                && (!movesRequests(trace)
                        || DamageSearch.longOverloads(trace, history.service()).isEmpty())) {
            return List.of();
        }
        var search =
                new DamageSearch(
                        trace, circumstances.bound(), circumstances.offered(), history::service);
        var spread =
                new Spread(
                        search.triggers(),
                        search.sources(),
                        search.damage(),
                        circumstances.bound(),
                        circumstances.offered(),
                        circumstances.slo(),
                        circumstances.end());
        boolean isCascade =
                spread.depth() >= LEAST_DEPTH || spread.failedShards() >= LEAST_FAILURES;
        return isCascade ? List.of(finding(trace, spread, history.lastFault().at())) : List.of();
    }

    private static String counted(Spread spread) {
        var words = new ArrayList<String>();
        int lost = spread.damage().size() - spread.failures();
        if (spread.failures() > 0) {
            words.add(Quantity.count(spread.failures(), "failure"));
        }
        if (lost > 0) {
            words.add(
                    Quantity.count(lost, "outage") + " longer than " + Quantity.time(spread.slo()));
        }
        return String.join(" and ", words);
    }

    private Finding finding(Trace trace, Spread spread, SimTime healed) {
        var first =
                spread.damage().stream()
                        .filter(Damage::failed)
                        .findFirst()
                        .map(piece -> trace.get(piece.entry()))
                        .orElseThrow();
        var last = trace.get(spread.damage().getLast().entry());

        return new Finding(
                name(),
                first.time(),
                last.time(),
                first.index(),
                "%s on %s that no fault explains; the longest chain of one causing the next has %s%s"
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

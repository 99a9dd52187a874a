package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Trace;
import io.faultline.model.Kind;
import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.report.diagnosis.Certificate.Fact;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.FaultPeriod;
import io.faultline.report.timeline.Life.Ending;
import io.faultline.report.timeline.RunTimeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Finds a [Cascade] among programs: hosts that no fault has hit fail one after the other.
///
/// A host fails if it exits by itself, if its health check stops it, or if it stops responding
/// although it waits for no other host. One that only waits for a failed dependency has not failed,
/// and neither has a member of a cluster that waits for its peers.
public final class FailureChain {

    /// So many consecutive attempts must time out before a host counts as unresponsive.
    private static final int MIN_CONSECUTIVE_TIMEOUTS = 5;

    /// A failure this long after the previous one is unrelated to it.
    private static final long MAX_FAILURE_GAP_NANOS = Duration.ofSeconds(60).toNanos();

    /// For this long after a fault of the network, it may still be the cause of a failure.
    private static final long NETWORK_FAULT_GRACE_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int MAX_LISTED = 6;

    private final ProgramHistory run;

    /// How a host failed.
    public enum Symptom {
        EXIT("exited"),
        HEALTH_CHECK("was stopped by its health check"),
        TIMEOUTS("stopped responding");

        private final String verbPhrase;

        Symptom(String verbPhrase) {
            this.verbPhrase = verbPhrase;
        }
    }

    /// The first failure of a host in a cascade.
    ///
    /// @param entry the trace index of its exit, or the last before its first attempt timed out
    /// @param to when it responded again; the same as `from` after an exit
    public record HostFailure(String host, Symptom symptom, int entry, SimTime from, SimTime to) {

        @Override
        public String toString() {
            return host + " " + symptom.verbPhrase;
        }
    }

    /// Failures in order of time, each after the previous one.
    ///
    /// @param fault the trace index of the last fault before them
    public record Chain(Optional<Integer> fault, List<HostFailure> failures)
            implements Certificate {

        @Override
        public boolean verify(Trace trace) {
            var hosts = new RunTimeline(trace);
            return fault.stream().allMatch(it -> trace.get(it).what() instanceof FaultInjected)
                    && failures.stream()
                            .allMatch(it ->
                                    !wasHitByFault(hosts, it.host, it.from.nanos())
                                            && isConfirmedByLifecycles(it, hosts));
        }

        private static boolean isConfirmedByLifecycles(HostFailure failure, RunTimeline hosts) {
            return failure.symptom == Symptom.TIMEOUTS
                    ? hosts.isUp(failure.host, failure.from.nanos())
                    : hosts.lives(failure.host).stream()
                            .anyMatch(it ->
                                    it.exit() == failure.entry && it.ending() != Ending.FAULT);
        }

        @Override
        public List<Fact> facts() {
            var facts = new ArrayList<Fact>();
            fault.ifPresent(it -> facts.add(new Fact(it, "the trigger")));
            for (int i = 0; i < failures.size(); i++) {
                var failure = failures.get(i);
                facts.add(
                        new Fact(
                                failure.entry,
                                failure + (i == 0 ? "" : ", after " + failures.get(i - 1).host)));
            }
            return facts;
        }
    }

    FailureChain(ProgramHistory run) {
        this.run = run;
    }

    private static boolean wasHitByFault(RunTimeline hosts, String host, long until) {
        return hosts.faults().stream()
                        .anyMatch(it -> it.from() <= until && it.hosts().contains(host))
                || hosts.lives(host).stream()
                        .anyMatch(it -> it.ending() == Ending.FAULT && it.to() <= until);
    }

    ProgramDiagnosis diagnose() {
        var servers = run.timeline().hosts().stream().filter(it -> !run.isClient(it)).toList();
        if (servers.size() < 2) {
            return ProgramDiagnosis.unchecked("fewer than two hosts run servers");
        }
        // Until then, programs may exit because their dependencies are still starting.
        long start =
                LongStream.concat(
                                run.calls().stream()
                                        .filter(TimedCall::isSuccess)
                                        .mapToLong(TimedCall::toNanos),
                                run.timeline().faults().stream().mapToLong(FaultPeriod::from))
                        .min()
                        .orElse(Long.MAX_VALUE);
        if (start == Long.MAX_VALUE) {
            return ProgramDiagnosis.unchecked("there was no fault and no successful call");
        }
        var failures =
                servers.stream()
                        .flatMap(it -> Stream.concat(exitFailures(it), stallFailures(it)))
                        .filter(it ->
                                it.from.nanos() >= start
                                        && !wasHitByFault(run.timeline(), it.host, it.from.nanos()))
                        .filter(it -> !isDuringNetworkFault(it.from.nanos()))
                        .sorted(Comparator.comparing(HostFailure::from))
                        .toList();
        return new ProgramDiagnosis(
                groupIntoChains(failures).stream()
                        .flatMap(it -> cascadeFinding(it).stream())
                        .toList(),
                run.timeline().faults().stream().anyMatch(FailureChain::isNetworkFault)
                        ? DiagnosisScope.limitedTo("while no fault of the network was active")
                        : DiagnosisScope.WHOLE_RUN);
    }

    private static boolean isNetworkFault(FaultPeriod fault) {
        return fault.hosts().isEmpty() && fault.to() > fault.from()
                || fault.kind().equals(Kind.name(io.faultline.model.fault.Flapping.class));
    }

    private boolean isDuringNetworkFault(long time) {
        return run.timeline().faults().stream()
                .anyMatch(it ->
                        isNetworkFault(it)
                                && it.from() <= time
                                && time - NETWORK_FAULT_GRACE_NANOS < it.to());
    }

    private Stream<HostFailure> exitFailures(String host) {
        return run.timeline().lives(host).stream()
                .filter(run::hasFailed)
                .map(it ->
                        new HostFailure(
                                host,
                                it.ending() == Ending.UNHEALTHY
                                        ? Symptom.HEALTH_CHECK
                                        : Symptom.EXIT,
                                it.exit(),
                                new SimTime(it.to()),
                                new SimTime(it.to())));
    }

    /// The periods in which all attempts to a host timed out. Only a replica can have taken over
    /// the load of another host.
    private Stream<HostFailure> stallFailures(String host) {
        var replicas =
                run.setup().replicaGroups().stream()
                        .filter(it -> it.contains(host) && !run.areReplicasInterconnected(it))
                        .flatMap(List::stream)
                        .filter(it -> !it.equals(host))
                        .toList();
        if (replicas.isEmpty()) {
            return Stream.empty();
        }
        var sequences = new ArrayList<List<Attempt>>(List.of(new ArrayList<>()));
        for (var attempt : run.attempts(it -> it.series().callee().equals(host))) {
            if (attempt.outcome() == Outcome.ABANDONED) {
                sequences.getLast().add(attempt);
            } else if (attempt.outcome() == Outcome.ANSWERED && !sequences.getLast().isEmpty()) {
                sequences.add(new ArrayList<>());
            }
        }
        var outgoing = run.attempts(it -> it.series().caller().equals(host));
        return sequences.stream()
                .filter(it ->
                        it.size() >= MIN_CONSECUTIVE_TIMEOUTS
                                && it.getLast().endedAt() - it.getFirst().endedAt()
                                        >= run.sloNanos())
                .filter(it ->
                        hasLostReplica(
                                replicas,
                                it.getLast().sentAt(),
                                it.getFirst().sentAt() - MAX_FAILURE_GAP_NANOS))
                .filter(it -> isStalledByItself(host, it, outgoing))
                .map(it ->
                        new HostFailure(
                                host,
                                Symptom.TIMEOUTS,
                                run.entryIndexAt(it.getFirst().endedAt()),
                                new SimTime(it.getFirst().endedAt()),
                                new SimTime(it.getLast().endedAt())));
    }

    /// Replicas that stall without the loss of one have a common cause, such as a peak of load.
    private boolean hasLostReplica(List<String> replicas, long until, long since) {
        return run.timeline().faults().stream()
                        .anyMatch(it ->
                                it.from() <= until
                                        && it.to() >= since
                                        && !Collections.disjoint(it.hosts(), replicas))
                || replicas.stream()
                        .flatMap(it -> run.timeline().lives(it).stream())
                        .anyMatch(it -> since <= it.to() && it.to() <= until);
    }

    /// Whether a host ran, and its own attempts were answered quickly.
    private boolean isStalledByItself(String host, List<Attempt> timeouts, List<Attempt> outgoing) {
        var first = timeouts.getFirst();
        return run.timeline().isUp(host, first.endedAt())
                && timeouts.stream().noneMatch(it -> isDuringNetworkFault(it.sentAt()))
                && outgoing.stream()
                        .filter(it ->
                                it.sentAt() <= timeouts.getLast().endedAt()
                                        && it.endedAt() >= first.sentAt())
                        .allMatch(it ->
                                it.outcome() != Outcome.FAILED
                                        && it.latencyNanos() < first.latencyNanos() / 2);
    }

    private static List<List<HostFailure>> groupIntoChains(List<HostFailure> failures) {
        var chains = new ArrayList<List<HostFailure>>();
        long last = -MAX_FAILURE_GAP_NANOS;
        for (var failure : failures) {
            if (failure.from.nanos() - last >= MAX_FAILURE_GAP_NANOS) {
                chains.add(new ArrayList<>());
            }
            chains.getLast().add(failure);
            last = Math.max(last, failure.to.nanos());
        }
        return chains;
    }

    private Optional<Finding> cascadeFinding(List<HostFailure> all) {
        var byHost = new LinkedHashMap<String, HostFailure>();
        all.forEach(it -> byHost.putIfAbsent(it.host, it));
        var firsts = List.copyOf(byHost.values());
        var first = firsts.getFirst();
        var trigger =
                run.timeline().faults().reversed().stream()
                        .filter(it ->
                                it.from() <= first.from.nanos()
                                        && first.from.nanos() - MAX_FAILURE_GAP_NANOS < it.to())
                        .findFirst();
        if (firsts.size() < 2
                && trigger.filter(it -> isOverloadedLastReplica(first, it)).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new Finding(
                        new Cascade().name(),
                        first.from,
                        all.stream()
                                .map(HostFailure::to)
                                .max(Comparator.naturalOrder())
                                .orElseThrow(),
                        first.entry,
                        "%s%s that no fault had hit failed: %s%s"
                                .formatted(
                                        trigger.map(it ->
                                                        "after the "
                                                                + it.kind()
                                                                + (it.hosts().isEmpty()
                                                                        ? ""
                                                                        : " of "
                                                                                + String.join(
                                                                                        ", ",
                                                                                        it.hosts()))
                                                                + ", ")
                                                .orElse(""),
                                        Quantity.count(firsts.size(), "host"),
                                        firsts.stream()
                                                .limit(MAX_LISTED)
                                                .map(it ->
                                                        it
                                                                + " at "
                                                                + ProgramHistory.formatTime(
                                                                        it.from.nanos()))
                                                .collect(Collectors.joining(", then ")),
                                        firsts.size() > MAX_LISTED ? ", and so on" : ""),
                        new Chain(trigger.map(FaultPeriod::entry), firsts)));
    }

    /// Whether the only replica that a fault has spared fails under the load of the others.
    private boolean isOverloadedLastReplica(HostFailure failure, FaultPeriod fault) {
        return failure.symptom != Symptom.EXIT
                && run.setup().replicaGroups().stream()
                        .filter(it -> it.contains(failure.host))
                        .anyMatch(group ->
                                group.stream()
                                        .allMatch(it ->
                                                it.equals(failure.host)
                                                        || fault.hosts().contains(it)));
    }
}

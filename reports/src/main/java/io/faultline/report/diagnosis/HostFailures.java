package io.faultline.report.diagnosis;

import io.faultline.kernel.SimTime;
import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.model.history.DependencyTraffic;
import io.faultline.report.diagnosis.FailureChain.HostFailure;
import io.faultline.report.diagnosis.FailureChain.Symptom;
import io.faultline.report.timeline.Life.Ending;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Finds the failures of hosts. A host fails if it exits by itself, if its health check stops it,
/// or if it stops responding although it waits for no other host. One that only waits for a failed
/// dependency has not failed, and neither has a member of a cluster that waits for its peers.
///
/// @param independentGroups the groups of replicas that do not form a cluster
record HostFailures(ProgramHistory run, FaultReach faults, List<List<String>> independentGroups) {

    /// The number of consecutive timeouts after which a host counts as unresponsive.
    private static final int MIN_CONSECUTIVE_TIMEOUTS = 5;

    HostFailures(ProgramHistory run, FaultReach faults) {
        this(
                run,
                faults,
                run.setup().replicaGroups().stream()
                        .filter(it -> !run.areReplicasInterconnected(it))
                        .toList());
    }

    Stream<HostFailure> of(String host) {
        return Stream.concat(exitFailures(host), stallFailures(host));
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
                independentGroups.stream()
                        .filter(it -> it.contains(host))
                        .flatMap(List::stream)
                        .filter(it -> !it.equals(host))
                        .toList();
        if (replicas.isEmpty()) {
            return Stream.empty();
        }
        var sequences = new ArrayList<List<Attempt>>(List.of(new ArrayList<>()));
        for (var attempt : undisturbedAttemptsTo(host)) {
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
                                it.getFirst().sentAt() - FailureChain.MAX_FAILURE_GAP_NANOS))
                .filter(it -> isStalledByItself(host, it, outgoing))
                .map(it ->
                        new HostFailure(
                                host,
                                Symptom.TIMEOUTS,
                                run.entryIndexAt(it.getFirst().endedAt()),
                                new SimTime(it.getFirst().endedAt()),
                                new SimTime(it.getLast().endedAt())));
    }

    /// The attempts of callers that no fault affected, in the order in which they were sent.
    private List<Attempt> undisturbedAttemptsTo(String host) {
        return run.dependencies().stream()
                .map(DependencyTraffic::series)
                .filter(it -> it.callee().equals(host))
                .flatMap(series ->
                        series.attempts(run.endNanos())
                                .filter(it ->
                                        it.outcome() != Outcome.ABANDONED
                                                || faults.explaining(series.caller(), it.endedAt())
                                                        .isEmpty()))
                .sorted(Comparator.comparingLong(Attempt::sentAt))
                .toList();
    }

    /// Replicas that stall without the loss of one have a common cause, such as a peak of load.
    private boolean hasLostReplica(List<String> replicas, long until, long since) {
        return run.timeline().faults().stream()
                        .anyMatch(it ->
                                it.from() <= until
                                        && it.to() >= since
                                        && !Collections.disjoint(faults.hostsOf(it), replicas))
                || replicas.stream()
                        .flatMap(it -> run.timeline().lives(it).stream())
                        .anyMatch(it -> since <= it.to() && it.to() <= until);
    }

    /// Whether a host ran, and its own attempts were answered quickly.
    private boolean isStalledByItself(String host, List<Attempt> timeouts, List<Attempt> outgoing) {
        var first = timeouts.getFirst();
        return run.timeline().isUp(host, first.endedAt())
                && outgoing.stream()
                        .filter(it ->
                                it.sentAt() <= timeouts.getLast().endedAt()
                                        && it.endedAt() >= first.sentAt())
                        .allMatch(it ->
                                it.outcome() != Outcome.FAILED
                                        && it.latencyNanos() < first.latencyNanos() / 2);
    }
}

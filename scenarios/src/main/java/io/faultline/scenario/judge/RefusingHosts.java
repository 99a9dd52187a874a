package io.faultline.scenario.judge;

import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.RunTimeline;

import org.apache.commons.math3.distribution.BinomialDistribution;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the entities that keep refusing their clients while their replicas do not. One shard among
/// many hardly raises the error rate of any client.
final class RefusingHosts {

    /// With this many, a shard that refuses only its writes still stands out.
    private static final int RECENT_RESPONSES = 20;

    /// Less likely refusals are not the usual ones, such as those of conflicts.
    private static final double MIN_CHANCE = 0.001;

    private final FinishedRun run;
    private final RunTimeline faults;
    private final long endNanos;
    private final long calmSince;
    private final long undisturbedUntil;

    /// The calls of one group of entities to another.
    private record Route(String callers, String callees) {}

    /// A number of responses, and how many of them were refusals.
    private record Tally(long refusals, long responses) {
        static Tally of(List<Attempt> responses) {
            return new Tally(
                    responses.stream().filter(Attempt::isRefusal).count(), responses.size());
        }

        Tally minus(Tally part) {
            return new Tally(refusals - part.refusals, responses - part.responses);
        }

        double share() {
            return (double) refusals / Math.max(1, responses);
        }

        /// Laplace's estimate of the share, which is high for a small sample without a refusal.
        double estimate() {
            return (refusals + 1.0) / (responses + 2);
        }
    }

    RefusingHosts(FinishedRun run) {
        this.run = run;
        faults = run.history().programs().orElseThrow().timeline();
        endNanos = run.endTime().nanos();
        calmSince = Math.max(run.scenario().phases().start().nanos(), faults.lastChangeOfFaults());
        undisturbedUntil = Math.min(faults.firstFaultNanos(), run.unextended().end().nanos() / 2);
    }

    List<Symptom> find() {
        if (ThresholdCheck.boundsErrors(run.scenario()) || !areClientsStillRefused()) {
            return List.of();
        }
        var routes =
                new TreeMap<Route, SortedMap<String, List<Attempt>>>(
                        Comparator.comparing(Route::callers).thenComparing(Route::callees));
        for (var traffic : run.output().requests().dependencies()) {
            var series = traffic.series();
            var responses =
                    routes.computeIfAbsent(
                                    new Route(traffic.caller(), traffic.callee()),
                                    _ -> new TreeMap<>())
                            .computeIfAbsent(series.callee(), _ -> new ArrayList<>());
            series.attempts(endNanos)
                    .filter(it -> it.outcome() == Outcome.ANSWERED)
                    .forEach(responses::add);
        }
        return routes.values().stream().flatMap(it -> findAmong(it).stream()).toList();
    }

    /// A refusal that only redirects a call belongs to the protocol.
    private boolean areClientsStillRefused() {
        return keepsHappening(
                run.clientHistory().timedCalls(endNanos).stream()
                        .filter(it ->
                                it.call().status() == Status.REFUSED && it.fromNanos() >= calmSince)
                        .map(TimedCall::toNanos)
                        .sorted()
                        .toList());
    }

    private boolean keepsHappening(List<Long> times) {
        return times.size() >= Degradation.MIN_BAD_CALLS && Symptom.recurs(times, endNanos);
    }

    private List<Symptom> findAmong(SortedMap<String, List<Attempt>> byReplica) {
        var all = byReplica.values().stream().flatMap(List::stream).toList();
        // Until they first accept a call, the replicas may be starting.
        long started =
                all.stream()
                        .filter(it -> !it.isRefusal())
                        .mapToLong(Attempt::endedAt)
                        .min()
                        .orElse(endNanos);
        // If a replica refused most calls, as a follower does, another may take that role.
        if (byReplica.values().stream().anyMatch(it -> baseline(it, started).share() > 0.5)) {
            return List.of();
        }
        var baseline = baseline(all, started);
        var since = Tally.of(sinceFaults(all));
        var symptoms = new ArrayList<Symptom>();
        byReplica.forEach((host, responses) -> {
            var own = sinceFaults(responses);
            double usual =
                    Math.max(
                            Math.max(baseline.estimate(), baseline(responses, started).share()),
                            since.minus(Tally.of(own)).estimate());
            var recent = own.subList(Math.max(0, own.size() - RECENT_RESPONSES), own.size());
            if (keepsRefusing(recent, usual) && !isUnderActiveFault(host)) {
                var description =
                        "%s refused %s of its last %s"
                                .formatted(
                                        host,
                                        Tally.of(recent).refusals(),
                                        Quantity.count(recent.size(), "request"));
                symptoms.add(new Symptom(description, List.of(host), true));
            }
        });
        return symptoms;
    }

    private Tally baseline(List<Attempt> responses, long started) {
        return Tally.of(
                responses.stream()
                        .filter(it -> it.endedAt() >= started && it.endedAt() < undisturbedUntil)
                        .toList());
    }

    /// In the order in which they ended.
    private List<Attempt> sinceFaults(List<Attempt> responses) {
        return responses.stream()
                .filter(it -> it.sentAt() >= calmSince)
                .sorted(Comparator.comparingLong(Attempt::endedAt))
                .toList();
    }

    private boolean keepsRefusing(List<Attempt> recent, double usual) {
        var refusals = recent.stream().filter(Attempt::isRefusal).map(Attempt::endedAt).toList();
        if (!keepsHappening(refusals)) {
            return false;
        }
        var chance = new BinomialDistribution(null, recent.size(), usual);
        return 1 - chance.cumulativeProbability(refusals.size() - 1) < MIN_CHANCE;
    }

    private boolean isUnderActiveFault(String host) {
        return faults.lastingFaults().stream().anyMatch(it -> it.hosts().contains(host));
    }
}

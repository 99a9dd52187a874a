package io.faultline.scenario.judge;

import io.faultline.model.history.AttemptSeries;
import io.faultline.model.history.AttemptSeries.Attempt;
import io.faultline.model.history.AttemptSeries.Outcome;
import io.faultline.report.baseline.Degradation;
import io.faultline.report.invariant.history.ClientCall.Status;
import io.faultline.report.invariant.history.TimedCall;
import io.faultline.report.text.Quantity;
import io.faultline.report.timeline.RunTimeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Finds the entities that keep refusing their clients while their replicas do not. One shard among
/// many hardly raises the error rate of any client.
final class RefusingHosts {

    /// A client may retry this often before it reports a refusal.
    private static final int MAX_REFUSALS_PER_CALL = 10;

    private final FinishedRun run;
    private final RunTimeline faults;
    private final long endNanos;
    private final long calmSince;
    private final long undisturbedUntil;

    /// The calls that clients have reported as refused since the last fault.
    private final List<TimedCall> refusedCalls;

    /// The calls of one group of entities to another.
    private record Route(String callers, String callees) {}

    /// A number of responses, and how many of them were refusals.
    private record Tally(long refusals, long responses) {
        static final Tally NONE = new Tally(0, 0);

        static Tally of(List<Attempt> responses) {
            return new Tally(
                    responses.stream().filter(Attempt::isRefusal).count(), responses.size());
        }

        Tally plus(Tally other) {
            return new Tally(refusals + other.refusals, responses + other.responses);
        }

        Tally minus(Tally part) {
            return new Tally(refusals - part.refusals, responses - part.responses);
        }

        boolean isMostlyRefused() {
            return 2 * refusals > responses;
        }

        /// Without one refusal, which may be chance in a small sample.
        double leastShare() {
            return (refusals - 1.0) / (responses + 1);
        }

        /// Laplace's estimate of the share, which is high for a small sample without a refusal.
        double estimate() {
            return (refusals + 1.0) / (responses + 2);
        }
    }

    /// The responses of one entity on a route.
    ///
    /// @param baseline those before the faults
    /// @param recent those since the faults, in the order in which they ended
    private record Replica(String host, boolean hasAccepted, Tally baseline, List<Attempt> recent) {

        /// A host that has never accepted a call has no healthy past.
        Tally healthyBaseline() {
            return hasAccepted ? baseline : Tally.NONE;
        }

        boolean hasTakenOver() {
            return hasAccepted
                    && baseline.isMostlyRefused()
                    && baseline.refusals >= Degradation.MIN_BAD_CALLS;
        }
    }

    RefusingHosts(FinishedRun run) {
        this.run = run;
        faults = run.history().programs().orElseThrow().timeline();
        endNanos = run.endTime().nanos();
        calmSince = Math.max(run.scenario().phases().start().nanos(), faults.lastChangeOfFaults());
        // Without a fault, a failure may begin at any time.
        undisturbedUntil = Math.min(faults.firstFaultNanos(), run.unextended().end().nanos() / 2);
        refusedCalls =
                run.clientHistory().timedCalls(endNanos).stream()
                        .filter(it ->
                                it.call().status() == Status.REFUSED && it.fromNanos() >= calmSince)
                        .toList();
    }

    List<Symptom> find() {
        if (refusedCalls.size() < RefusalStreak.MIN_REFUSALS
                || ThresholdCheck.boundsErrors(run.scenario())) {
            return List.of();
        }
        var routes = new LinkedHashMap<Route, List<AttemptSeries>>();
        for (var it : run.output().requests().dependencies()) {
            routes.computeIfAbsent(new Route(it.caller(), it.callee()), _ -> new ArrayList<>())
                    .add(it.series());
        }
        return routes.values().stream().flatMap(it -> findOn(it).stream()).toList();
    }

    private List<Symptom> findOn(List<AttemptSeries> route) {
        // The progress check sees the refusals of a single server undiluted.
        if (route.stream().map(AttemptSeries::callee).distinct().count() < 2
                || route.stream().mapToInt(it -> it.countRefusalsSince(calmSince)).sum()
                        < RefusalStreak.MIN_REFUSALS) {
            return List.of();
        }
        var replicas = replicasOn(route);
        if (haveFollowers(replicas)) {
            return List.of();
        }
        var before = Tally.NONE;
        var since = Tally.NONE;
        for (var replica : replicas) {
            before = before.plus(replica.healthyBaseline());
            since = since.plus(Tally.of(replica.recent));
        }
        var reported = reportedRefusals(route);
        var symptoms = new ArrayList<Symptom>();
        for (var replica : replicas) {
            var others = since.minus(Tally.of(replica.recent));
            double usual =
                    Math.max(
                            Math.max(before.plus(others).estimate(), others.leastShare()),
                            replica.healthyBaseline().leastShare());
            var streak = RefusalStreak.in(replica.recent, usual, replicas.size(), endNanos);
            if (streak.isPresent()
                    && reachesClients(streak.get(), reported.getOrDefault(replica.host, List.of()))
                    && !isUnderActiveFault(replica.host)) {
                symptoms.add(symptom(replica.host, streak.get()));
            }
        }
        return symptoms;
    }

    private static Symptom symptom(String host, RefusalStreak streak) {
        var requests = Quantity.count(streak.responses().size(), "request");
        return new Symptom(
                "%s refused %s of its last %s"
                        .formatted(host, Quantity.count(streak.refusals()), requests),
                List.of(host),
                true);
    }

    private List<Replica> replicasOn(List<AttemptSeries> route) {
        var byHost = new TreeMap<String, List<Attempt>>();
        for (var series : route) {
            series.attempts(endNanos)
                    .filter(it -> it.outcome() == Outcome.ANSWERED)
                    .forEach(byHost.computeIfAbsent(series.callee(), _ -> new ArrayList<>())::add);
        }
        // Until one of them first accepts a call, the replicas may be starting.
        long started =
                byHost.values().stream()
                        .flatMap(List::stream)
                        .filter(it -> !it.isRefusal())
                        .mapToLong(Attempt::endedAt)
                        .min()
                        .orElse(endNanos);
        var replicas = new ArrayList<Replica>();
        byHost.forEach((host, responses) -> {
            responses.removeIf(it -> it.endedAt() < started);
            responses.sort(Comparator.comparingLong(Attempt::endedAt));
            replicas.add(
                    new Replica(
                            host,
                            !responses.stream().allMatch(Attempt::isRefusal),
                            Tally.of(
                                    responses.stream()
                                            .filter(it -> it.endedAt() < undisturbedUntil)
                                            .toList()),
                            responses.stream().filter(it -> it.sentAt() >= calmSince).toList()));
        });
        return replicas;
    }

    /// Whether refusing is a role, which may pass to any replica: half of them had it before the
    /// faults, as followers do, or a standby has given it up. Without calls before the faults,
    /// those since then count.
    private static boolean haveFollowers(List<Replica> replicas) {
        boolean hasBaseline = replicas.stream().anyMatch(it -> it.baseline.responses > 0);
        var called =
                replicas.stream()
                        .map(it -> hasBaseline ? it.baseline : Tally.of(it.recent))
                        .filter(it -> it.responses > 0)
                        .toList();
        return 2 * called.stream().filter(Tally::isMostlyRefused).count() >= called.size()
                || replicas.stream().anyMatch(Replica::hasTakenOver);
    }

    /// When each host gave the last refusal of a call that a client reported as refused. Behind a
    /// router, that is the last refusal on the route. The map is never iterated.
    private Map<String, List<Long>> reportedRefusals(List<AttemptSeries> route) {
        var all = new TreeMap<Long, String>();
        var byCaller = new HashMap<String, NavigableMap<Long, String>>();
        for (var series : route) {
            var own = byCaller.computeIfAbsent(series.caller(), _ -> new TreeMap<>());
            series.attempts(endNanos)
                    .filter(Attempt::isRefusal)
                    .forEach(it -> own.put(it.endedAt(), series.callee()));
        }
        route.stream()
                .map(AttemptSeries::caller)
                .distinct()
                .map(byCaller::get)
                .forEach(all::putAll);
        var reported = new HashMap<String, List<Long>>();
        for (var call : refusedCalls) {
            var last = byCaller.getOrDefault(call.client(), all).floorEntry(call.toNanos());
            if (last != null && last.getKey() >= call.fromNanos()) {
                reported.computeIfAbsent(last.getValue(), _ -> new ArrayList<>())
                        .add(last.getKey());
            }
        }
        return reported;
    }

    /// A refusal that only redirects a call belongs to the protocol.
    private static boolean reachesClients(RefusalStreak streak, List<Long> reported) {
        long count = reported.stream().filter(it -> it >= streak.fromNanos()).count();
        return count >= RefusalStreak.MIN_REFUSALS
                && count * MAX_REFUSALS_PER_CALL >= streak.refusals();
    }

    private boolean isUnderActiveFault(String host) {
        return faults.lastingFaults().stream().anyMatch(it -> it.hosts().contains(host));
    }
}

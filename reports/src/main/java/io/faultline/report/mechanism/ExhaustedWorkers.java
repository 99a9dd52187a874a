package io.faultline.report.mechanism;

import io.faultline.model.entity.EntityActivity;
import io.faultline.model.entity.WorkerLoad;
import io.faultline.report.text.Quantity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Names the services whose workers were all busy for a while, and what these waited for.
record ExhaustedWorkers(HostRun run) {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /// A second counts if no worker was idle for this share of it.
    private static final double EXHAUSTED = 0.95;

    /// A healthy service that is nearly full has shorter periods.
    private static final int MIN_SECONDS = 3;

    /// One thing explains the wait if it takes this share of the time.
    private static final double MOST = 0.6;

    private static final int MAX_SERVICES = 3;

    /// An unbroken period of a replica, in seconds; `to` is exclusive.
    private record Period(WorkerLoad load, int from, int to) {
        Stream<WorkerLoad.Second> seconds() {
            return load.seconds().subMap(from, to).values().stream();
        }
    }

    /// The services that were exhausted after a time, the earliest first.
    Optional<Mechanism> explain(long afterNanos) {
        var activity = EntityActivity.in(run.trace());
        var byService =
                activity.workers().stream()
                        .flatMap(it -> firstPeriod(it, afterNanos).stream())
                        .sorted(Comparator.comparingInt(Period::from))
                        .collect(
                                Collectors.groupingBy(
                                        it -> it.load.service(),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        return byService.values().stream()
                .limit(MAX_SERVICES)
                .map(it -> describe(it, activity))
                .reduce(Mechanism::followedBy);
    }

    private static Optional<Period> firstPeriod(WorkerLoad load, long afterNanos) {
        var periods = new ArrayList<Period>();
        load.seconds()
                .forEach((second, it) -> {
                    if (it.exhaustedNanos() >= EXHAUSTED * SECOND) {
                        int from =
                                !periods.isEmpty() && periods.getLast().to == second
                                        ? periods.removeLast().from
                                        : second;
                        periods.add(new Period(load, from, second + 1));
                    }
                });
        return periods.stream()
                .filter(it -> it.to - it.from >= MIN_SECONDS && it.to * SECOND > afterNanos)
                .findFirst();
    }

    /// @param periods of the replicas of one service
    private Mechanism describe(List<Period> periods, EntityActivity activity) {
        var first = periods.getFirst();
        var service = first.load.service();
        var hosts = periods.stream().map(it -> it.load.host()).sorted().toList();
        var busy =
                "From %ss to %ss, %s of %s %s busy, and up to %s waited."
                        .formatted(
                                first.from,
                                first.to,
                                first.load.workers() == 1
                                        ? "the worker"
                                        : "all " + Quantity.count(first.load.workers(), "worker"),
                                first.load.host(),
                                first.load.workers() == 1 ? "was" : "were",
                                Quantity.count(
                                        first.seconds()
                                                .mapToInt(WorkerLoad.Second::longestQueue)
                                                .max()
                                                .orElseThrow(),
                                        "request"));
        var others = hosts.stream().filter(it -> !it.equals(first.load.host())).toList();
        var mechanism =
                Mechanism.of(
                                others.isEmpty()
                                        ? busy
                                        : "%s The same held for %s."
                                                .formatted(
                                                        busy,
                                                        Wording.some(others, "other replica")))
                        .naming(first.load.host());
        var byHost = new TreeMap<String, Long>();
        periods.stream()
                .flatMap(Period::seconds)
                .forEach(it ->
                        it.nanosByWait()
                                .forEach((what, nanos) -> byHost.merge(what, nanos, Long::sum)));
        var byService = new TreeMap<String, Long>();
        byHost.forEach(
                (what, nanos) -> byService.merge(serviceOf(what, activity), nanos, Long::sum));
        double total = byHost.values().stream().mapToLong(Long::longValue).sum();
        var main =
                Stream.of(byHost, byService)
                        .flatMap(it -> it.entrySet().stream())
                        .filter(it -> it.getValue() >= MOST * total)
                        .findFirst();
        if (main.isEmpty()) {
            return mechanism;
        }
        var what = main.get().getKey();
        var spent =
                "The workers of %s spent %s %% of that time "
                        .formatted(service, Math.round(100 * main.get().getValue() / total));
        if (what.equals(WorkerLoad.OWN_WORK)) {
            var breakers =
                    run.dependencies().stream()
                            .filter(it -> it.callee().equals(service))
                            .flatMap(it ->
                                    Stream.of(
                                            it.caller() + ".breaker",
                                            it.caller() + ".calls." + service + ".breaker"));
            return mechanism
                    .followedBy(spent + "on their own work.")
                    .blaming(
                            Stream.concat(
                                            Stream.of(".queue", ".shedAfter", ".replicas")
                                                    .map(service::concat),
                                            breakers)
                                    .toArray(String[]::new));
        }
        var edge =
                service
                        + ".calls."
                        + serviceOf(what.substring(what.lastIndexOf(' ') + 1), activity);
        return mechanism
                .followedBy(spent + "waiting for " + what + ".")
                .blaming(
                        Stream.of(service, edge)
                                .flatMap(it ->
                                        Stream.of(".timeout", ".breaker", ".pool", ".poolWait")
                                                .map(it::concat))
                                .toArray(String[]::new));
    }

    private static String serviceOf(String host, EntityActivity activity) {
        return activity.groups().entrySet().stream()
                .filter(it -> it.getValue().contains(host))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(host);
    }
}

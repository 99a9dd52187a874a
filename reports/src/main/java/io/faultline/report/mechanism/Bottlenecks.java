package io.faultline.report.mechanism;

import io.faultline.model.cluster.Hardware;
import io.faultline.model.cluster.Port;
import io.faultline.model.entity.EntityActivity;
import io.faultline.model.entity.WorkerLoad;
import io.faultline.report.text.Quantity;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;

/// Names the capacity of entities that ran out, and what took it away.
record Bottlenecks(HostRun run) {
    /// The transfers of a healthy system fill a port for a shorter time.
    private static final long MIN_JAM_NANOS = Duration.ofSeconds(3).toNanos();

    /// A cache is cold if it lets this many times its usual requests through.
    private static final double COLD = 2;

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    /// Those that lasted beyond a time.
    Optional<Mechanism> explain(long afterNanos) {
        var activity = EntityActivity.in(run.trace());
        var found = new ArrayList<Mechanism>();
        activity.fullestPort()
                .filter(it -> it.jam().nanos() >= MIN_JAM_NANOS && it.jam().until() > afterNanos)
                .ifPresent(it -> found.add(describe(it)));
        var workers = new ExhaustedWorkers(run).explain(afterNanos);
        workers.ifPresent(found::add);
        activity.workers().stream()
                .filter(it -> it.kills().isPresent())
                .max(Comparator.comparingInt(it -> it.kills().get().count()))
                .ifPresent(it -> found.add(kills(it)));
        if (workers.isPresent()) {
            activity.workers().stream()
                    .filter(Bottlenecks::isCold)
                    .findFirst()
                    .ifPresent(it -> found.add(coldCache(it)));
        }
        return found.stream().reduce(Mechanism::followedBy);
    }

    private static Mechanism describe(Hardware.FullPort port) {
        var congestion = port.jam().congestion();
        return Mechanism.of(
                        "From %s to %s, messages waited at the %s port of %s, behind %s."
                                .formatted(
                                        Quantity.instant(congestion.since()),
                                        Quantity.instant(port.jam().until()),
                                        port.isOutgoing() ? "outgoing" : "incoming",
                                        port.machine(),
                                        describe(congestion.heaviest())))
                .blaming("concurrency", "maxConcurrent", "network.bulk");
    }

    /// As in `3 transfers of copy with 150 MB in all`.
    static String describe(Port.Load load) {
        return "%s of %s with %s MB in all"
                .formatted(
                        Quantity.count(load.messages(), "transfer"),
                        load.method(),
                        Quantity.count(Math.max(1, load.bytes() / BYTES_PER_MEGABYTE)));
    }

    private static Mechanism kills(WorkerLoad load) {
        var kills = load.kills().orElseThrow();
        return Mechanism.of(
                        "%s was restarted %s, first at %s, because %s in a row found no idle worker within %s."
                                .formatted(
                                        load.host(),
                                        Quantity.count(kills.count(), "time"),
                                        Quantity.instant(kills.firstNanos()),
                                        Quantity.count(kills.probes(), "liveness probe"),
                                        Quantity.time(kills.timeout())))
                .blaming(load.service() + ".livenessTimeout", load.service() + ".livenessFailures");
    }

    private static boolean isCold(WorkerLoad load) {
        return load.cache()
                .filter(it -> it.misses() > COLD * it.usualMisses() * it.requests())
                .isPresent();
    }

    private static Mechanism coldCache(WorkerLoad load) {
        var cache = load.cache().orElseThrow();
        return Mechanism.of(
                "A restart emptied the cache of %s: %s %% of its requests then missed it, against %s %% when it is full."
                        .formatted(
                                load.host(),
                                Math.round(100.0 * cache.misses() / cache.requests()),
                                Math.round(100 * cache.usualMisses())));
    }
}

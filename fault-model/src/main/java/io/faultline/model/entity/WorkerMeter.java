package io.faultline.model.entity;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Records the [WorkerLoad] of one host, across its restarts.
final class WorkerMeter {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final EntityHost host;
    private final int workers;
    private final SortedMap<Integer, Tally> seconds = new TreeMap<>();
    private final Map<String, Integer> workersByWait = new TreeMap<>();
    private boolean isExhausted;
    private int queue;
    private long since;
    private WorkerLoad.Kills kills;
    private WorkerLoad.ColdCache cache;

    private static final class Tally {
        final Map<String, Long> nanosByWait = new TreeMap<>();
        long exhaustedNanos;
        int longestQueue;
    }

    WorkerMeter(EntityHost host, int workers) {
        this.host = host;
        this.workers = workers;
    }

    /// The entity has ended, or starts.
    void restart() {
        note(false, 0);
        workersByWait.clear();
    }

    void note(boolean exhausted, int waiting) {
        advance();
        isExhausted = exhausted;
        queue = waiting;
    }

    void noteWait(String what, int change) {
        advance();
        workersByWait.merge(what, change, (one, other) -> one + other == 0 ? null : one + other);
    }

    void noteKill(int probes, Duration timeout) {
        kills =
                kills == null
                        ? new WorkerLoad.Kills(host.deployment().now(), 1, probes, timeout)
                        : new WorkerLoad.Kills(
                                kills.firstNanos(), kills.count() + 1, probes, timeout);
    }

    void noteColdLookup(boolean isMiss, double usualMisses) {
        var before = cache == null ? new WorkerLoad.ColdCache(0, 0, usualMisses) : cache;
        cache =
                new WorkerLoad.ColdCache(
                        before.requests() + 1, before.misses() + (isMiss ? 1 : 0), usualMisses);
    }

    private void advance() {
        long now = host.deployment().now();
        while (isExhausted && since < now) {
            long nanos = Math.min(now, (since / SECOND + 1) * SECOND) - since;
            var tally = seconds.computeIfAbsent((int) (since / SECOND), _ -> new Tally());
            tally.exhaustedNanos += nanos;
            tally.longestQueue = Math.max(tally.longestQueue, queue);
            workersByWait.forEach(
                    (what, count) -> tally.nanosByWait.merge(what, count * nanos, Long::sum));
            since += nanos;
        }
        since = now;
    }

    WorkerLoad load() {
        advance();
        var copy = new TreeMap<Integer, WorkerLoad.Second>();
        seconds.forEach((second, it) ->
                copy.put(
                        second,
                        new WorkerLoad.Second(
                                it.exhaustedNanos,
                                it.longestQueue,
                                new TreeMap<>(it.nanosByWait))));
        return new WorkerLoad(
                host.group().name(),
                host.toString(),
                workers,
                copy,
                Optional.ofNullable(kills),
                Optional.ofNullable(cache));
    }
}

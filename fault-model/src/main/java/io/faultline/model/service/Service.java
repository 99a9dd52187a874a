package io.faultline.model.service;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Probability;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;
import io.faultline.model.entity.ScenarioClock;
import io.faultline.model.entity.WorkerPool;

import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;

/// A replica of a service. A request waits in its queue for a worker, which works on it and then
/// waits for the next tier.
@Entity
public class Service extends Tier {
    private final Settings settings;
    private final WorkerPool workers;
    private final Callees callees;

    /// The entries that its cache lacks.
    private final BitSet missing = new BitSet();

    /// The keys of `faultline.Service`.
    public record Settings(
            @Setting("how long a worker works on a request") Distribution serviceTime,
            @Setting(value = "how many requests a replica serves at once", byDefault = "1")
                    int workers,
            @Setting("how many requests may wait for a worker; default: unlimited")
                    Optional<Integer> queue,
            @Setting(
                            "how long a request may wait for a worker before it is refused;"
                                    + " default: for ever")
                    Optional<Duration> shedAfter,
            @Setting(
                            "the share of the requests that its full cache answers without a call;"
                                    + " default: no cache")
                    Optional<Probability> hitRate,
            @Setting(
                            value =
                                    "the number of equally popular entries in the cache, which a"
                                            + " restart loses",
                            byDefault = "1000")
                    int entries,
            @Setting(
                            "the interval between liveness probes, which wait for a worker;"
                                    + " default: no probes")
                    Optional<Duration> livenessPeriod,
            @Setting(value = "how long a liveness probe waits", byDefault = "1s")
                    Duration livenessTimeout,
            @Setting(
                            value = "how many failed liveness probes in a row restart a replica",
                            byDefault = "3")
                    int livenessFailures,
            @Unwrapped Dependencies dependencies)
            implements ChainSettings {
        public Settings {
            Require.atLeast(1, "workers", workers);
            Require.atLeast(1, "entries", entries);
            shedAfter.ifPresent(it -> Require.notNegative("shedAfter", it));
            livenessPeriod.ifPresent(it -> Require.positive("livenessPeriod", it));
            Require.positive("livenessTimeout", livenessTimeout);
            Require.atLeast(1, "livenessFailures", livenessFailures);
            queue.ifPresent(it -> Require.notNegative("queue", it));
        }
    }

    Service(Settings settings) {
        this.settings = settings;
        workers = new WorkerPool(this, settings.workers());
        callees =
                new Callees(
                        this,
                        settings.dependencies(),
                        it -> all(Tier.class, it),
                        this::uptime,
                        this::random);
        if (settings.hitRate().isPresent() && !ScenarioClock.isFirstStart(this)) {
            missing.set(0, settings.entries());
        }
        settings.livenessPeriod()
                .ifPresent(it ->
                        workers.probeLiveness(
                                it, settings.livenessTimeout(), settings.livenessFailures()));
    }

    @Override
    void serve(Optional<Duration> deadline) throws RefusedException {
        if (!workers.hasRoom(settings.queue().orElse(Integer.MAX_VALUE))) {
            throw new RefusedException("the queue is full");
        }
        if (!workers.acquire(settings.shedAfter())) {
            throw new RefusedException("the request has waited too long");
        }
        try {
            if (deadline.isPresent() && deadline.get().compareTo(uptime()) <= 0) {
                throw new RefusedException("the deadline has passed");
            }
            workers.work(random(settings.serviceTime()));
            callUnlessCached(deadline);
        } finally {
            workers.release();
        }
    }

    /// Only a successful call fills an entry.
    private void callUnlessCached(Optional<Duration> deadline) throws RefusedException {
        if (settings.hitRate().isEmpty()) {
            callees.call(deadline);
            return;
        }
        double hitRate = settings.hitRate().get().value();
        boolean isCacheable = random().nextDouble() < hitRate;
        int entry = isCacheable ? random().nextInt(settings.entries()) : 0;
        boolean isMiss = !isCacheable || missing.get(entry);
        if (!missing.isEmpty()) {
            workers.noteColdLookup(isMiss, 1 - hitRate);
        }
        if (isMiss) {
            callees.call(deadline);
        }
        if (isMiss && isCacheable) {
            missing.clear(entry);
        }
    }

    @Override
    void awaitTurn() {
        workers.acquire(Optional.empty());
        workers.release();
    }
}

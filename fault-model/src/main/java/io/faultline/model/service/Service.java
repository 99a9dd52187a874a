package io.faultline.model.service;

import io.faultline.client.RefusedException;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.random.Distribution;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;
import io.faultline.model.entity.WorkerPool;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A replica of a service. A request waits in its queue for a worker, which works on it and then
/// waits for the next tier.
@Entity
public class Service extends Tier {
    private final Settings settings;
    private final WorkerPool workers;
    private final Caller caller;
    private final List<Tier> callees;

    /// The keys of `faultline.Service`.
    public record Settings(
            @Setting("how long a worker works on a request") Distribution serviceTime,
            @Setting(value = "how many requests a replica serves at once", byDefault = "1")
                    int workers,
            @Setting("how many requests may wait for a worker; default: unlimited")
                    Optional<Integer> queue,
            @Unwrapped CallSettings call)
            implements ChainSettings {
        public Settings {
            Require.atLeast(1, "workers", workers);
            queue.ifPresent(it -> Require.notNegative("queue", it));
        }
    }

    Service(Settings settings) {
        this.settings = settings;
        workers = new WorkerPool(this, settings.workers());
        caller = new Caller(this, settings.call(), this::uptime);
        callees = settings.call().calls().map(it -> all(Tier.class, it)).orElse(List.of());
    }

    @Override
    void serve(Optional<Duration> deadline) throws RefusedException {
        if (!workers.hasRoom(settings.queue().orElse(Integer.MAX_VALUE))) {
            throw new RefusedException("the queue is full");
        }
        workers.acquire();
        try {
            if (deadline.isPresent() && deadline.get().compareTo(uptime()) <= 0) {
                throw new RefusedException("the deadline has passed");
            }
            workers.work(random(settings.serviceTime()));
            if (!callees.isEmpty()) {
                caller.call(callees, deadline);
            }
        } finally {
            workers.release();
        }
    }

    @Override
    void awaitTurn() {
        workers.acquire();
        workers.release();
    }
}

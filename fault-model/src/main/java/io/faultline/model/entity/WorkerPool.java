package io.faultline.model.entity;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Lets a limited number of an entity's handlers work in parallel, while the others wait in order.
/// This type is not part of the supported API.
public final class WorkerPool {
    private final Incarnation owner;
    private final Permits permits;
    private final WorkerMeter meter;
    private boolean isExhausted;

    public WorkerPool(NodeEntity owner, int workers) {
        this.owner = NodeEntity.incarnationOf(owner);
        meter = this.owner.host().meter(workers);
        permits = new Permits(this.owner, workers, this::noteChange);
    }

    private void noteChange() {
        if (isExhausted != (permits.free() == 0)) {
            isExhausted = !isExhausted;
            if (isExhausted) {
                owner.loop().beginBusyPeriod();
            } else {
                owner.loop().endBusyPeriod();
            }
        }
        meter.note(isExhausted, permits.waiting());
    }

    /// Whether a handler would get a worker at once, or fewer than this many others wait for one.
    public boolean hasRoom(int queueLimit) {
        return permits.free() > 0 || permits.waiting() < queueLimit;
    }

    /// Waits for a worker, which the handler holds until it calls [#release].
    ///
    /// @return false if the patience has ended first
    public boolean acquire(Optional<Duration> patience) {
        return permits.acquire(patience);
    }

    public void release() {
        permits.release();
    }

    /// Works for a time, which `slow-node` stretches, while the entity handles other events.
    public void work(Duration time) {
        meter.noteWait(WorkerLoad.OWN_WORK, 1);
        owner.loop().workInParallel(time);
        meter.noteWait(WorkerLoad.OWN_WORK, -1);
    }

    /// Records a request to a cache that has not filled up since a restart.
    public void noteColdLookup(boolean isMiss, double usualMisses) {
        meter.noteColdLookup(isMiss, usualMisses);
    }

    /// Runs code in which a worker waits for something, and records that if the entity has workers.
    public static <T, E extends Exception> T waitFor(
            NodeEntity owner, String what, Calls<T, E> wait) throws E {
        var meter = NodeEntity.hostOf(owner).meter();
        if (meter == null) {
            return wait.call();
        }
        meter.noteWait(what, 1);
        try {
            return wait.call();
        } finally {
            meter.noteWait(what, -1);
        }
    }

    /// Ends the entity once this many probes in a row have found no worker in time, as Kubernetes
    /// does.
    public void probeLiveness(Duration period, Duration timeout, int failures) {
        probe(period, timeout, failures, 0);
    }

    private void probe(Duration period, Duration timeout, int limit, int failures) {
        var loop = owner.loop();
        loop.schedule(
                failures == 0
                        ? period
                        : Collections.max(List.of(Duration.ZERO, period.minus(timeout))),
                () ->
                        loop.run(
                                "liveness probe",
                                () -> {
                                    boolean isAlive = acquire(Optional.of(timeout));
                                    if (isAlive) {
                                        release();
                                    } else if (failures + 1 == limit) {
                                        owner.log(
                                                "restarted after %s failed liveness probes"
                                                        .formatted(limit),
                                                true);
                                        meter.noteKill(limit, timeout);
                                        owner.exit();
                                    }
                                    probe(period, timeout, limit, isAlive ? 0 : failures + 1);
                                }));
    }
}

package io.faultline.model.cluster;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.observation.RequestObserved.ShedCause;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/// The simulated request pool of one shard: a fixed number of workers and a FIFO queue of waiting
/// operations. It applies the queue limit and load shedding that [Workers] configures.
final class ShardWorkerPool {

    private final Workers settings;
    private final Node host;
    private final Queue<Job> waiting = new ArrayDeque<>();
    private int busy;

    /// A client operation.
    ///
    /// @param nanos its service time
    /// @param deadline when its client times out
    /// @param done must post exactly one event, which runs on completion
    record Job(long arrived, long nanos, long deadline, int priority, Runnable done) {}

    ShardWorkerPool(Workers settings, Node host) {
        this.settings = settings;
        this.host = host;
    }

    /// Returns why an operation arriving now would be shed; empty if it would be admitted.
    Optional<ShedCause> refusal() {
        if (busy < settings.count()) {
            return Optional.empty();
        }
        if (settings.queue().filter(most -> waiting.size() >= most).isPresent()) {
            return Optional.of(ShedCause.QUEUE_FULL);
        }
        return settings.shedAfter()
                .filter(_ -> !waiting.isEmpty())
                .filter(most -> Kronos.currentTime() - waiting.element().arrived() > most.toNanos())
                .map(_ -> ShedCause.OVERLOAD);
    }

    /// Starts or enqueues an admitted operation.
    void take(Job job) {
        if (busy < settings.count()) {
            begin(job);
        } else {
            waiting.add(job);
        }
    }

    private void begin(Job job) {
        busy++;
        host.work(job.nanos(), job.priority(), job.done());
    }

    /// Frees a worker, which starts the oldest waiting operation.
    ///
    /// @return the number of expired operations that were dropped first
    int next() {
        busy--;
        int dropped = 0;
        while (busy < settings.count() && !waiting.isEmpty()) {
            var job = waiting.remove();
            if (settings.dropExpired() && job.deadline() <= Kronos.currentTime()) {
                dropped++;
            } else {
                begin(job);
            }
        }
        return dropped;
    }

    /// Drops all running and waiting operations.
    void forget() {
        waiting.clear();
        busy = 0;
    }
}

package io.faultline.model.entity;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/// Lets a limited number of an entity's handlers work in parallel, while the others wait in order.
/// This type is not part of the supported API.
public final class WorkerPool {
    private final Incarnation owner;
    private final Deque<Signal> waiting = new ArrayDeque<>();
    private int idle;

    /// A call to the next tier.
    public interface Call<E extends Exception> {
        void run() throws E;
    }

    public WorkerPool(NodeEntity owner, int workers) {
        this.owner = NodeEntity.incarnationOf(owner);
        idle = workers;
    }

    /// Whether a handler would get a worker at once, or fewer than this many others wait for one.
    public boolean hasRoom(int queueLimit) {
        return idle > 0 || waiting.size() < queueLimit;
    }

    /// Waits for a worker, which the handler holds until it calls [#release].
    public void acquire() {
        if (idle == 0) {
            var turn = new Signal(owner);
            waiting.add(turn);
            turn.await();
            return;
        }
        idle--;
        if (idle == 0) {
            owner.loop().beginBusyPeriod();
        }
    }

    public void release() {
        if (!waiting.isEmpty()) {
            waiting.remove().raise();
            return;
        }
        if (idle == 0) {
            owner.loop().endBusyPeriod();
        }
        idle++;
    }

    /// Works for a time, which `slow-node` stretches, while the entity handles other events.
    public void work(Duration time) {
        owner.loop().workInParallel(time);
    }
}

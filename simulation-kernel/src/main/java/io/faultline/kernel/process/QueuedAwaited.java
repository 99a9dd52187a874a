package io.faultline.kernel.process;

import io.faultline.kernel.Suspension;

import java.util.function.Predicate;

/// The base class for an [Awaited] alternative that waits in the queue ([Line]) of a
/// synchronisation primitive, such as a store, signal or task. Enters the queue when a composite
/// wait begins, and withdraws when it ends.
///
/// @param <W> the type of the item that a waiter brings to the queue or receives there
/// @param <T> the type of the result
abstract non-sealed class QueuedAwaited<W, T> extends Awaited<T> {

    private final Line<W> line;
    private final String what;
    private Waiter<W> waiter;

    /// @param what a human-readable description of the wait
    QueuedAwaited(Line<W> line, String what) {
        this.line = line;
        this.what = what;
    }

    /// The item that the waiter brings to the queue; null if it receives one.
    W item() {
        return null;
    }

    /// A filter for the items of a store; null accepts any.
    Predicate<? super W> wanted() {
        return null;
    }

    /// Converts the item of a served waiter to the result.
    abstract T value(W item);

    @Override
    void join(Suspension turn, WaitCountdown gathering) {
        if (waiter != null) {
            throw new IllegalStateException(
                    this + " is already being awaited; create a new one for each wait");
        }
        waiter = line.enter(what, item(), 0, turn, gathering);
        waiter.wanted = wanted();
    }

    @Override
    void leave() {
        if (waiter == null) {
            return;
        }
        var left = waiter;
        waiter = null;
        line.withdraw(left);
        if (left.hasCome) {
            come(value(left.item));
        }
    }

    @Override
    public String toString() {
        return what;
    }
}

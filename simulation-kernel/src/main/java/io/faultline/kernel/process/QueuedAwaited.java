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
    private final String description;
    private Waiter<W> waiter;

    /// @param description a human-readable description of the wait
    QueuedAwaited(Line<W> line, String description) {
        this.line = line;
        this.description = description;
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
    void registerWait(Suspension turn, WaitCountdown gathering) {
        if (waiter != null) {
            throw new IllegalStateException(
                    this + " is already being awaited; create a new one for each wait");
        }
        waiter = line.enter(description, item(), 0, turn, gathering);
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
            complete(value(left.item));
        }
    }

    @Override
    public String toString() {
        return description;
    }
}

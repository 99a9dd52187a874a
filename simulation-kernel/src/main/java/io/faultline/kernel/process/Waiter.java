package io.faultline.kernel.process;

import io.faultline.kernel.Suspension;

import java.util.concurrent.CancellationException;
import java.util.function.Predicate;

/// An event in a [Line].
///
/// @param <T> what it brings, or is to be given
final class Waiter<T> {

    final Line<T> line;
    final String what;
    final long since;

    /// Lower goes first.
    final int priority;

    /// What it brings; or what it was given when it was let go.
    T item;

    /// What else the event waits for; null for nothing.
    private final WaitCountdown gathering;

    private Suspension turn;

    Waiter<T> before;
    Waiter<T> after;
    boolean inLine = true;

    /// Whether it has been let go.
    boolean hasCome;

    /// Which elements of a store it takes; null for any.
    Predicate<? super T> wanted;

    Waiter(
            Line<T> line,
            String what,
            long since,
            Suspension turn,
            T item,
            int priority,
            WaitCountdown gathering) {
        this.line = line;
        this.what = what;
        this.since = since;
        this.turn = turn;
        this.item = item;
        this.priority = priority;
        this.gathering = gathering;
    }

    /// Suspends the running event until it is let go, but not for longer than `nanos`.
    ///
    /// @return false if the time was over first
    boolean await(long nanos) {
        if (nanos == Place.FOREVER) {
            turn.await();
        } else {
            turn.await(nanos);
        }
        return !turn.hasTimedOut();
    }

    /// Gets ready to wait once more, at the same place in the line.
    void again(Suspension turn) {
        this.turn = turn;
    }

    boolean isWaiting() {
        return turn.isWaiting();
    }

    /// Has it go on, at the present instant, unless it still waits for something else.
    void wake() {
        hasCome = true;
        if (gathering == null || gathering.countDown()) {
            turn.resume(null);
        }
    }

    void fail(Throwable thrown) {
        turn.fail(thrown);
    }

    CancellationException cancellation() {
        return new CancellationException("the wait for " + what + " was cancelled");
    }

    boolean belongsTo(Object entity) {
        return turn.entity() == entity;
    }
}

package io.faultline.kernel.process;

import io.faultline.kernel.Suspension;

import java.util.function.Predicate;

/// Something that is waited for in a [Line], as one of several.
///
/// @param <W> what a waiter brings to the line, or is given there
/// @param <T> what comes
abstract non-sealed class AwaitedInLine<W, T> extends Awaited<T> {

    private final Line<W> line;
    private final String what;
    private Waiter<W> waiter;

    /// @param what for people
    AwaitedInLine(Line<W> line, String what) {
        this.line = line;
        this.what = what;
    }

    /// What it brings to the line; null if it is given something there.
    W item() {
        return null;
    }

    /// Which elements of a store it wants; null for any.
    Predicate<? super W> wanted() {
        return null;
    }

    /// What is made of the item of a waiter that was let go.
    abstract T value(W item);

    @Override
    void join(Suspension turn, Gathering gathering) {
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

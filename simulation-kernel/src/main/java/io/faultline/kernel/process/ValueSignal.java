package io.faultline.kernel.process;

import java.util.Objects;
import java.util.Optional;

/// A [Signal] that carries a value: simulation events block on it until another event sends a value
/// to one or all of them.
///
/// ```java
/// var prices = new ValueSignal<Integer>("prices");
/// int price = prices.await();       // in some events
/// prices.signalAll(17);             // in another
/// ```
///
/// If no event is waiting, [#signal] stores its value for the next waiter, replacing any stored
/// value. [#signalAll] never stores a value.
///
/// @param <T> the type of the value; never null
public final class ValueSignal<T> {

    private final Place place;
    private final Line<T> line;
    private final String description;
    private T rememberedValue;

    /// @param name appears in messages, as in `waits for signal prices`
    /// @throws IllegalStateException outside a run
    public ValueSignal(String name) {
        place = new Place("ValueSignal", name);
        line = new Line<>(place);
        description = "signal " + name;
    }

    /// Waits for a signal, unless a value is stored.
    ///
    /// @return the signal's value
    public T await() {
        return await(Place.FOREVER).orElseThrow();
    }

    /// Waits for a signal or a timeout, unless a value is stored.
    ///
    /// @param nanos the timeout; zero or more
    /// @return the signal's value; empty after a timeout
    public Optional<T> await(long nanos) {
        place.arrive("ValueSignal.await", nanos);
        var value = takeRememberedValue();
        if (value != null || nanos == 0) {
            return Optional.ofNullable(value);
        }
        return Optional.ofNullable(line.await(description, null, nanos)).map(waiter -> waiter.item);
    }

    /// The next signal as one alternative of a composite wait.
    public Awaited<T> awaiting() {
        return new QueuedAwaited<>(line, description) {
            @Override
            boolean comesAtOnce() {
                place.arrive("ValueSignal.awaiting");
                var value = takeRememberedValue();
                if (value != null) {
                    complete(value);
                }
                return isHere();
            }

            @Override
            T value(T item) {
                return item;
            }
        };
    }

    /// Resumes the first waiter with a value, or stores the value if there is no waiter.
    public void signal(T value) {
        checkNotNull(value);
        place.act("ValueSignal.signal", () -> signalNow(value));
    }

    /// Resumes all current waiters with a value, in FIFO order.
    public void signalAll(T value) {
        checkNotNull(value);
        place.act(
                "ValueSignal.signalAll",
                () -> {
                    while (line.first() != null) {
                        signalNow(value);
                    }
                });
    }

    /// Cancels all waits of an entity's events on this signal with a
    /// [java.util.concurrent.CancellationException].
    ///
    /// @return the number of cancelled waits
    public int cancel(Object entity) {
        place.arrive("ValueSignal.cancel");
        return line.cancel(entity);
    }

    private void signalNow(T value) {
        var next = line.first();
        if (next == null) {
            rememberedValue = value;
        } else {
            next.item = value;
            line.go(next);
        }
    }

    private T takeRememberedValue() {
        var was = rememberedValue;
        rememberedValue = null;
        return was;
    }

    private void checkNotNull(T value) {
        Objects.requireNonNull(
                value,
                () ->
                        "the value of "
                                + description
                                + " must not be null; use Signal if there is no value");
    }

    @Override
    public String toString() {
        return description;
    }
}

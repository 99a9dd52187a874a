package io.faultline.kernel.process;

import java.util.Objects;
import java.util.Optional;

/// A [Signal] that carries a value to those who wait for it.
///
/// ```java
/// var prices = new ValueSignal<Integer>("prices");
/// int price = prices.await();       // in some events
/// prices.signalAll(17);             // in another
/// ```
///
/// A signal that no event waits for is remembered with its value for the next to wait; of several
/// the last. A signal to all never is.
///
/// @param <T> what is told; never null
public final class ValueSignal<T> {

    private final Place place;
    private final Line<T> line;
    private final String what;
    private T remembered;

    /// @param name for people, who read `waits for signal prices`
    /// @throws IllegalStateException outside a run
    public ValueSignal(String name) {
        place = new Place("ValueSignal", name);
        line = new Line<>(place);
        what = "signal " + name;
    }

    /// Waits for a signal, unless one is remembered.
    ///
    /// @return what it says
    public T await() {
        return await(Place.FOREVER).orElseThrow();
    }

    /// Waits for a signal, unless one is remembered, but not for longer than a time.
    ///
    /// @param nanos how long at most; zero or more
    /// @return what it says; empty if none came
    public Optional<T> await(long nanos) {
        place.arrive("ValueSignal.await", nanos);
        var value = useRemembered();
        if (value != null || nanos == 0) {
            return Optional.ofNullable(value);
        }
        return Optional.ofNullable(line.await(what, null, nanos)).map(waiter -> waiter.item);
    }

    /// The next signal, to wait for together with other things.
    public Awaited<T> awaiting() {
        return new AwaitedInLine<>(line, what) {
            @Override
            boolean comesAtOnce() {
                place.arrive("ValueSignal.awaiting");
                var value = useRemembered();
                if (value != null) {
                    come(value);
                }
                return isHere();
            }

            @Override
            T value(T item) {
                return item;
            }
        };
    }

    /// Has the first that waits go on; if there is none, the next.
    public void signal(T value) {
        checkNotNull(value);
        place.act("ValueSignal.signal", () -> signalNow(value));
    }

    /// Has all go on that wait now, in the order in which they came.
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

    /// Ends every wait of an entity's events here with a
    /// [java.util.concurrent.CancellationException].
    ///
    /// @return how many there were
    public int cancel(Object entity) {
        place.arrive("ValueSignal.cancel");
        return line.cancel(entity);
    }

    private void signalNow(T value) {
        var next = line.first();
        if (next == null) {
            remembered = value;
        } else {
            next.item = value;
            line.go(next);
        }
    }

    private T useRemembered() {
        var was = remembered;
        remembered = null;
        return was;
    }

    private void checkNotNull(T value) {
        Objects.requireNonNull(
                value,
                () ->
                        "the value of "
                                + what
                                + " must not be null; use Signal if there is no value");
    }

    @Override
    public String toString() {
        return what;
    }
}

package io.faultline.kernel.process;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Suspension;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.Collectors;

/// One alternative in a composite wait, like a case of Go's `select`: a simulation event can block
/// until any or all of several conditions occur, such as a store item, a signal or a timeout.
///
/// ```java
/// var order = orders.taking();
/// var closing = bell.awaiting();
/// if (Awaited.any(order, closing, Awaited.delay(HOUR)) == order) {
///     serve(order.get());
/// }
/// ```
///
/// An alternative that does not complete has no effect: no item is taken from a store, no resource
/// is acquired, and no signal is consumed. An instance can be reused, but by only one event at a
/// time.
///
/// @param <T> the type of the result
public abstract sealed class Awaited<T> permits QueuedAwaited, Delay {

    private boolean isComplete;
    private T value;

    /// Waits until one alternative completes, and takes only that one. If several are ready at the
    /// call, the first in the list wins.
    ///
    /// @return the alternative that completed
    public static Awaited<?> any(Awaited<?>... some) {
        awaitAtLeast(some, 1, Place.FOREVER, " or ");
        return Arrays.stream(some).filter(Awaited::isHere).findFirst().orElseThrow();
    }

    /// Waits until all alternatives have completed. Each is taken as soon as it is ready, and held
    /// while the others are pending.
    public static void all(Awaited<?>... some) {
        all(Place.FOREVER, some);
    }

    /// Waits until all alternatives have completed, or a timeout elapses. Completed alternatives
    /// stay taken after a timeout or an interruption; [#isHere] shows which ones to give back.
    ///
    /// @param nanos the timeout; zero or more
    /// @return whether all have completed
    public static boolean all(long nanos, Awaited<?>... some) {
        if (nanos < 0) {
            throw new IllegalArgumentException(
                    "Awaited.all: the timeout must not be negative; got " + SimTime.format(nanos));
        }
        return awaitAtLeast(some, some.length, nanos, " and ");
    }

    /// An alternative that completes after a delay, for use as a timeout.
    ///
    /// @param nanos the delay from the start of the wait; zero or more
    public static Awaited<Void> delay(long nanos) {
        return new Delay(nanos);
    }

    private static boolean awaitAtLeast(Awaited<?>[] some, int needed, long nanos, String word) {
        if (some.length == 0) {
            throw new IllegalArgumentException("the list of things to wait for must not be empty");
        }
        var simulation = Simulation.current("Awaited");
        simulation.arrive();
        for (var one : some) {
            one.isComplete = false;
            one.value = null;
        }
        int left = needed;
        var missing = new ArrayList<Awaited<?>>();
        for (var one : some) {
            if (!one.comesAtOnce()) {
                missing.add(one);
            } else if (--left == 0) {
                return true;
            }
        }
        if (nanos == 0) {
            return false;
        }
        var names = missing.stream().map(Awaited::toString).collect(Collectors.joining(word));
        var turn = simulation.suspension(names);
        var gathering = new WaitCountdown(left);
        try {
            missing.forEach(one -> one.registerWait(turn, gathering));
            if (nanos == Place.FOREVER) {
                turn.await();
            } else {
                turn.await(nanos);
            }
            return !turn.hasTimedOut();
        } finally {
            missing.forEach(Awaited::leave);
        }
    }

    /// Whether this alternative completed in the latest wait.
    public final boolean isHere() {
        return isComplete;
    }

    /// The result: the store item, the signal's value, or the task's result.
    ///
    /// @throws IllegalStateException if this alternative did not complete
    public final T get() {
        if (!isComplete) {
            throw new IllegalStateException(this + " has not arrived: check isHere first");
        }
        return value;
    }

    /// Marks this alternative as completed.
    final void complete(T value) {
        this.isComplete = true;
        this.value = value;
    }

    /// Completes this alternative with [#complete] if that is possible without blocking.
    abstract boolean comesAtOnce();

    /// Registers the wait.
    abstract void registerWait(Suspension turn, WaitCountdown gathering);

    /// Deregisters the wait, and calls [#complete] if it was satisfied.
    abstract void leave();
}

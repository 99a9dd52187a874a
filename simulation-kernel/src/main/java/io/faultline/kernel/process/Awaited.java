package io.faultline.kernel.process;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Suspension;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.stream.Collectors;

/// Something that an event waits for together with others, until any or all of them are there.
///
/// ```java
/// var order = orders.taking();
/// var closing = bell.awaiting();
/// if (Awaited.any(order, closing, Awaited.delay(HOUR)) == order) {
///     serve(order.get());
/// }
/// ```
///
/// What is waited for in vain is left where it is: nothing is taken out of a store, no place of a
/// resource is occupied, no signal is used up. One of these can be waited for again and again, but
/// only by one event at a time.
///
/// @param <T> what comes
public abstract sealed class Awaited<T> permits AwaitedInLine, Delay {

    private boolean here;
    private T value;

    /// Waits until the first of several is there, and takes that one only. If more than one is
    /// there already, the first in the list counts.
    ///
    /// @return the one that came
    public static Awaited<?> any(Awaited<?>... some) {
        await(some, 1, Place.FOREVER, " or ");
        return Arrays.stream(some).filter(Awaited::isHere).findFirst().orElseThrow();
    }

    /// Waits until all are there. Each is taken as it comes, and kept while the others are missing.
    public static void all(Awaited<?>... some) {
        all(Place.FOREVER, some);
    }

    /// Waits until all are there, but not for longer than a time. What has come by then stays
    /// taken, as it does when the wait is interrupted: [#isHere] tells what to give back.
    ///
    /// @param nanos how long at most; zero or more
    /// @return whether all are there
    public static boolean all(long nanos, Awaited<?>... some) {
        if (nanos < 0) {
            throw new IllegalArgumentException(
                    "Awaited.all: the timeout must not be negative; got " + SimTime.format(nanos));
        }
        return await(some, some.length, nanos, " and ");
    }

    /// The end of a time from now on, for the others to come within.
    ///
    /// @param nanos how long; zero or more
    public static Awaited<Void> delay(long nanos) {
        return new Delay(nanos);
    }

    private static boolean await(Awaited<?>[] some, int needed, long nanos, String word) {
        if (some.length == 0) {
            throw new IllegalArgumentException("the list of things to wait for must not be empty");
        }
        var simulation = Simulation.current("Awaited");
        simulation.arrive();
        for (var one : some) {
            one.here = false;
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
        var gathering = new Gathering(left);
        try {
            missing.forEach(one -> one.join(turn, gathering));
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

    /// Whether it came when it was last waited for.
    public final boolean isHere() {
        return here;
    }

    /// What came: the element, the value of the signal, the result.
    ///
    /// @throws IllegalStateException if it did not
    public final T get() {
        if (!here) {
            throw new IllegalStateException(this + " has not arrived: check isHere first");
        }
        return value;
    }

    /// Says that it is there.
    final void come(T value) {
        this.here = true;
        this.value = value;
    }

    /// Takes it if that is possible without waiting, and says so by [#come].
    abstract boolean comesAtOnce();

    /// Begins to wait for it.
    abstract void join(Suspension turn, Gathering gathering);

    /// Ends the wait, and says by [#come] if it has come.
    abstract void leave();
}

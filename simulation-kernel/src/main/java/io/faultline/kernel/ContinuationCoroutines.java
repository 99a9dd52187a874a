package io.faultline.kernel;

import java.util.function.Supplier;
import java.util.stream.Stream;

/// Runs a simulation's coroutines as JDK continuations, directly on the thread that runs the event
/// loop, so that suspending and resuming an event needs no thread switch.
final class ContinuationCoroutines implements Coroutines {

    /// The capacity of a thread's lock stack in HotSpot.
    private static final int LOCK_STACK_CAPACITY = 8;

    private final Object[] fillers =
            Stream.generate(Object::new).limit(LOCK_STACK_CAPACITY).toArray();

    @Override
    public Coroutine create(Runnable code) {
        return new ContinuationCoroutine(code);
    }

    @Override
    public <T> T runEventLoop(Supplier<T> driver, Runnable whenSlow) {
        inflateCallersMonitors(0);
        return driver.get();
    }

    /// A continuation that yields takes the thread's whole lock stack with it, so the caller would
    /// lose the monitors that it holds, and the next thread to enter one would hang. An inflated
    /// monitor is not on that stack, and HotSpot inflates the oldest one when the stack is full.
    private void inflateCallersMonitors(int depth) {
        if (depth < fillers.length) {
            synchronized (fillers[depth]) {
                inflateCallersMonitors(depth + 1);
            }
        }
    }
}

package io.faultline.kernel;

import java.util.function.Supplier;

/// Runs a simulation's coroutines as JDK continuations, directly on the thread that runs the event
/// loop, so that suspending and resuming an event needs no thread switch.
final class ContinuationCoroutines implements Coroutines {

    @Override
    public Coroutine create(Runnable code) {
        return new ContinuationCoroutine(code);
    }

    @Override
    public <T> T runEventLoop(Supplier<T> driver, Runnable whenSlow) {
        return driver.get();
    }
}

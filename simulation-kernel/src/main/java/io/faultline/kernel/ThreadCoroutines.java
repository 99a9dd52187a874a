package io.faultline.kernel;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// Runs each of a simulation's coroutines on its own virtual thread.
///
/// The event loop also runs on a virtual thread, because a handoff between two virtual threads is
/// many times faster than one between a virtual thread and a platform thread.
final class ThreadCoroutines implements Coroutines {

    /// The JVM retains directly started virtual threads until they end, but an executor's threads
    /// only as long as the executor. So the blocked threads of a discarded run are garbage
    /// collected.
    private final Executor virtualThreadExecutor =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().factory());

    private final Duration watchdogInterval;

    /// @param watchdogInterval the real time after which a run is reported as slow
    ThreadCoroutines(Duration watchdogInterval) {
        this.watchdogInterval = watchdogInterval;
    }

    @Override
    public Coroutine create(Runnable code) {
        return new ThreadCoroutine(code, virtualThreadExecutor);
    }

    @Override
    public <T> T runEventLoop(Supplier<T> driver, Runnable whenSlow) {
        var result = CompletableFuture.supplyAsync(driver, virtualThreadExecutor);
        return WatchdogWait.await(result, watchdogInterval, whenSlow);
    }
}

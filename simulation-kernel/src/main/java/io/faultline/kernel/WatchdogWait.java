package io.faultline.kernel;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Blocks the calling thread until a simulation that runs on another thread has finished, and calls
/// a watchdog callback at fixed intervals of real time. Thread interrupts are deferred until the
/// wait ends.
final class WatchdogWait {

    private WatchdogWait() {}

    /// Waits for a result, and returns it or rethrows its exception.
    ///
    /// @param patience the real time between calls of `whenSlow`
    /// @param whenSlow called each time that interval elapses; may throw, which ends the wait
    static <T> T await(Future<T> result, Duration patience, Runnable whenSlow) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result.get(patience.toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    whenSlow.run();
                } catch (InterruptedException e) {
                    interrupted = true; // Restored when the wait ends.
                }
            }
        } catch (ExecutionException e) {
            throw toUnchecked(e.getCause());
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static RuntimeException toUnchecked(Throwable thrown) {
        return switch (thrown) {
            case RuntimeException e -> e;
            case Error e -> throw e;
            default -> new CompletionException(thrown);
        };
    }
}

package io.faultline.scenario.store;

import io.faultline.report.Unchecked;
import io.faultline.scenario.execution.Uninterruptibly;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Rewrites a file of a running campaign again and again, on a background thread. The interval
/// adapts so that writing uses at most 1% of one core.
public final class PeriodicWriter implements AutoCloseable {

    private static final int PAUSE_TO_WRITE_RATIO = 100;

    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private final Thread writerThread;

    /// @param delay the time until the first write
    /// @param minInterval the least time between writes
    public PeriodicWriter(Duration delay, Duration minInterval, Unchecked.Action writing) {
        writerThread =
                Thread.ofPlatform()
                        .daemon()
                        .name("periodic-writer")
                        .start(() -> rewriteUntilStopped(delay, minInterval, writing));
    }

    private void rewriteUntilStopped(
            Duration delay, Duration minInterval, Unchecked.Action writing) {
        long pause = delay.toNanos();
        boolean isFirst = true;
        try {
            while (!stopSignal.await(pause, TimeUnit.NANOSECONDS)) {
                long start = System.nanoTime();
                writing.run();
                // The first write is slow because its code is cold, so it sets no interval.
                long cost = isFirst ? 0 : System.nanoTime() - start;
                pause = Math.max(minInterval.toNanos(), PAUSE_TO_WRITE_RATIO * cost);
                isFirst = false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException _) {
            // The campaign continues. If the directory is unwritable, saving the results fails.
        }
    }

    @Override
    public void close() {
        stop();
    }

    /// Stops the writer thread and waits for it to end.
    public void stop() {
        stopSignal.countDown();
        Uninterruptibly.join(writerThread);
    }
}

package io.faultline.scenario.store;

import io.faultline.report.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Periodically rewrites the HTML report of a search or sweep that is still running, on a
/// background thread. The interval adapts so that writing uses at most 1% of one core. A campaign
/// that ends within the first interval gets no interim report.
public final class InterimReportWriter implements AutoCloseable {

    /// The minimum interval between writes.
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private static final int PAUSE_TO_WRITE_RATIO = 100;

    private final Path file;
    private final Supplier<String> htmlSupplier;
    private final Runnable afterFirstWrite;
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private final Thread writerThread;

    /// @param file the report, which is replaced atomically
    /// @param htmlSupplier renders the current report
    /// @param afterFirstWrite runs after the first write
    public InterimReportWriter(Path file, Supplier<String> htmlSupplier, Runnable afterFirstWrite) {
        this(file, htmlSupplier, afterFirstWrite, MIN_INTERVAL);
    }

    InterimReportWriter(
            Path file, Supplier<String> htmlSupplier, Runnable afterFirstWrite, Duration pause) {
        this.file = file;
        this.htmlSupplier = htmlSupplier;
        this.afterFirstWrite = afterFirstWrite;
        this.writerThread =
                Thread.ofPlatform().daemon().name("draft").start(() -> rewriteUntilStopped(pause));
    }

    private void rewriteUntilStopped(Duration least) {
        long pause = least.toNanos();
        boolean isFirst = true;
        try {
            while (!stopSignal.await(pause, TimeUnit.NANOSECONDS)) {
                long start = System.nanoTime();
                WholeFile.write(file, htmlSupplier.get());
                if (isFirst) {
                    // The first write is slow because its code is cold, so it sets no interval.
                    afterFirstWrite.run();
                    isFirst = false;
                } else {
                    pause =
                            Math.max(
                                    least.toNanos(),
                                    PAUSE_TO_WRITE_RATIO * (System.nanoTime() - start));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException _) {
            // The campaign continues. If the directory is unwritable, saving the results fails.
        }
    }

    /// Stops the writer thread and waits for it to end.
    @Override
    public void close() {
        stopSignal.countDown();
        boolean called = false;
        while (writerThread.isAlive()) {
            try {
                writerThread.join();
            } catch (InterruptedException _) {
                called = true;
            }
        }
        if (called) {
            Thread.currentThread().interrupt();
        }
    }
}

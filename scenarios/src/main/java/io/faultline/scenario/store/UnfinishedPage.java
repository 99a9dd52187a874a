package io.faultline.scenario.store;

import io.faultline.report.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Writes a page about work again and again while the work goes on. It takes at most a hundredth of
/// the time of one core for that, and work that is soon over has no such page.
public final class UnfinishedPage implements AutoCloseable {

    /// How long it is from one to the next, at least.
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final int SHARE = 100;

    private final Path file;
    private final Supplier<String> page;
    private final Runnable first;
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread writer;

    /// @param file the page, which is whole at any moment
    /// @param page makes it as it is now
    /// @param first is run when it was written for the first time
    public UnfinishedPage(Path file, Supplier<String> page, Runnable first) {
        this(file, page, first, PAUSE);
    }

    UnfinishedPage(Path file, Supplier<String> page, Runnable first, Duration pause) {
        this.file = file;
        this.page = page;
        this.first = first;
        this.writer = Thread.ofPlatform().daemon().name("draft").start(() -> write(pause));
    }

    private void write(Duration least) {
        long pause = least.toNanos();
        boolean isFirst = true;
        try {
            while (!over.await(pause, TimeUnit.NANOSECONDS)) {
                long start = System.nanoTime();
                WholeFile.write(file, page.get());
                if (isFirst) {
                    // That took longer, since its code ran for the first time.
                    first.run();
                    isFirst = false;
                } else {
                    pause = Math.max(least.toNanos(), SHARE * (System.nanoTime() - start));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (IOException _) {
            // Work goes on without it. If nothing can be written there, its results say so.
        }
    }

    /// The work is over, and the page is not written any more.
    @Override
    public void close() {
        over.countDown();
        boolean called = false;
        while (writer.isAlive()) {
            try {
                writer.join();
            } catch (InterruptedException _) {
                called = true;
            }
        }
        if (called) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.faultline.scenario.store;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Pages about work that goes on.
class InterimReportWriterTest {

    private static final Duration SHORTEST_INTERVAL = Duration.ofNanos(1);

    @TempDir private Path folder;

    @Test
    void theReportIsRewrittenPeriodicallyUntilTheWriterIsClosed() throws Exception {
        var page = folder.resolve("summary.html");
        var written = new Semaphore(0);
        var first = new CountDownLatch(1);
        var made = new AtomicInteger();
        try (var _ =
                new InterimReportWriter(
                        page,
                        () -> {
                            written.release();
                            return "page " + made.incrementAndGet();
                        },
                        first::countDown,
                        SHORTEST_INTERVAL,
                        SHORTEST_INTERVAL)) {
            first.await();
            assertThat(page).content().startsWith("page ");
            written.acquire(3);
        }
        assertThat(page).hasContent("page " + made);
        try (var files = Files.list(folder)) {
            assertThat(files).containsExactly(page);
        }
    }

    @Test
    void aWriterThatIsClosedImmediatelyWritesNoReport() throws IOException {
        new InterimReportWriter(folder.resolve("summary.html"), () -> "page", () -> {}).close();
        assertThat(folder).isEmptyDirectory();
    }
}

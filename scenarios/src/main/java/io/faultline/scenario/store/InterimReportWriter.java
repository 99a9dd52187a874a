package io.faultline.scenario.store;

import io.faultline.report.WholeFile;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// [Periodically][PeriodicWriter] rewrites the HTML report of a search or sweep that is still
/// running. A short campaign gets no interim report.
public final class InterimReportWriter implements AutoCloseable {

    /// The first write loads the code of the report, which a short search would notice.
    private static final Duration DELAY = Duration.ofSeconds(10);

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);

    private final PeriodicWriter writer;

    /// @param file the report, which is replaced atomically
    /// @param htmlSupplier renders the current report
    /// @param afterFirstWrite runs after the first write
    public InterimReportWriter(Path file, Supplier<String> htmlSupplier, Runnable afterFirstWrite) {
        this(file, htmlSupplier, afterFirstWrite, DELAY, MIN_INTERVAL);
    }

    InterimReportWriter(
            Path file,
            Supplier<String> htmlSupplier,
            Runnable afterFirstWrite,
            Duration delay,
            Duration minInterval) {
        var isFirst = new AtomicBoolean(true);
        writer =
                new PeriodicWriter(
                        delay,
                        minInterval,
                        () -> {
                            WholeFile.write(file, htmlSupplier.get());
                            if (isFirst.getAndSet(false)) {
                                afterFirstWrite.run();
                            }
                        });
    }

    @Override
    public void close() {
        writer.close();
    }
}

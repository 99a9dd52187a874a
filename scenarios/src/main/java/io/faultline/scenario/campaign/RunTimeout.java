package io.faultline.scenario.campaign;

import io.faultline.scenario.Run;
import io.faultline.scenario.worker.Running;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Interrupts a run that takes too much real time.
final class RunTimeout implements Run.Watcher, AutoCloseable {

    private final Duration limit;
    private CompletableFuture<Boolean> expired = new CompletableFuture<>();

    RunTimeout(Duration limit) {
        this.limit = limit;
    }

    /// A run that is repeated in another JVM has the whole time again.
    @Override
    public void runs(Running simulation) {
        close();
        expired = new CompletableFuture<>();
        expired.completeOnTimeout(true, limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(isLate -> {
                    if (isLate) {
                        simulation.interrupt();
                    }
                });
    }

    @Override
    public void judges() {
        close();
    }

    boolean hasExpired() {
        return expired.getNow(false);
    }

    @Override
    public void close() {
        expired.complete(false);
    }
}

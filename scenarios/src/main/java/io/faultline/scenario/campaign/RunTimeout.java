package io.faultline.scenario.campaign;

import io.faultline.scenario.Run;
import io.faultline.scenario.worker.SimulationHandle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A watchdog that interrupts a simulation run once it exceeds a wall-clock time limit. The timer
/// stops when the simulation ends, so checking the results does not count.
final class RunTimeout implements Run.Watcher, AutoCloseable {

    private final Duration limit;
    private CompletableFuture<Boolean> expired = new CompletableFuture<>();

    RunTimeout(Duration limit) {
        this.limit = limit;
    }

    /// Restarts the timer, so a run that is retried in another JVM gets the full limit again.
    @Override
    public void runs(SimulationHandle simulation) {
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

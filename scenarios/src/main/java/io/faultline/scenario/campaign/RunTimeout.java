package io.faultline.scenario.campaign;

import io.faultline.scenario.Run;
import io.faultline.scenario.worker.SimulationHandle;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A watchdog that interrupts a simulation run once it exceeds a time limit. The timer stops when
/// the simulation ends, so checking the results does not count.
///
/// For a run in a worker JVM, the time spent waiting for a processor does not count either, so the
/// load on the machine makes no difference.
final class RunTimeout implements Run.Watcher, AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /// The most processor time that a blocked worker uses in a period, for its progress reports.
    private static final Duration MAX_BLOCKED_CPU_TIME = Duration.ofMillis(20);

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
        scheduleCheck(simulation, expired, limit, simulation.processorTime());
    }

    /// @param before the processor time at the beginning of the next period
    private static void scheduleCheck(
            SimulationHandle simulation,
            CompletableFuture<Boolean> expired,
            Duration left,
            Optional<Duration> before) {
        if (!left.isPositive()) {
            if (expired.complete(true)) {
                simulation.interrupt();
            }
            return;
        }
        var period = Collections.min(List.of(left, CHECK_INTERVAL));
        CompletableFuture.delayedExecutor(period.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> {
                    if (!expired.isDone()) {
                        var now = simulation.processorTime();
                        scheduleCheck(
                                simulation,
                                expired,
                                left.minus(
                                        chargedTime(
                                                period, now.flatMap(it -> before.map(it::minus)))),
                                now);
                    }
                });
    }

    /// The part of a period that counts. A run that uses almost no processor time is blocked, not
    /// slowed down, and so the whole period counts.
    static Duration chargedTime(Duration period, Optional<Duration> used) {
        return used.filter(it -> it.compareTo(MAX_BLOCKED_CPU_TIME) > 0 && it.compareTo(period) < 0)
                .orElse(period);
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

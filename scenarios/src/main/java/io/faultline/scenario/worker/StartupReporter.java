package io.faultline.scenario.worker;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Reports every ten seconds which hosts of a run are still starting.
public final class StartupReporter implements AutoCloseable {
    private static final long INTERVAL_SECONDS = 10;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private volatile Optional<SimulationHandle> watched = Optional.empty();

    public StartupReporter(Consumer<String> progress) {
        timer.scheduleWithFixedDelay(
                () ->
                        watched.map(SimulationHandle::startingHosts)
                                .filter(it -> !it.isEmpty())
                                .ifPresent(it -> progress.accept("starting " + it)),
                INTERVAL_SECONDS,
                INTERVAL_SECONDS,
                TimeUnit.SECONDS);
    }

    public void watch(SimulationHandle simulation) {
        watched = Optional.of(simulation);
    }

    @Override
    public void close() {
        timer.close();
    }
}

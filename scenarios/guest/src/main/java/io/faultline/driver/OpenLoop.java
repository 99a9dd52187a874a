package io.faultline.driver;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;

/// Begins operations at a rate that does not depend on the responses, as independent users do. The
/// load lasts until the final reads, so that it can keep an overloaded service down.
final class OpenLoop {

    /// The longest time between two looks at the phase.
    private static final long POLL_INTERVAL_NANOS = Duration.ofMillis(100).toNanos();

    private static final double NANOS_PER_SECOND = 1e9;

    private final boolean hasRegularArrivals;
    private final Optional<VariedLoad> variedLoad;

    /// The rate per second from each time on, in nanoseconds since the start of chaos.
    private final NavigableMap<Long, Double> ratesByStartNanos = new TreeMap<>();

    private OptionalLong chaosStartNanos = OptionalLong.empty();

    /// @param isRestart a restarted client cannot tell how much of its schedule has passed
    OpenLoop(DriverArguments settings, Optional<VariedLoad> variedLoad, boolean isRestart) {
        this.variedLoad = variedLoad;
        hasRegularArrivals = settings.requiredText("arrivals").equals("REGULAR");
        ratesByStartNanos.put(Long.MIN_VALUE, Double.parseDouble(settings.requiredText("rate")));
        var schedule = isRestart ? List.<String>of() : settings.spaceSeparatedValues("schedule");
        for (int i = 0; i < schedule.size(); i += 2) {
            ratesByStartNanos.put(
                    Long.parseLong(schedule.get(i)), Double.parseDouble(schedule.get(i + 1)));
        }
    }

    /// Waits for the next arrival.
    ///
    /// @return false if the final reads begin first
    boolean awaitArrival() throws InterruptedException {
        // The expected number of arrivals until the next one.
        double left = hasRegularArrivals ? 1 : ThreadLocalRandom.current().nextExponential();
        for (var phase = RunPhase.current(); phase != RunPhase.VERIFY; phase = RunPhase.current()) {
            if (left <= 0) {
                return true;
            }
            long now = nanosSinceChaosStart(phase);
            double rate = ratesByStartNanos.floorEntry(now).getValue() / NANOS_PER_SECOND;
            var change = ratesByStartNanos.higherKey(now);
            long step =
                    change == null || now < 0
                            ? POLL_INTERVAL_NANOS
                            : Math.min(POLL_INTERVAL_NANOS, change - now);
            boolean isDue = left <= rate * step;
            sleep(Duration.ofNanos(isDue ? Math.round(left / rate) : step));
            left = isDue ? 0 : left - rate * step;
        }
        return false;
    }

    /// Negative during the warm-up.
    private long nanosSinceChaosStart(RunPhase phase) {
        if (phase != RunPhase.WARMUP && chaosStartNanos.isEmpty()) {
            chaosStartNanos = OptionalLong.of(System.nanoTime());
        }
        return chaosStartNanos.isEmpty() ? -1 : System.nanoTime() - chaosStartNanos.getAsLong();
    }

    private void sleep(Duration pause) throws InterruptedException {
        if (variedLoad.isPresent()) {
            variedLoad.get().awaitUnlessQuiet(pause, pause);
        } else {
            Thread.sleep(pause);
        }
    }
}

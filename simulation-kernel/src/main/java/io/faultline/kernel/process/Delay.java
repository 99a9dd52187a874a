package io.faultline.kernel.process;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.Simulation;
import io.faultline.kernel.Suspension;
import io.faultline.kernel.Timer;

/// The timeout alternative of a composite wait: an [Awaited] that completes after a given amount of
/// virtual time.
final class Delay extends Awaited<Void> {

    private final long durationNanos;
    private Timer timer;
    private boolean hasElapsed;

    Delay(long durationNanos) {
        if (durationNanos < 0) {
            throw new IllegalArgumentException(
                    "Awaited.delay: the delay must not be negative; got "
                            + SimTime.format(durationNanos));
        }
        this.durationNanos = durationNanos;
    }

    @Override
    boolean comesAtOnce() {
        if (durationNanos == 0) {
            complete(null);
        }
        return durationNanos == 0;
    }

    @Override
    void registerWait(Suspension turn, WaitCountdown gathering) {
        hasElapsed = false;
        var simulation = Simulation.current("Awaited.delay");
        Runnable end =
                () -> {
                    hasElapsed = true;
                    if (gathering.countDown()) {
                        turn.resume(null);
                    }
                };
        timer = simulation.timer(durationNanos, simulation.priority(), () -> simulation.post(end));
    }

    @Override
    void leave() {
        if (timer != null) {
            timer.cancel();
        }
        if (hasElapsed) {
            complete(null);
        }
    }

    @Override
    public String toString() {
        return "the end of " + SimTime.format(durationNanos);
    }
}

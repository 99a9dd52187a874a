package io.faultline.model.detector;

import io.faultline.model.Definition;
import io.faultline.model.Require;
import io.faultline.model.Setting;
import io.faultline.model.Unwrapped;

import java.time.Duration;

/// The NFD-E failure detector: it suspects a shard when the next heartbeat is more than `margin`
/// later than expected. The expected time is estimated from recent arrivals, so clocks need not be
/// synchronised.
///
/// Source: NFD-E of Chen, Toueg & Aguilera, _On the quality of service of failure detectors_, IEEE
/// Transactions on Computers 51(5), 2002.
@Definition(
        "a shard is suspected when a heartbeat is `margin` later than its expected arrival, which"
                + " is estimated from the last `window` arrivals")
public record NfdE(
        @Setting(
                        value = "how much later than expected a heartbeat may arrive",
                        byDefault = "2500ms")
                Duration margin,
        @Setting(
                        value = "the number of recent heartbeats used to predict the next arrival",
                        byDefault = "1000")
                int window,
        @Unwrapped HeartbeatSettings listening)
        implements StandardHeartbeatDetector {

    public NfdE {
        Require.notNegative("margin", margin);
        Require.atLeast(1, "window", window);
    }

    @Override
    public boolean needsSequenceNumbers() {
        return true;
    }

    @Override
    public Tolerance tolerance() {
        return new Expected();
    }

    private final class Expected implements Tolerance {

        private final HeartbeatArrivals arrivals =
                new HeartbeatArrivals(heartbeat().toNanos(), window);

        @Override
        public void begin(long now) {
            arrivals.restartAt(now);
        }

        @Override
        public void heard(long now) {
            arrivals.heard(now);
        }

        @Override
        public void heard(long now, long number, long due) {
            arrivals.heard(now, number);
        }

        @Override
        public long suspicion() {
            return arrivals.nanosUntilNext() + margin.toNanos();
        }

        @Override
        public long failure() {
            return suspicion() + confirmationNanos();
        }
    }
}

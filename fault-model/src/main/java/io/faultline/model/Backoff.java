package io.faultline.model;

import java.time.Duration;

/// How long to wait after a failed attempt: `base`, then each time `factor` times as long, up to
/// `cap`.
public record Backoff(
        @Setting(value = "the delay after the first failed attempt", byDefault = "100ms")
                Duration base,
        @Setting(value = "the factor by which the delay grows after each attempt", byDefault = "2")
                double factor,
        @Setting(value = "the maximum delay", byDefault = "1h") Duration cap,
        @Setting(value = "how delays are randomised", byDefault = "none") Jitter jitter) {

    public Backoff {
        Require.notNegative("base", base);
        Require.notNegative("cap", cap);
        if (!(factor >= 1)) {
            throw new IllegalArgumentException("factor must be at least 1; got " + factor);
        }
    }

    /// Whether each wait is longer than the one before, as long as it is less than `cap`.
    public boolean grows() {
        return factor > 1 && base.isPositive();
    }

    /// The wait after a failed attempt, before chance varies it.
    ///
    /// @param attempt the attempt that failed, from 1
    public Duration after(int attempt) {
        double nanos = base.toNanos();
        for (int i = 1; grows() && i < attempt && nanos < cap.toNanos(); i++) {
            nanos *= factor;
        }
        return Duration.ofNanos(Math.min(Math.round(nanos), cap.toNanos()));
    }

    /// All waits after so many failed attempts together, before chance varies them.
    public double totalNanos(int attempts) {
        double total = 0;
        double wait = base.toNanos();
        for (int i = 0; i < attempts; i++) {
            if (!grows() || wait >= cap.toNanos()) {
                return total + (attempts - i) * Math.min(wait, cap.toNanos());
            }
            total += wait;
            wait *= factor;
        }
        return total;
    }
}

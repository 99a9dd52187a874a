package io.faultline.model.checkpoint;

import java.time.Duration;

/// Computes the optimal interval between blocking checkpoints. It balances the time spent writing
/// checkpoints against the work lost in a crash.
///
/// The formulas are those of John W. Young, "A first order approximation to the optimum checkpoint
/// interval" (1974), and of John T. Daly, "A higher order estimate of the optimum checkpoint
/// interval for restart dumps" (2006, doi:10.1016/j.futures.2004.11.016).
public final class CheckpointInterval {

    private CheckpointInterval() {}

    /// Young's first-order approximation, accurate if a checkpoint takes much less than the time
    /// between failures.
    ///
    /// @param write how long it takes to write a checkpoint
    /// @param failures the mean time between failures
    public static Duration youngInterval(Duration write, Duration failures) {
        return toDuration(Math.sqrt(2.0 * write.toNanos() * failures.toNanos()));
    }

    /// Daly's higher-order approximation.
    ///
    /// @param write how long it takes to write a checkpoint
    /// @param failures the mean time between failures
    public static Duration dalyInterval(Duration write, Duration failures) {
        double delta = write.toNanos();
        double mean = failures.toNanos();
        if (delta >= 2 * mean) {
            return failures;
        }
        double share = delta / (2 * mean);
        return toDuration(
                youngInterval(write, failures).toNanos() * (1 + Math.sqrt(share) / 3 + share / 9)
                        - delta);
    }

    private static Duration toDuration(double nanos) {
        return Duration.ofNanos(Math.round(nanos));
    }
}

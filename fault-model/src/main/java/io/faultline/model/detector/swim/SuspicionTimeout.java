package io.faultline.model.detector.swim;

/// The timeout after which SWIM declares a suspected member dead. It shrinks logarithmically as
/// other members confirm the suspicion.
///
/// Source: Dadgar, Phillips & Currey, _Lifeguard: local health awareness for more accurate failure
/// detection_, 2017, section IV-B. Times are in nanoseconds, rounded to whole milliseconds as
/// there.
///
/// @param minNanos the timeout with `requiredConfirmations` confirmations
/// @param maxNanos the timeout without confirmations
/// @param requiredConfirmations the confirmations that give the minimum timeout; if 0, the minimum
///   always applies
public record SuspicionTimeout(long minNanos, long maxNanos, int requiredConfirmations) {

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Computes the timeout for a group of the given size.
    ///
    /// @param factor the minimum timeout in periods, per power of ten of the group size
    /// @param longest the ratio of the maximum timeout to the minimum
    public static SuspicionTimeout of(int members, int factor, int longest, long period) {
        long least = factor * scaleByGroupSize(members, period);
        int needed = longest > 1 && members - 2 >= factor - 2 ? Math.max(0, factor - 2) : 0;
        return new SuspicionTimeout(least, longest * least, needed);
    }

    /// Multiplies the period by log10 of the group size (at least 1), truncated to three decimals.
    private static long scaleByGroupSize(int members, long period) {
        double powers = Math.max(1, StrictMath.log10(Math.max(1, members)));
        return (long) (powers * 1000) * period / 1000;
    }

    /// Returns the time left, which is negative after the timeout has expired.
    ///
    /// @param others the number of confirmations
    public long remainingNanos(int others, long elapsed) {
        if (requiredConfirmations == 0) {
            return minNanos - elapsed;
        }
        double share = StrictMath.log(others + 1.0) / StrictMath.log(requiredConfirmations + 1.0);
        long time =
                (long) Math.floor((maxNanos - share * (maxNanos - minNanos)) / NANOS_PER_MILLI)
                        * NANOS_PER_MILLI;
        return Math.max(minNanos, time) - elapsed;
    }
}

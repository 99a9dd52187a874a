package io.faultline.client;

import java.time.Duration;

/// Pauses between calls, which follow the idle periods and bursts of `programs.varyLoad`.
public final class Pacing {

    /// Epoch milliseconds and relative rates in turn, as in `T0 0.0 T1 2.5 T2`. The rate is 1
    /// before the first time and after the last.
    private static final String PROFILE = "faultline.load";

    private static final double NANOS_PER_MILLI = 1e6;

    private Pacing() {}

    /// Sleeps for the pause, or with `programs.varyLoad`, for less during a burst and until the end
    /// of an idle period.
    public static void sleep(Duration pause) throws InterruptedException {
        var profile = System.getProperty(PROFILE);
        Thread.sleep(
                profile == null ? pause : stretched(pause, profile, System.currentTimeMillis()));
    }

    /// The time in which the pause elapses on a clock that runs at the rates of the profile.
    static Duration stretched(Duration pause, String profile, long now) {
        var words = profile.split(" ");
        double left = pause.toNanos() / NANOS_PER_MILLI;
        double waited = 0;
        for (int i = 0; i < words.length; i += 2) {
            double length = Long.parseLong(words[i]) - now - waited;
            if (length <= 0) {
                continue;
            }
            double rate = i == 0 ? 1 : Double.parseDouble(words[i - 1]);
            if (left < length * rate) {
                left /= rate;
                break;
            }
            left -= length * rate;
            waited += length;
        }
        return Duration.ofNanos(Math.round((waited + left) * NANOS_PER_MILLI));
    }
}

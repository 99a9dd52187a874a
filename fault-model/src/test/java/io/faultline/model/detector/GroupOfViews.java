package io.faultline.model.detector;

import java.time.Duration;
import java.util.Optional;

/// Detectors that find views, as tests need them.
public final class GroupOfViews {

    private GroupOfViews() {}

    /// Rounds of 100 ms, two to contradict, a look every seven, and the next view after three more.
    public static Views withTolerance(int tolerance) {
        return new Views(
                tolerance,
                Duration.ofMillis(100),
                1,
                2,
                7,
                3,
                7,
                Optional.empty(),
                Duration.ofMillis(300));
    }

    /// Only the script changes views.
    public static Views withScriptedChangesOnly() {
        return new Views(2, Duration.ZERO, 1, 2, 7, 3, 7, Optional.empty(), Duration.ofMillis(300));
    }
}

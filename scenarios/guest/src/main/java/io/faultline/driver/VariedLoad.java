package io.faultline.driver;

import io.faultline.client.Pacing;

import java.time.Duration;
import java.util.StringJoiner;

/// Paces the test client by a generated load profile of idle periods and bursts. The warm-up has no
/// fixed length, so the profile starts when the client sees the chaos phase begin.
public final class VariedLoad {

    /// The system property from which [Pacing] reads the profile.
    public static final String PROFILE_PROPERTY = "faultline.load";

    private final String profile;

    /// @param profile with times that count from the start of chaos
    VariedLoad(String profile) {
        this.profile = profile;
    }

    /// Sleeps in steps, checking after each whether the chaos phase has ended.
    ///
    /// @return whether chaos continues
    boolean awaitUnlessQuiet(Duration pause, Duration step) throws InterruptedException {
        var left = pause.isNegative() ? Duration.ZERO : pause;
        do {
            if (System.getProperty(PROFILE_PROPERTY) == null && RunPhase.CHAOS.hasBegun()) {
                System.setProperty(PROFILE_PROPERTY, profileStartingAt(System.currentTimeMillis()));
            }
            Pacing.sleep(left.compareTo(step) < 0 ? left : step);
            if (RunPhase.QUIET.hasBegun()) {
                return false;
            }
            left = left.minus(step);
        } while (left.isPositive());
        return true;
    }

    private String profileStartingAt(long start) {
        var words = profile.split(" ");
        var shifted = new StringJoiner(" ");
        for (int i = 0; i < words.length; i++) {
            shifted.add(i % 2 == 0 ? Long.toString(start + Long.parseLong(words[i])) : words[i]);
        }
        return shifted.toString();
    }
}

package io.faultline.model.detector.swim;

/// A SWIM member's estimate of its own health. The score rises when the member sees signs that it
/// is slow itself, and scales up its timeouts so that it does not falsely accuse others.
///
/// Source: Lifeguard's local health multiplier, as in [SuspicionTimeout].
public final class LocalHealth {

    private final int maxScore;
    private int score;

    /// @param levels the number of possible scores; with 1, timeouts are never scaled
    public LocalHealth(int levels) {
        this.maxScore = levels - 1;
    }

    /// Adds to the score, within its bounds. A negative value records a success.
    public void adjustScore(int times) {
        score = Math.clamp(score + (long) times, 0, maxScore);
    }

    /// Multiplies a timeout by the score plus one.
    public long scaleTimeout(long nanos) {
        return nanos * (score + 1);
    }

    public int score() {
        return score;
    }
}

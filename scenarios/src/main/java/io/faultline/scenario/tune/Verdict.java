package io.faultline.scenario.tune;

/// The overall result of `faultline tune`: whether it found settings that meet the goals and are
/// significantly better than the current ones. Determines the exit code.
enum Verdict {
    /// The best settings meet the goals and are significantly better than the current ones.
    BETTER,
    /// The best settings meet the goals, but improve one metric and worsen another.
    MIXED,
    /// The current settings are the best.
    TODAY,
    /// The runs do not establish that the best settings are better, or that they meet the goals.
    UNSURE,
    /// No settings meet the goals.
    UNREACHED,
    /// Not all runs have finished.
    INTERRUPTED;

    /// The exit code: 0 for success, 2 for an inconclusive result, and 4 for a missed threshold.
    int exitCode() {
        return switch (this) {
            case BETTER, TODAY -> 0;
            case MIXED, UNSURE, INTERRUPTED -> 2;
            case UNREACHED -> 4;
        };
    }
}

package io.faultline.scenario.explain;

import io.faultline.scenario.Scenario;

/// How many reruns `explain` spends unless the user sets a time budget. A rerun of a large system
/// takes seconds, so their number is limited; a limit on time would make the explanation depend on
/// the machine.
///
/// @param total the most reruns of all analyses together
/// @param rolls the reruns for each point in time in [NoReturn]
public record RerunLimits(int total, int rolls) {

    /// Only the time budget limits the analyses.
    public static final RerunLimits NONE = new RerunLimits(Integer.MAX_VALUE, 40);

    private static final int LARGE_SYSTEM = 1000;
    private static final RerunLimits OF_LARGE_SYSTEM = new RerunLimits(30, 10);

    public static RerunLimits of(Scenario scenario) {
        return scenario.topology().partitions() < LARGE_SYSTEM ? NONE : OF_LARGE_SYSTEM;
    }
}

package io.faultline.scenario.tune;

import java.util.function.DoubleFunction;
import java.util.function.Function;

/// Something that fails a request, a round or a node whenever it takes too long.
///
/// @param perDay how many of the lengths occur
/// @param harm gives the rate or share of failures from the share that is longer than each time
/// @param extrapolates whether the bound follows a tail beyond the data. Requests can be measured
///   as rarely as they may fail, but a year of pauses cannot
record Cause(
        Lengths lengths,
        double perDay,
        Function<DoubleFunction<Estimate>, Estimate> harm,
        boolean extrapolates) {

    private static final double MOST_VALUES = 1e18;

    /// The number of values is found within this factor.
    private static final double STEP = 1.05;

    /// @param slowdown the factor by which every length grows
    Estimate estimate(double slowdown) {
        return harm.apply(it ->
                extrapolates
                        ? lengths.extrapolated(it / slowdown)
                        : lengths.counted(it / slowdown));
    }

    /// How many values would prove a bound by counting, if none of them were too long.
    double valuesToProve(double allowed) {
        double count = 1;
        while (count < MOST_VALUES && boundOf(count) > allowed) {
            count *= STEP;
        }
        return count;
    }

    private double boundOf(double count) {
        return harm.apply(_ -> Estimate.atMost(Math.min(1, Estimate.ofCount(0).high() / count)))
                .high();
    }
}

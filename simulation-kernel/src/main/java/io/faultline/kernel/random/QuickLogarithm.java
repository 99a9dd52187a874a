package io.faultline.kernel.random;

/// A fast approximation of the natural logarithm for sampling random durations. Uses a lookup table
/// and a short polynomial, and no division.
///
/// The precision suffices for a sample that is rounded to whole nanoseconds, unless the sample lies
/// very close to a rounding boundary.
final class QuickLogarithm {

    /// The maximum absolute difference from the exact logarithm, and from that of [StrictMath].
    static final double MAX_ERROR = 1e-13;

    private static final int TABLE_BITS = 7;
    private static final int TABLE_SIZE = 1 << TABLE_BITS;
    private static final int FRACTION_BITS = 52;
    private static final long FRACTION_MASK = (1L << FRACTION_BITS) - 1;
    private static final int EXPONENT_BIAS = 1023;
    private static final long BITS_OF_ONE = (long) EXPONENT_BIAS << FRACTION_BITS;
    private static final double LN_2 = StrictMath.log(2);

    /// For each subinterval of [1, 2): the reciprocal of its midpoint, and that reciprocal's
    /// logarithm.
    private static final double[] RECIPROCALS_AND_LOGARITHMS = new double[2 * TABLE_SIZE];

    static {
        for (int i = 0; i < TABLE_SIZE; i++) {
            double reciprocal = 1 / (1 + (i + 0.5) / TABLE_SIZE);
            RECIPROCALS_AND_LOGARITHMS[2 * i] = reciprocal;
            RECIPROCALS_AND_LOGARITHMS[2 * i + 1] = StrictMath.log(reciprocal);
        }
    }

    private QuickLogarithm() {}

    /// Approximates ln(1 / x) to within [#MAX_ERROR].
    ///
    /// With x = 2ᵉ m and a tabulated r near 1 / m, the result is ln r - e ln 2 - ln(1 + f), where f
    /// = r m - 1 is less than 2⁻⁸, so that five terms of the series suffice.
    ///
    /// @param x from 2⁻⁵³ to 1
    static double ofReciprocal(double x) {
        long bits = Double.doubleToRawLongBits(x);
        int at = (int) (bits >>> FRACTION_BITS - TABLE_BITS) & TABLE_SIZE - 1;
        double m = Double.longBitsToDouble(bits & FRACTION_MASK | BITS_OF_ONE);
        double f = m * RECIPROCALS_AND_LOGARITHMS[2 * at] - 1;
        double square = f * f;
        double rest = square * (0.5 - f * (1 / 3.0) + square * (0.25 - f * 0.2));
        return RECIPROCALS_AND_LOGARITHMS[2 * at + 1]
                - ((bits >>> FRACTION_BITS) - EXPONENT_BIAS) * LN_2
                - f
                + rest;
    }
}

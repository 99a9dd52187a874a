package io.faultline.kernel.random;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What is drawn quickly is what would have been drawn slowly.
class QuickLogarithmTest {

    private static final double UNIFORM_RESOLUTION = 0x1p-53;
    private static final int SAMPLE_COUNT = 100_000;

    private final RandomStream random = new RandomStreams(11).stream("uniforms");

    @Test
    void theApproximationStaysWithinItsDeclaredErrorBound() {
        double worst = 0;
        for (int i = 0; i < SAMPLE_COUNT; i++) {
            // Powers, so that small numbers are among them; all are multiples of the unit.
            double u = random.nextUniform();
            double x = Math.ceil(Math.pow(u, 1 + i % 20) / UNIFORM_RESOLUTION) * UNIFORM_RESOLUTION;
            worst = Math.max(worst, approximationError(x));
        }
        for (int i = 0; i <= 53; i++) {
            for (int each = -3; each <= 3; each++) {
                double x = Math.scalb(1, -i) + each * UNIFORM_RESOLUTION;
                worst = x > 0 && x <= 1 ? Math.max(worst, approximationError(x)) : worst;
            }
        }
        // With room for what becomes of it when it is multiplied and rounded.
        assertThat(worst).isPositive().isLessThan(QuickLogarithm.MAX_ERROR / 5);
    }

    private static double approximationError(double x) {
        return Math.abs(QuickLogarithm.ofReciprocal(x) + StrictMath.log(x));
    }

    @ParameterizedTest
    @ValueSource(doubles = {1e-9, 0.3, 1, 7.5, 1e3, 1e6, 123_456_789, 3e12, 1e15, 1e18, 1e300})
    void exponentialDurationsMatchTheExactQuantileToTheNanosecond(double mean) {
        var distribution = new Exponential(mean);
        for (int i = 0; i < SAMPLE_COUNT; i++) {
            assertMatchesExactQuantile(distribution, random.nextUniform());
        }
        for (double u :
                new double[] {
                    UNIFORM_RESOLUTION,
                    2 * UNIFORM_RESOLUTION,
                    0.5 - UNIFORM_RESOLUTION,
                    0.5,
                    1 - 2 * UNIFORM_RESOLUTION,
                    1 - UNIFORM_RESOLUTION
                }) {
            assertMatchesExactQuantile(distribution, u);
        }
        for (int i = 0; i < SAMPLE_COUNT / 100; i++) { // Right between two nanoseconds.
            double half = random.nextInt(5_000_000) + 0.5;
            double u =
                    Math.rint(-Math.expm1(-half / mean) / UNIFORM_RESOLUTION) * UNIFORM_RESOLUTION;
            for (int each = -4; each <= 4; each++) {
                if (u + each * UNIFORM_RESOLUTION > 0 && u + each * UNIFORM_RESOLUTION < 1) {
                    assertMatchesExactQuantile(distribution, u + each * UNIFORM_RESOLUTION);
                }
            }
        }
    }

    private static void assertMatchesExactQuantile(Exponential distribution, double u) {
        long span = Distribution.spanOf(distribution.quantile(u));
        if (distribution.nanos(u) != span) { // An assertion for each would take seconds.
            assertThat(distribution.nanos(u)).as("%s at %s", distribution, u).isEqualTo(span);
        }
    }
}

package io.faultline.scenario.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.scenario.campaign.Confidence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The test behind every difference that is said to be no chance.
///
/// Where a change makes no difference, every pattern of signs is equally likely. So for given sizes
/// the share of false alarms can be computed: all patterns are tried.
class SignFlipTestTest {

    private static final double[] SIGNIFICANCE_LEVELS = {0.05, 0.01, 0.001};

    static Stream<double[]> sizes() {
        return Stream.of(
                IntStream.rangeClosed(1, 12).asDoubleStream().toArray(),
                DoubleStream.iterate(1, size -> 2 * size).limit(12).toArray(),
                new double[] {1, 1, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2},
                new double[] {1, 1, 1, 1, 1, 1, 1, 1},
                // Too many to try all signs each time.
                IntStream.rangeClosed(1, 17).asDoubleStream().toArray(),
                IntStream.rangeClosed(1, 17).mapToDouble(i -> 1 + i % 2).toArray(),
                IntStream.rangeClosed(1, 17).mapToDouble(i -> Math.exp(i / 3.0)).toArray());
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("extended")
    void theFalsePositiveRateDoesNotExceedTheSignificanceLevel(double... sizes) {
        for (double level : SIGNIFICANCE_LEVELS) {
            assertThat(alarmRate(sizes, it -> SignFlipTest.pValue(it) <= level))
                    .as("share of patterns at the level %s", level)
                    .isLessThanOrEqualTo(level);
        }
    }

    /// What the test above would find of a method that does not fit the data.
    @Test
    void anIntervalThatAssumesNormalityExceedsTheFalsePositiveRate() {
        double alarms =
                alarmRate(
                        new double[] {1, 1, 1, 1, 1, 1, 1, 1},
                        it -> {
                            double error = Confidence.deviation(it) / Math.sqrt(it.length);
                            return Math.abs(Confidence.mean(it))
                                    > Confidence.studentQuantile(it.length - 1) * error;
                        });
        assertThat(alarms).isGreaterThan(0.05);
    }

    private static double alarmRate(double[] sizes, Predicate<double[]> alarm) {
        int patterns = 1 << sizes.length - 1;
        long alarms =
                IntStream.range(0, patterns)
                        .filter(pattern -> alarm.test(withSigns(sizes, pattern)))
                        .count();
        return (double) alarms / patterns;
    }

    private static double[] withSigns(double[] sizes, int pattern) {
        var signed = new double[sizes.length];
        Arrays.setAll(signed, i -> (pattern >> i & 1) == 0 ? sizes[i] : -sizes[i]);
        return signed;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 6, 16, 17, 40})
    void anIncreaseInEveryPairHasThePValueOfAllHeadsOrAllTails(int pairs) {
        var differences = new double[pairs];
        Arrays.fill(differences, 3);
        assertThat(SignFlipTest.pValue(differences))
                .isCloseTo(Math.scalb(1.0, 1 - pairs), within(1e-12));
    }

    /// McNemar's exact test of 8 against 2: 2 · (1 + 10 + 45) / 2^10.
    @Test
    void binaryOutcomesGiveThePValueOfMcNemarsExactTest() {
        assertThat(SignFlipTest.pValue(1, 1, 1, 1, 0, 1, 1, 1, 1, -1, 0, 0, -1))
                .isCloseTo(0.109375, within(1e-12));
    }

    /// Of the sums of 1, 2 and 4 with any signs, 7 is the largest; 5 or more are two of four.
    @Test
    void differencesAreWeightedByTheirMagnitude() {
        assertThat(SignFlipTest.pValue(1, 2, 4)).isEqualTo(0.25);
        assertThat(SignFlipTest.pValue(-1, 2, 4)).isEqualTo(0.5);
        assertThat(SignFlipTest.pValue(0, 0)).isEqualTo(1);
    }
}

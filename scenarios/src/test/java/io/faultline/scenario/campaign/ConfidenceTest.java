package io.faultline.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class ConfidenceTest {

    @Test
    void withoutAFailureOnlyTheOneSidedBoundIsTheRuleOfThree() {
        for (int n : new int[] {1, 10, 10_000}) {
            var bounds = Confidence.ofShare(0, n);
            assertThat(bounds.low()).isZero();
            assertThat(bounds.high()).isCloseTo(1 - Math.pow(0.025, 1.0 / n), within(1e-12));
        }
        assertThat(Confidence.upperBoundOfShare(0, 10_000, 0.05)).isBetween(2.995e-4, 2.996e-4);
    }

    /// Clopper and Pearson's interval for 1 of 10, as in every table of it.
    @Test
    void withFailuresItIsThatOfClopperAndPearson() {
        var bounds = Confidence.ofShare(1, 10);
        assertThat(bounds.low()).isCloseTo(0.00253, within(1e-5));
        assertThat(bounds.high()).isCloseTo(0.44502, within(1e-5));
        assertThat(Confidence.ofShare(7, 7).high()).isEqualTo(1);
    }

    /// The quantile of Student's distribution with 4 degrees of freedom is 2.776.
    @Test
    void theIntervalOfAMeanContainsStudentsAndReachesFurtherOnTheSideOfTheTail() {
        var even = Confidence.ofMean(1, 2, 3, 4, 5).orElseThrow();
        assertThat(even.high() - 3).isGreaterThan(2.776 * Math.sqrt(0.5));
        assertThat(3 - even.low()).isCloseTo(even.high() - 3, within(1e-12));
        var skewed = Confidence.ofMean(0, 0, 0, 0, 5).orElseThrow();
        assertThat(skewed.high() - 1).isGreaterThan(2 * (1 - skewed.low()));
        assertThat(Confidence.deviation(new double[] {1, 2, 3, 4, 5}))
                .isCloseTo(Math.sqrt(2.5), within(1e-12));
    }

    @Test
    void equalValuesGiveNoInterval() {
        assertThat(Confidence.ofMean(0.1, 0.1, 0.1)).isEmpty();
        assertThat(Confidence.ofMean(7)).isEmpty();
    }

    @Test
    void bothEndsAreWrittenWithAsManyDigitsAsTellThemApart() {
        assertThat(Confidence.ofShare(3, 3).percent()).containsExactly("29 %", "100 %");
        assertThat(Confidence.ofShare(12_345, 100_000).percent())
                .containsExactly("12.1 %", "12.6 %");
        assertThat(Confidence.ofShare(500_000, 1_000_000).percent())
                .containsExactly("49.9 %", "50.1 %");
        assertThat(Confidence.ofShare(0, 30).percent()).containsExactly("0 %", "12 %");
        assertThat(Confidence.ofShare(0, 10_000_000).percent().getLast()).isEqualTo("0.000037 %");
        assertThat(Confidence.ofShare(9_990, 10_000).percent())
                .containsExactly("99.82 %", "99.95 %");
        assertThat(new Confidence(0.1233, 0.1243).percent()).containsExactly("12.33 %", "12.43 %");
        assertThat(new Confidence(0.5, 0.99999).percent().getLast()).isEqualTo("99.999 %");
    }
}

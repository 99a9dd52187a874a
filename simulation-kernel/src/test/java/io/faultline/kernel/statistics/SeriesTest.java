package io.faultline.kernel.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.faultline.kernel.junit.Proportion;
import io.faultline.kernel.junit.Verdict;
import io.faultline.kernel.random.Normal;
import io.faultline.kernel.random.RandomStreams;

import org.junit.jupiter.api.Test;

import java.util.function.Function;
import java.util.stream.IntStream;

/// What can be said of values.
class SeriesTest {

    /// A process in which each value has something of the one before, around 100 in the long run.
    ///
    /// @param likeness how much; its correlation at lag 1
    /// @param start where it begins
    private static Series autocorrelatedSeries(long seed, int size, double likeness, double start) {
        var noise = new Normal(0, 1);
        var stream = new RandomStreams(seed).stream("noise");
        var series = new Series();
        double value = start;
        for (int i = 0; i < size; i++) {
            value = 100 + likeness * (value - 100) + noise.sample(stream);
            series.add(value);
        }
        return series;
    }

    /// In how many of many cases an interval has the true mean in it.
    private static Proportion coverage(Function<Series, Estimate> interval) {
        int cases = 2_000;
        long covered =
                IntStream.range(0, cases)
                        .filter(seed ->
                                interval.apply(autocorrelatedSeries(seed, 1_000, 0.5, 100))
                                        .contains(100))
                        .count();
        return new Proportion(covered, cases);
    }

    /// SciPy 1.17.1: `t.interval(0.95, 3, mean(x), sem(x))`.
    @Test
    void theMeanHasAStudentsTConfidenceInterval() {
        var mean = Series.of(4, 7, 13, 16).mean(0.95);
        assertThat(mean.value()).isEqualTo(10);
        assertThat(mean.low()).isCloseTo(1.2845118527357045, within(1e-8));
        assertThat(mean.high()).isCloseTo(18.715488147264296, within(1e-8));
        assertThat(mean).hasToString("10.0000 in [1.28451, 18.7155] (95 %, n=4)");
    }

    /// The ranks 40 and 61 of 100 for the median, and 2 and 9 of 10, are those of the tables.
    @Test
    void theConfidenceIntervalOfAQuantileIsBoundedByOrderStatistics() {
        var hundred = Series.of(IntStream.rangeClosed(1, 100).mapToDouble(i -> 101 - i).toArray());
        assertThat(hundred.quantile(0.5, 0.95)).isEqualTo(new Estimate(50, 40, 61, 0.95, 100));
        var ten = hundred.from(90);
        assertThat(ten.quantile(0.5, 0.95)).isEqualTo(new Estimate(5, 2, 9, 0.95, 10));
        assertThat(ten.quantile(0.99, 0.95).high()).isInfinite();
    }

    @Test
    void batchMeansOfCorrelatedValuesGiveTheNominalCoverage() {
        var batches = coverage(series -> series.batches(20).mean(0.95));
        assertThat(batches.judge(0.95, 0.02)).as(batches.toString()).isEqualTo(Verdict.AGREES);
    }

    /// Negative control: with the variance of independent values, the interval is √3 times too
    /// narrow, and holds in three of four cases.
    @Test
    void treatingCorrelatedValuesAsIndependentGivesTooLowCoverage() {
        var alone = coverage(series -> series.mean(0.95));
        assertThat(alone.judge(0.95, 0.05)).as(alone.toString()).isEqualTo(Verdict.DISAGREES);
        assertThat(alone.judge(0.742, 0.05)).as(alone.toString()).isEqualTo(Verdict.AGREES);
    }

    @Test
    void autocorrelationVanishesOnlyForLongEnoughBatches() {
        var series = autocorrelatedSeries(1, 20_000, 0.8, 100);
        assertThat(series.correlation()).isCloseTo(0.8, within(0.02));
        assertThat(series.batches(10_000).correlation()).isGreaterThan(0.5);
        assertThat(series.batches(40).correlation()).isCloseTo(0, within(2 / Math.sqrt(40)));
    }

    @Test
    void theWarmUpPeriodIsDetectedAndCanBeTruncated() {
        var series = autocorrelatedSeries(1, 4_000, 0.98, -300);
        int end = series.warmUp().orElseThrow();
        assertThat(end).isBetween(150, 800); // After 228, 4 are left of the 400 at the start.
        assertThat(series.tally().mean()).isLessThan(97);
        assertThat(series.withoutWarmUp().tally().mean()).isCloseTo(100, within(1.0));
        assertThat(series.withoutWarmUp().size()).isEqualTo(4_000 - end);
    }

    @Test
    void aStationarySeriesHasAtMostAShortWarmUp() {
        assertThat(autocorrelatedSeries(1, 4_000, 0, 100).warmUp().orElseThrow()).isLessThan(400);
        assertThat(Series.of(new double[100]).warmUp()).hasValue(0);
    }

    @Test
    void aSeriesWithoutASteadyStateIsReportedAsTooShort() {
        var growing = Series.of(IntStream.range(0, 1_000).asDoubleStream().toArray());
        assertThat(growing.warmUp()).isEmpty();
        assertThatThrownBy(growing::withoutWarmUp)
                .hasMessage(
                        "the run has not reached a steady state after 1000 values; run it for"
                                + " longer");
    }

    @Test
    void leadingValuesThatDoNotFillABatchAreDropped() {
        assertThat(Series.of(9, 1, 3, 5, 7).batches(2).values()).containsExactly(2, 6);
        assertThatThrownBy(() -> Series.of(1, 2).batches(3))
                .hasMessageStartingWith("cannot divide 2 values into 3 batches");
    }

    @Test
    void aHistogramCountsEveryValueOnce() {
        var frequencies = Series.of(0, 1, 2, 2.5, 9, 10).frequencies(5);
        assertThat(IntStream.range(0, 5).mapToLong(frequencies::count))
                .containsExactly(2L, 2L, 0L, 0L, 2L);
        assertThat(frequencies.total()).isEqualTo(6);

        var stays = new Frequencies(0, 5, 2);
        for (double value : new double[] {-1, 0, 4.9, 5, 9.99, 10, 30}) {
            stays.add(value);
        }
        assertThat(stays)
                .hasToString(
                        """
                              less         1 #########################
                             0.000         2 ##################################################
                             5.000         2 ##################################################
                              more         2 ##################################################
                        """);
        assertThatThrownBy(() -> stays.add(Double.NaN)).hasMessageContaining("must be a number");
    }
}

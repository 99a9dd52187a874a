package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;

import org.junit.jupiter.api.Test;

import java.util.List;

/// How metrics vary from run to run.
class MetricDistributionTest {

    private static final MetricDistribution THREE_AT_SEED_5 = distribution(5, new Tally(3));
    private static final MetricDistribution SEVEN_AT_SEED_9 = distribution(9, new Tally(7));

    private static MetricDistribution distribution(long seed, Measurement found) {
        return MetricDistribution.of(seed, found).orElseThrow();
    }

    @Test
    void theLowestSeedWithTheMaximumIsChosenRegardlessOfRunOrder() {
        var again = distribution(2, new Tally(7));
        for (var runs :
                List.of(
                        List.of(THREE_AT_SEED_5, SEVEN_AT_SEED_9, again),
                        List.of(again, THREE_AT_SEED_5, SEVEN_AT_SEED_9))) {
            var all = MetricDistribution.merge(runs);
            assertThat(all.seed()).isEqualTo(2);
            assertThat(all.format(all.most())).isEqualTo("7");
            assertThat(all.format(all.values().percentile(0))).isEqualTo("3");
            assertThat(all.variesBySeed()).isTrue();
        }
        assertThat(MetricDistribution.merge(List.of(SEVEN_AT_SEED_9, again)).variesBySeed())
                .isFalse();
    }

    @Test
    void aRunContributesItsLongestDuration() {
        var run = distribution(1, Samples.of(2_000_000_000, 5_000_000_000L, 3_000_000_000L));
        assertThat(run.format(run.most())).isEqualTo("5.000s");
    }

    @Test
    void ratiosArePercentagesAndAZeroDenominatorGivesNoValue() {
        var share = distribution(1, new Ratio(1, 4));
        assertThat(share.format(share.most())).isEqualTo("25 %");
        assertThat(MetricDistribution.of(1, new Ratio(0, 0))).isEmpty();
    }
}

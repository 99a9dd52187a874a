package io.faultline.scenario.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// How metrics vary from run to run.
class MetricDistributionTest {

    private static final Map<Long, Tally> COUNTS =
            Map.of(5L, new Tally(3), 9L, new Tally(7), 2L, new Tally(7));

    private static MetricDistribution distribution(long seed, Measurement found) {
        return new MetricSum(seed, found).distribution().orElseThrow();
    }

    private static MetricDistribution ofCounts(List<Long> seeds) {
        var sum = new MetricSum(seeds.getFirst(), COUNTS.get(seeds.getFirst()));
        seeds.stream().skip(1).forEach(seed -> sum.add(seed, COUNTS.get(seed)));
        return sum.distribution().orElseThrow();
    }

    @Test
    void theLowestSeedWithTheMaximumIsChosenRegardlessOfRunOrder() {
        for (var seeds : List.of(List.of(5L, 9L, 2L), List.of(2L, 5L, 9L))) {
            var all = ofCounts(seeds);
            assertThat(all.seed()).isEqualTo(2);
            assertThat(all.format(all.most())).isEqualTo("7");
            assertThat(all.format(all.values().percentile(0))).isEqualTo("3");
            assertThat(all.variesBySeed()).isTrue();
        }
        assertThat(ofCounts(List.of(9L, 2L)).variesBySeed()).isFalse();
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
        assertThat(new MetricSum(1, new Ratio(0, 0)).distribution()).isEmpty();
    }
}

package io.faultline.report.metric;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.LongStream;

class PercentileTableTest {

    private final PercentileTable tables = new PercentileTable();

    @Test
    void theTableMatchesTheOutputOfHdrHistogram() {
        var random = new Random(7);
        assertMatchesHdrHistogram(0);
        assertMatchesHdrHistogram(1);
        assertMatchesHdrHistogram(2047, 2048, 4095, 4096);
        assertMatchesHdrHistogram(500, 1499, 1500, 999_999_499, 999_999_500);
        assertMatchesHdrHistogram(5_100_000_000L, 5_100_000_001L, 2_600_000_000L);
        assertMatchesHdrHistogram(
                999_999_999_999_999L, 1_000_000_000_000_500L, 3_155_760_000_123_456_789L);
        for (int count : new int[] {3, 10, 100, Samples.EXACT, 2 * Samples.EXACT, 20_000}) {
            assertMatchesHdrHistogram(random.longs(count, 0, 30_000_000_000L).toArray());
            assertMatchesHdrHistogram(
                    random.doubles(count)
                            .mapToLong(share -> (long) Math.exp(40 * share))
                            .toArray());
            assertMatchesHdrHistogram(LongStream.range(0, count).map(i -> i % 3).toArray());
        }
    }

    private void assertMatchesHdrHistogram(long... nanos) {
        var samples = Samples.of(nanos);
        var printed = new ByteArrayOutputStream();
        samples.histogram()
                .outputPercentileDistribution(
                        new PrintStream(printed, true, StandardCharsets.UTF_8), 5, 1e6);
        assertThat(tables.formatTable(samples)).isEqualTo(printed.toString(StandardCharsets.UTF_8));
    }
}

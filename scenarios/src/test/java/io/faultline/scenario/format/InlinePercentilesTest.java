package io.faultline.scenario.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.random.Distribution;
import io.faultline.kernel.random.Percentiles;
import io.faultline.kernel.random.Percentiles.Point;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Percentiles that a scenario copies from a dashboard or a report.
class InlinePercentilesTest {

    private static Distribution parse(String text) {
        return Distributions.SYNTAX.parse().apply(text);
    }

    @Test
    void percentilesAreReadInAnyOrderAndWrittenBack() {
        var read = parse("empirical(p50=2ms,p99=40ms,p999=1s,max=2s,count=100)");

        assertThat(read)
                .isEqualTo(
                        new Percentiles(
                                List.of(
                                        new Point(50, 2e6),
                                        new Point(99, 40e6),
                                        new Point(99.9, 1e9),
                                        new Point(100, 2e9)),
                                100))
                .isEqualTo(parse("empirical(count=100, max=2s, p99.9=1s, median=2ms, p99=40ms)"))
                .isEqualTo(parse(Distributions.SYNTAX.printed(read)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "p50=9ms,p99=2ms|is out of order",
                "p101=2ms|is out of order",
                "p50=2ms,mean=3ms|'''mean=3ms'' is not a percentile'",
                "p50=2ms,3ms|'''3ms'' is not a percentile'",
                "count=100|need one above p0"
            })
    void whatIsNoDistributionIsRejectedWithTheCause(String arguments, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("empirical(" + arguments + ")"))
                .withMessageContaining(cause);
    }
}

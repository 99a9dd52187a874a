package io.faultline.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.SimTime;

import org.junit.jupiter.api.Test;

class TimestampFormatTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void longRunsFormatTimestampsAsClockTimeButDurationsAsSeconds() {
        var times = TimestampFormat.forRunEndingAt(new SimTime(3600 * SECOND));
        assertThat(times.format(new SimTime(3610 * SECOND + 12_345_678))).isEqualTo("1:00:10.012");
        assertThat(times.in("From 3610.000s to 3700.5s, for 90.500s"))
                .isEqualTo("From 1:00:10.000 to 1:01:40.5, for 90.500s");
    }

    @Test
    void shortRunsFormatTimestampsAsSeconds() {
        var times = TimestampFormat.forRunEndingAt(new SimTime(90 * SECOND));
        assertThat(times.format(new SimTime(10 * SECOND))).isEqualTo("10.000s");
        assertThat(times.in("at 10.123456s")).isEqualTo("at 10.123s");
    }
}

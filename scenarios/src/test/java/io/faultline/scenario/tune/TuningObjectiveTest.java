package io.faultline.scenario.tune;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class TuningObjectiveTest {

    @Test
    void anObjectiveIsParsedFromAMetricWithAnOptionalStatistic() {
        assertThat(TuningObjective.parseAll(List.of(" health.ratio "), true, List.of()))
                .hasToString("[maximise health.ratio]");
        assertThat(TuningObjective.parseAll(List.of("recovery.latency p(95)"), false, List.of()))
                .hasToString("[minimise recovery.latency p95]");
    }

    /// A node that only stands still is there, but a recovery of it is as needless.
    @Test
    void theMistakesObjectiveIncludesUnnecessaryFailures() {
        assertThat(
                        TuningObjective.parseAll(
                                List.of("false.failures", "mistakes"), false, List.of()))
                .extracting(cost -> cost.figure().name())
                .containsExactly("false.failures", "unnecessary.failures", "false.suspicions");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "recovery.latency        | '''recovery.latency'' is a distribution, so you must"
                        + " name a statistic'",
                "recovery.latency median | unknown statistic 'median'",
                "failures mean           | '''failures'' is a single value and takes no statistic'",
                "mistake                 | unknown metric 'mistake'",
            })
    void anInvalidObjectiveIsRejectedWithAHint(String text, String message) {
        assertThatThrownBy(() -> TuningObjective.parseAll(List.of(text), false, List.of()))
                .hasMessageStartingWith(message);
    }
}

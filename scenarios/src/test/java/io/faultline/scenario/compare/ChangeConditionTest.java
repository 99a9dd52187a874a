package io.faultline.scenario.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.scenario.compare.ChangeCondition.Answer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;

/// What counts as a regression, where that is said.
class ChangeConditionTest {

    private static final double SECOND = 1e9;

    private static Answer evaluateCondition(
            String condition, int pairs, double before, double after) {
        var figure = new ComparedMetric("detection.latency p99");
        return ChangeCondition.parse(condition)
                .evaluate(
                        new PairedDifference(
                                figure,
                                constantValues(pairs, before),
                                constantValues(pairs, after)),
                        0.05);
    }

    private static double[] constantValues(int pairs, double value) {
        var values = new double[pairs];
        Arrays.fill(values, value);
        return values;
    }

    @ParameterizedTest
    @CsvSource({
        "detection.latency p99 > +10%,  20, 12, MET",
        "detection.latency p99 > +10%,  20, 11, NOT_MET",
        "detection.latency p99 > +10%,  20, 9,  NOT_MET",
        "detection.latency p99 > +10%,  5,  12, OPEN",
        "detection.latency p99 > +10%,  0,  12, OPEN",
        "detection.latency p99 > +1.5s, 20, 12, MET",
        "detection.latency p99>+2500ms, 20, 12, NOT_MET",
        // It has to shrink by a tenth.
        "detection.latency p99 > -10%,  20, 10, MET",
        "detection.latency p99 > -10%,  20, 8,  NOT_MET",
        "detection.latency p99 < -10%,  20, 8,  MET",
    })
    void aChangeBeyondTheBoundIsARegressionOnlyIfSignificant(
            String condition, int pairs, double after, Answer answer) {
        assertThat(evaluateCondition(condition, pairs, 10 * SECOND, after * SECOND))
                .isEqualTo(answer);
    }

    @Test
    void growthFromZeroExceedsAnyPercentageBound() {
        var grown =
                new PairedDifference(
                        new ComparedMetric("failures"),
                        constantValues(20, 0),
                        constantValues(20, 1));
        assertThat(ChangeCondition.parse("failures > +500%").evaluate(grown, 0.05))
                .isEqualTo(Answer.MET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    detection.latency p99        | got 'detection.latency p99'
                    detection.latency p99 > 10%  | must have a sign
                    detection.latency p99 > +10  | requires a percentage, or a duration in ns
                    failures > +10s              | requires a percentage or a number
                    new.signatures > 10%         | requires a number
                    """)
    void anInvalidConditionIsRejectedWithAnExplanation(String condition, String sentence) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ChangeCondition.parse(condition))
                .withMessageContaining(sentence);
    }
}

package io.faultline.scenario.tune;

import static io.faultline.scenario.tune.Trials.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TuningGoalTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "detection.latency p99<400ms               | detection.latency p99",
                "detection.latency{during:chaos} max <= 4s | detection.latency{during:chaos} max",
                "failures=0                                | failures",
                "health.ratio >= 99%                       | health.ratio",
            })
    void aGoalIsAMetricAndItsThreshold(String text, String figure) {
        assertThat(TuningGoal.parse(text).metric().name()).isEqualTo(figure);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "detection.latenzy p99<4s  | unknown metric 'detection.latenzy'",
                "detection.latency<4s      | threshold '<4s' must name a statistic",
                "detection.latency p99<4   | threshold 'p99<4' has an invalid bound",
                "<4s                       | a goal must be a metric and a threshold, as in"
                        + " 'detection.latency p99<400ms'; got '<4s'",
            })
    void anInvalidGoalIsRejectedWithAHint(String text, String message) {
        assertThatThrownBy(() -> TuningGoal.parse(text)).hasMessageStartingWith(message);
    }

    /// Of a hundred samples one may exceed the 99th percentile, and chance may have brought it
    /// first; it does not bring two of four.
    @Test
    void aPercentileGoalIsHopelessOnceSignificantlyManySamplesExceedIt() {
        var goal = TuningGoal.parse("detection.latency p99<400ms");
        assertThat(
                        goal.isUnlikelyToBeMet(
                                Trials.candidate("", run(0, 0, 300, 350, 380, 500, 300, 300)), 20))
                .isFalse();
        assertThat(goal.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 300, 350, 500, 500)), 20))
                .isTrue();
        assertThat(goal.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 300, 350, 380)), 20))
                .isFalse();
        assertThat(goal.isUnlikelyToBeMet(Trials.candidate("", run(0, 0)), 20)).isFalse();
    }

    /// Nothing that follows takes back what has exceeded a maximum.
    @Test
    void aMaximumOrMinimumGoalIsHopelessAfterOneViolatingSample() {
        var goal = TuningGoal.parse("detection.latency max<400ms");
        assertThat(goal.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 300, 500)), 20)).isTrue();
        assertThat(goal.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 300, 350)), 20)).isFalse();
        var least = TuningGoal.parse("detection.latency min>400ms");
        assertThat(least.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 300, 500)), 20)).isTrue();
        assertThat(least.isUnlikelyToBeMet(Trials.candidate("", run(0, 0, 450, 500)), 20))
                .isFalse();
    }

    /// Of twenty runs, at most ten may make one mistake each.
    @Test
    void aCountGoalIsHopelessOnceTheRemainingRunsCannotOffsetTheTotal() {
        var twice = Trials.candidate("", run(0, 0), run(2, 0), run(0, 0));
        assertThat(TuningGoal.parse("false.suspicions=0").isUnlikelyToBeMet(twice, 20)).isTrue();
        assertThat(TuningGoal.parse("false.suspicions<0.5").isUnlikelyToBeMet(twice, 20)).isFalse();
        var always = Trials.candidate("", run(3, 0), run(4, 0), run(4, 0));
        assertThat(TuningGoal.parse("false.suspicions<0.5").isUnlikelyToBeMet(always, 20)).isTrue();
        assertThat(TuningGoal.parse("false.suspicions<0.5").isUnlikelyToBeMet(always, 30))
                .isFalse();
        assertThat(TuningGoal.parse("false.suspicions>0.5").isUnlikelyToBeMet(always, 20))
                .isFalse();
    }

    @Test
    void aGoalIsCheckedOnPooledSamplesAndIsNotMetWithoutSamples() {
        var goal = TuningGoal.parse("detection.latency p50<400ms");
        assertThat(goal.isMetBy(Trials.candidate("", run(0, 0, 500), run(0, 0, 300, 350))))
                .isTrue();
        assertThat(goal.isMetBy(Trials.candidate("", run(0, 0, 300), run(0, 0, 500, 500))))
                .isFalse();
        assertThat(goal.isMetBy(Trials.candidate("", run(0, 0)))).isFalse();
    }
}

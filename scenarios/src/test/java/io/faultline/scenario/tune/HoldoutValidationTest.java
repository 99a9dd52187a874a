package io.faultline.scenario.tune;

import static io.faultline.scenario.tune.Trials.run;
import static io.faultline.scenario.tune.Trials.runWithNeedlessFailovers;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.metric.Measurement;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.sweep.ParameterSweep;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

class HoldoutValidationTest {

    private static final int RUN_COUNT = 20;

    private static TuningCandidate candidateWithRuns(Map<String, Measurement> run) {
        return candidateWithRuns(run, run);
    }

    /// @param last the last of the runs, which all others are unlike
    private static TuningCandidate candidateWithRuns(
            Map<String, Measurement> run, Map<String, Measurement> last) {
        var trial = Trials.candidate("");
        IntStream.range(0, RUN_COUNT)
                .forEach(seed -> trial.recordRun(seed, 0, seed < RUN_COUNT - 1 ? run : last));
        return trial;
    }

    private static HoldoutValidation validation(
            String goal, TuningCandidate today, TuningCandidate best) {
        var plan =
                new Tuner.Plan(
                        new ParameterSweep.Plan(
                                "made-up", List.of(), List.of(), 0, Seeds.from(1, RUN_COUNT)),
                        List.of(TuningGoal.parse(goal)),
                        TuningObjective.parseAll(List.of("mistakes"), false, List.of()),
                        Seeds.from(100, RUN_COUNT),
                        false,
                        false,
                        List.of(),
                        Optional.empty());
        return HoldoutValidation.of(today, best, plan);
    }

    @Test
    void aCandidateThatMeetsAGoalThatTheCurrentSettingsMissIsBetter() {
        var proof =
                validation(
                        "detection.latency p99<4s",
                        candidateWithRuns(run(0, 0, 5000)),
                        candidateWithRuns(run(0, 0, 3000)));
        assertThat(proof.verdict()).isEqualTo(Verdict.BETTER);
        assertThat(proof.firstImprovement()).contains("detection.latency p99 5.000s → 3.000s");
    }

    @Test
    void meetingTheGoalWithUnnecessaryFailoversGivesAMixedVerdict() {
        var proof =
                validation(
                        "detection.latency p99<4s",
                        candidateWithRuns(runWithNeedlessFailovers(0, 0, 5000)),
                        candidateWithRuns(runWithNeedlessFailovers(1, 0, 3000)));
        assertThat(proof.verdict()).isEqualTo(Verdict.MIXED);
        assertThat(proof.firstRegression()).contains("unnecessary.failures 0 → 1");
    }

    /// The mean of the runs' percentiles is 3.95 s, but one of twenty detections takes 5 s.
    @Test
    void theComparisonUsesTheSameStatisticAsTheGoal() {
        var best = candidateWithRuns(run(0, 0, 3895), run(0, 0, 5000));
        var proof =
                validation("detection.latency p99<4s", candidateWithRuns(run(0, 0, 9000)), best);
        assertThat(proof.missedGoal()).contains(TuningGoal.parse("detection.latency p99<4s"));
        assertThat(proof.verdict()).isEqualTo(Verdict.UNSURE);
        assertThat(proof.differences().getFirst().newValue()).isEqualTo(5e9);
        assertThat(proof.differences().getFirst().baseValue()).isEqualTo(9e9);
    }

    /// One run of twenty is slower today, which a swap of that pair takes back.
    @Test
    void oneSlowRunOfTheCurrentSettingsDoesNotProveAGain() {
        var today = candidateWithRuns(run(0, 0, 3000), run(0, 0, 5000));
        var proof =
                validation("detection.latency p99<4s", today, candidateWithRuns(run(0, 0, 3000)));
        assertThat(proof.firstImprovement()).isEmpty();
        assertThat(proof.verdict()).isEqualTo(Verdict.UNSURE);
    }
}

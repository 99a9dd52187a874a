package io.faultline.scenario.tune;

import static io.faultline.scenario.tune.Trials.run;
import static io.faultline.scenario.tune.Trials.runWithNeedlessFailovers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

class ParetoSelectionTest {

    private static final TuningGoal GOAL = TuningGoal.parse("detection.latency p99<4s");
    private static final List<TuningObjective> MISTAKES =
            TuningObjective.parseAll(List.of("mistakes"), false);
    private static final TuningCandidate CURRENT_SETTINGS = Trials.of("today", run(5, 0, 5000));

    private static ParetoSelection choose(List<TuningObjective> costs, TuningCandidate... trials) {
        return ParetoSelection.of(CURRENT_SETTINGS, List.of(trials), List.of(GOAL), costs);
    }

    @Test
    void theCheapestCandidateThatMeetsTheGoalIsChosen() {
        var hasty = Trials.of("hasty", run(9, 0, 1000));
        var good = Trials.of("good", run(1, 0, 3000));
        var slow = Trials.of("slow", run(0, 0, 9000));
        var choice = choose(MISTAKES, CURRENT_SETTINGS, hasty, good, slow);
        assertThat(choice.chosen()).contains(good);
        assertThat(choice.meetingGoals()).containsExactly(hasty, good);
        assertThat(choice.front()).containsExactly(hasty, good, slow);
    }

    @Test
    void nothingIsChosenIfNothingReachesTheGoal() {
        assertThat(choose(MISTAKES, CURRENT_SETTINGS).chosen()).isEmpty();
    }

    /// A little more of one cost saves most of the other one.
    @Test
    void withTwoCostsTheKneeOfTheParetoFrontIsChosen() {
        var one = Trials.of("one", run(0, 100, 1000));
        var knee = Trials.of("knee", run(1, 10, 1000));
        var other = Trials.of("other", run(10, 0, 1000));
        var beaten = Trials.of("beaten", run(2, 11, 1000));
        var costs = TuningObjective.parseAll(List.of("false.suspicions", "false.failures"), false);
        var choice = choose(costs, one, knee, other, beaten);
        assertThat(choice.chosen()).contains(knee);
        assertThat(choice.front()).containsExactly(one, knee, other);
    }

    @Test
    void aNegligibleGainInOneCostDoesNotOutweighAnother() {
        var marginal = Trials.of("marginal", run(1000, 50, 1000));
        var sound = Trials.of("sound", run(1001, 0, 1000));
        var costs = TuningObjective.parseAll(List.of("false.suspicions", "false.failures"), false);
        assertThat(choose(costs, marginal, sound).chosen()).contains(sound);
    }

    /// Both are as far from having no mistakes at all.
    @Test
    void aNeedlessFailoverIsWorseThanSuspicions() {
        var hasty = Trials.of("hasty", runWithNeedlessFailovers(1, 0, 1000));
        var patient = Trials.of("patient", runWithNeedlessFailovers(0, 5, 3900));
        assertThat(choose(MISTAKES, hasty, patient).chosen()).contains(patient);
    }

    /// Mistakes that are too rare for these runs are rarer then.
    @Test
    void aTieIsBrokenInFavourOfTheSlowestDetection() {
        var hasty = Trials.of("hasty", run(0, 0, 1000));
        var patient = Trials.of("patient", run(0, 0, 3900));
        assertThat(choose(MISTAKES, hasty, patient).chosen()).contains(patient);
    }

    @Test
    void theCurrentSettingsAreKeptUnlessOthersCostLess() {
        var today = Trials.of("today", run(0, 0, 1000));
        var other = Trials.of("other", run(0, 0, 3900));
        assertThat(choose(MISTAKES, other, today).chosen()).contains(today);
    }

    @Test
    void settingsWithWhichRunsFailComeLast() {
        var failing = Trials.of("failing", run(0, 0, 1000));
        failing.add(2, 1, run(0, 0, 1000));
        var sound = Trials.of("sound", run(3, 0, 1000));
        assertThat(choose(MISTAKES, failing, sound).chosen()).contains(sound);
    }
}

package io.faultline.model.prediction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.kernel.junit.Replications;
import io.faultline.kernel.junit.Verdict;
import io.faultline.model.Probability;
import io.faultline.model.RecordCopier;
import io.faultline.model.Settings;
import io.faultline.model.TestRun;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.fault.Crash;
import io.faultline.model.fault.Mode;
import io.faultline.model.fault.Selector;
import io.faultline.model.fault.SlowDisk;
import io.faultline.model.fault.Wipe;
import io.faultline.model.observation.Observed.FaultInjected;
import io.faultline.model.observation.Observed.NodeCrashed;
import io.faultline.model.observation.Observed.OperationRejected;
import io.faultline.model.observation.PredictionObserved;
import io.faultline.model.observation.PredictionObserved.FailureAvoided;
import io.faultline.model.observation.PredictionObserved.FailureMissed;
import io.faultline.model.observation.PredictionObserved.MachineMeasured;
import io.faultline.model.observation.PredictionObserved.MoveFinished;
import io.faultline.model.observation.RequestObserved.RequestFailed;
import io.faultline.model.workload.ClientSettings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Failures are foreseen, and nodes move out of their way.
class PredictionTest {

    private static final Prediction PERFECT_PREDICTION =
            new Prediction(
                    Duration.ofMinutes(1),
                    Duration.ofHours(1),
                    new Probability(0.8),
                    new Probability(0.9),
                    new Probability(1),
                    new Probability(1),
                    Settings.millis(600_000),
                    Optional.empty(),
                    Optional.empty());

    private static final Crash CRASH_N1 = new Crash(List.of(), Selector.of(new NodeId("n1")));

    private static Settings settings(int partitions, Object... changes) {
        return Settings.of(partitions)
                .protocol("prediction", Optional.of(RecordCopier.in(PERFECT_PREDICTION, changes)));
    }

    @Test
    void aNodeThatMovesInTimeAvoidsThePredictedCrash() {
        var run = new TestRun(settings(3)).at(1_000_000, CRASH_N1).until(1_100_000);
        assertThat(run.brief(PredictionObserved.class::isInstance))
                .containsExactly(
                        "420000 MoveBegun n1",
                        "420100 MoveFinished n1 100",
                        "1000000 FailureAvoided n1");
        assertThat(run.count(NodeCrashed.class)).isZero();
        assertThat(run.trace().all(FaultInjected.class))
                .allSatisfy(fault -> assertThat(fault.targets()).isEmpty());
    }

    @Test
    void aWipeIsPredictedAndAvoidedLikeACrash() {
        var wipe = new Wipe(Selector.of(new NodeId("n1")));
        var run = new TestRun(settings(3)).at(1_000_000, wipe).until(1_100_000);
        assertThat(run.count(FailureAvoided.class)).isOne();
        assertThat(run.count(NodeCrashed.class)).isZero();
    }

    @Test
    void aFailureIsPredictedOnlyWithinThePredictionHorizon() {
        var near = settings(3, "horizon", Duration.ofMinutes(2));
        assertThat(
                        new TestRun(near)
                                .at(1_000_000, CRASH_N1)
                                .until(1_100_000)
                                .brief(MoveFinished.class))
                .containsExactly("900100 MoveFinished n1 100");
    }

    @Test
    void aMoveThatTakesTooLongDoesNotAvoidTheCrash() {
        var slow = settings(3, "takes", Optional.of(Settings.millis(600_000)));
        var run = new TestRun(slow).at(1_000_000, CRASH_N1).until(1_100_000);
        assertThat(run.brief(PredictionObserved.class::isInstance))
                .containsExactly("420000 MoveBegun n1", "1000000 FailureMissed n1");
        assertThat(run.count(NodeCrashed.class)).isOne();
    }

    @Test
    void aNodeRejectsOperationsWhileItMovesToAnotherMachine() {
        var slow = settings(1, "takes", Optional.of(Settings.millis(10_000)));
        var model = slow.with(Settings.workload(10, Settings.millis(1)));
        var run =
                new TestRun(model, 1)
                        .at(1_000_000, new Crash(List.of(), anyOneNode()))
                        .until(999_000);
        assertThat(run.trace().stream().filter(it -> it.what() instanceof OperationRejected))
                .hasSizeBetween(60, 140)
                .allSatisfy(it -> assertThat(it.time().nanos() / 1e9).isBetween(420.0, 430.0));
    }

    private static Selector anyOneNode() {
        return Selector.of(Mode.ONE);
    }

    /// So runs with and without it can be compared.
    @Test
    void enablingPredictionDoesNotChangeTheTargetsOfFaults() {
        var blind = settings(20, "recall", Probability.NEVER);
        var targets = runAndListInjectedFaults(new TestRun(blind));
        assertThat(targets)
                .hasSize(10)
                .isEqualTo(runAndListInjectedFaults(new TestRun(Settings.of(20))));
    }

    private static List<FaultInjected> runAndListInjectedFaults(TestRun run) {
        for (int i = 1; i <= 10; i++) {
            run.during(i * 10_000L, i * 10_000L + 5000, new Crash(List.of(), anyOneNode()));
        }
        return run.until(200_000).trace().all(FaultInjected.class).toList();
    }

    /// Of a hundred failures eighty are foreseen, and as many alarms are false.
    @Test
    @Tag("slow")
    @Tag("precision")
    void theOracleAchievesItsConfiguredRecallAndPrecision() {
        var runs = Replications.run(10, 26, seed -> runHundredPartitions(0.8, 0.5, seed));
        var avoided = Replications.of(runs, run -> run.count(FailureAvoided.class));
        var missed = Replications.of(runs, run -> run.count(FailureMissed.class));
        var moves = Replications.of(runs, run -> run.count(MoveFinished.class));
        assertThat(avoided.judge(80, 0.08)).as("%s", avoided).isEqualTo(Verdict.AGREES);
        assertThat(missed.judge(20, 0.3)).as("%s", missed).isEqualTo(Verdict.AGREES);
        assertThat(moves.judge(160, 0.08)).as("%s", moves).isEqualTo(Verdict.AGREES);
        // Negative control: more of the alarms come true.
        var better =
                Replications.of(
                        10, 26, seed -> finishedMoves(runHundredPartitions(0.8, 0.6, seed)));
        assertThat(better.judge(160, 1)).as("%s", better).isEqualTo(Verdict.DISAGREES);
    }

    private static double finishedMoves(TestRun run) {
        return run.count(MoveFinished.class);
    }

    private static TestRun runHundredPartitions(double recall, double precision, long seed) {
        var settings =
                settings(
                        100,
                        "recall",
                        new Probability(recall),
                        "precision",
                        new Probability(precision),
                        "interval",
                        Duration.ofSeconds(20),
                        "lead",
                        Settings.millis(20_000));
        var run = new TestRun(settings.withoutMessages(), seed);
        for (int i = 0; i < 100; i++) {
            var crash = new Crash(List.of(), Selector.of(new NodeId("n" + i)));
            run.during(50_000L * (i + 1), 50_000L * (i + 1) + 10_000, crash);
        }
        return run.until(5_020_000);
    }

    /// A move costs c requests and a failure f. With precision p there are r / p moves for each
    /// failure, r being the recall, and r failures are avoided: that pays if p is more than c / f.
    @Test
    @Tag("extended")
    void predictionPaysOffAboveTheClosedFormBreakEvenPrecision() {
        int takes = 3;
        double move = takes * REQUESTS_PER_SECOND;
        double failure = failedRequests(Optional.empty()) / FAILURE_COUNT;
        double breakEven = move / failure;
        assertThat(breakEven).isBetween(0.4, 0.6);
        for (double precision : new double[] {breakEven / 2, Math.min(1, breakEven * 2)}) {
            double lost = failedRequests(Optional.of(predictor(precision, takes)));
            double expected = FAILURE_COUNT * move / precision;
            assertThat(lost).isBetween(0.8 * expected, 1.2 * expected);
            assertThat(lost > failure * FAILURE_COUNT).isEqualTo(precision < breakEven);
            // Negative control: moves of half the length, by the same closed form.
            assertThat(failedRequests(Optional.of(predictor(precision, takes / 2.0))))
                    .isLessThan(0.7 * expected);
        }
    }

    private static final int FAILURE_COUNT = 15;
    private static final int REQUESTS_PER_SECOND = 10;

    private static Prediction predictor(double precision, double seconds) {
        return RecordCopier.in(
                PERFECT_PREDICTION,
                "interval",
                Duration.ofSeconds(1),
                "lead",
                Settings.millis(10_000),
                "precision",
                new Probability(precision),
                "takes",
                Optional.of(Settings.millis(1000 * seconds)));
    }

    /// How many requests fail while machines crash one after the other, and recoveries bring them
    /// back.
    private static double failedRequests(Optional<Prediction> prediction) {
        var clients =
                new ClientSettings(
                        Duration.ofSeconds(1),
                        0,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        var workload =
                RecordCopier.in(
                        Settings.workload(REQUESTS_PER_SECOND, Settings.millis(1)),
                        "clients",
                        Optional.of(clients));
        var model =
                Settings.of(4).withHeartbeats().protocol("prediction", prediction).with(workload);
        var run = new TestRun(RecordCopier.in(model, "observeMessages", false), 1);
        for (int i = 0; i < FAILURE_COUNT; i++) {
            long at = 60_000L * (i + 1);
            run.during(at, at + 30_000, new Crash(List.of(), anyOneNode()));
        }
        return run.until(60_000L * (FAILURE_COUNT + 1)).count(RequestFailed.class);
    }

    @Test
    void aPrecisionOfZeroIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> RecordCopier.in(PERFECT_PREDICTION, "precision", Probability.NEVER))
                .withMessageContaining("precision must be above 0%");
    }

    /// A disk is slow from 5 to 30 minutes, and its machine fails after 20.
    private static TestRun runWithSlowDisk(double slowest) {
        OwnPredictor predictor =
                () -> telemetry -> telemetry.disk().toMillis() > slowest ? 0.9 : 0.1;
        var slow = new SlowDisk(Selector.of(new NodeId("n1")), 5);
        return new TestRun(settings(3, "predictor", Optional.of(predictor)))
                .during(300_000, 1_800_000, slow)
                .at(1_200_000, CRASH_N1)
                .until(2_400_000);
    }

    /// What is measured at 5 min is read at 6, and the next machine has a disk in order.
    @Test
    void aCustomPredictorDecidesFromNodeTelemetry() {
        assertThat(
                        runWithSlowDisk(3)
                                .brief(what ->
                                        what instanceof PredictionObserved
                                                && !(what instanceof MachineMeasured)))
                .containsExactly(
                        "360000 MoveBegun n1",
                        "360100 MoveFinished n1 100",
                        "1200000 FailureAvoided n1");
        assertThat(runWithSlowDisk(8).brief(MoveFinished.class, FailureMissed.class))
                .containsExactly("1200000 FailureMissed n1");
        OwnPredictor any = () -> _ -> 0;
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        RecordCopier.in(
                                PERFECT_PREDICTION,
                                "recall",
                                new Probability(0.5),
                                "predictor",
                                Optional.of(any)))
                .withMessageContaining("apply only to the oracle");
    }
}

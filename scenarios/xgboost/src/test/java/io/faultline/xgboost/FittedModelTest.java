package io.faultline.xgboost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.faultline.model.observation.PredictionObserved.FailureAvoided;
import io.faultline.model.observation.PredictionObserved.FailureMissed;
import io.faultline.model.observation.PredictionObserved.MoveBegun;
import io.faultline.scenario.Judge;
import io.faultline.scenario.Run;
import io.faultline.scenario.ScenarioParser;

import ml.dmlc.xgboost4j.java.XGBoostError;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A model that has seen ten runs foresees the failures of ten others.
class FittedModelTest {

    private static final Path SCENARIO = Path.of("wearing-out.yaml");

    @TempDir private static Path folder;

    private static List<TrainingExample> examples;

    @BeforeAll
    static void train() throws XGBoostError {
        examples = Training.examples(Training.scenario(SCENARIO), LongStream.rangeClosed(1, 10));
        Training.fit(examples).saveModel(folder.resolve("model.json").toString());
    }

    /// What came of the alarms in runs that no model has seen.
    private record Found(long moves, long avoided, long missed) {

        static Found of(Path model) {
            var scenario =
                    new ScenarioParser(Judge.VOCABULARY)
                            .parse(SCENARIO, Map.of("protocol.prediction.predictor", kind(model)));
            long moves = 0;
            long avoided = 0;
            long missed = 0;
            for (long seed = 101; seed <= 110; seed++) {
                var trace = Run.of(scenario.withSeed(seed), "", "").result().trace();
                moves += trace.all(MoveBegun.class).count();
                avoided += trace.all(FailureAvoided.class).count();
                missed += trace.all(FailureMissed.class).count();
            }
            return new Found(moves, avoided, missed);
        }

        double precision() {
            return (double) avoided / moves;
        }

        double recall() {
            return (double) avoided / (avoided + missed);
        }
    }

    private static String kind(Path model) {
        return "{ class: " + FittedModel.class.getName() + ", file: '" + model + "' }";
    }

    @Test
    void theTrainedModelExceedsTheRecallAndPrecisionThresholds() {
        var found = Found.of(folder.resolve("model.json"));
        assertThat(found.avoided() + found.missed()).isEqualTo(70);
        assertThat(found.recall()).isGreaterThan(0.8);
        assertThat(found.precision()).isGreaterThan(0.6);
    }

    /// Negative control: what was measured says nothing if failures are labelled as others.
    @Test
    void aModelTrainedOnShuffledLabelsHasLowRecall() throws XGBoostError {
        var shuffled =
                IntStream.range(0, examples.size())
                        .mapToObj(i ->
                                new TrainingExample(
                                        examples.get(i).telemetry(),
                                        examples.get((i * 7919 + 13) % examples.size()).fails()))
                        .toList();
        var file = folder.resolve("nonsense.json");
        Training.fit(shuffled).saveModel(file.toString());
        assertThat(Found.of(file).recall()).isLessThan(0.2);
    }

    @Test
    void trainingAndRunsWithTheTrainedModelAreDeterministic() throws IOException, XGBoostError {
        var again = folder.resolve("again.json");
        Training.fit(examples).saveModel(again.toString());
        assertThat(again).hasSameBinaryContentAs(folder.resolve("model.json"));

        var scenario =
                new ScenarioParser(Judge.VOCABULARY)
                        .parse(SCENARIO, Map.of("protocol.prediction.predictor", kind(again)));
        assertThat(Run.of(scenario, "", "").result().fingerprint())
                .isEqualTo(Run.of(scenario, "", "").result().fingerprint());
        assertThat(Files.size(again)).isPositive();
    }

    @Test
    void aMissingModelOrTrainingDataWithoutFailuresIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new FittedModel("nowhere.json"))
                .withMessageContaining("create one with io.faultline.xgboost.Training");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Training.fit(List.of()))
                .withMessageContaining("must have crashes or wipes");
    }
}

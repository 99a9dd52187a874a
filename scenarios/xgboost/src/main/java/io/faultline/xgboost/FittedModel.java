package io.faultline.xgboost;

import io.faultline.model.Setting;
import io.faultline.model.prediction.OwnPredictor;
import io.faultline.model.prediction.Telemetry;

import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoost;
import ml.dmlc.xgboost4j.java.XGBoostError;

import java.nio.file.Files;
import java.nio.file.Path;

/// A custom failure predictor that scores a simulated machine's telemetry with an XGBoost model
/// (gradient-boosted trees). [Training] fits the model to the telemetry of other runs.
public record FittedModel(@Setting("the model file written by Training") String file)
        implements OwnPredictor {

    public FittedModel {
        if (!Files.isReadable(Path.of(file))) {
            throw new IllegalArgumentException(
                    "no model found in '"
                            + file
                            + "'; create one with io.faultline.xgboost.Training");
        }
    }

    /// Loads a separate model for each run, since runs may execute in parallel.
    @Override
    public Judge begin() {
        try {
            var model = XGBoost.loadModel(file);
            model.setParam("nthread", 1);
            return telemetry -> risk(model, telemetry);
        } catch (XGBoostError e) {
            throw new IllegalArgumentException(
                    "'" + file + "' is not a valid model: " + e.getMessage(), e);
        }
    }

    private static double risk(Booster model, Telemetry telemetry) {
        try {
            var row =
                    new DMatrix(
                            TrainingExample.features(telemetry),
                            1,
                            TrainingExample.FEATURES,
                            Float.NaN);
            try {
                return model.predict(row)[0][0];
            } finally {
                row.dispose();
            }
        } catch (XGBoostError e) {
            throw new IllegalStateException(e);
        }
    }
}

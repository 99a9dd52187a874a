package io.faultline.xgboost;

import io.faultline.model.prediction.OwnPredictor;

/// A failure predictor that always reports zero risk. [Training] uses it to generate data in which
/// no failure is prevented by a prediction.
public record Onlooker() implements OwnPredictor {

    @Override
    public Judge begin() {
        return _ -> 0;
    }
}

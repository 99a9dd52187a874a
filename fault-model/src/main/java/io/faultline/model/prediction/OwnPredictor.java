package io.faultline.model.prediction;

import io.faultline.model.Door;

/// Extension point for custom failure predictors, which replace the [Oracle] and estimate a
/// machine's risk of failure from its [Telemetry].
///
/// An implementation is a record. A scenario file names its class and sets its components:
/// `prediction: { predictor: { class: com.acme.Smart, hours: 3 } }`.
@Door
public interface OwnPredictor {

    /// Creates the estimator for one node in one run.
    Judge begin();

    /// Estimates a machine's risk of failure.
    @FunctionalInterface
    interface Judge {

        /// The probability, from 0 to 1, that the machine fails within the configured horizon.
        double risk(Telemetry telemetry);
    }
}

package io.faultline.xgboost;

import io.faultline.kernel.Trace;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.PredictionObserved.FailureMissed;
import io.faultline.model.observation.PredictionObserved.MachineMeasured;
import io.faultline.model.prediction.Telemetry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// A labelled training example for the XGBoost failure predictor: one telemetry sample of a
/// simulated machine, and whether that machine actually failed soon afterwards.
record TrainingExample(Telemetry telemetry, boolean fails) {

    static final int FEATURES = 6;

    private static final float NANOS_PER_MILLISECOND = 1e6f;

    /// Extracts all examples from the trace of a run.
    ///
    /// @param horizon how soon after a sample a failure must occur to label the sample positive
    static List<TrainingExample> of(Trace trace, Duration horizon) {
        var examples = new ArrayList<TrainingExample>();
        var failures = new HashMap<NodeId, Long>(); // never iterated
        for (int i = trace.size() - 1; i >= 0; i--) {
            long now = trace.get(i).time().nanos();
            switch (trace.get(i).what()) {
                case FailureMissed(var node) -> failures.put(node, now);
                case MachineMeasured seen -> {
                    var next = failures.get(seen.node());
                    boolean fails = next != null && next - now <= horizon.toNanos();
                    examples.add(new TrainingExample(Telemetry.of(seen), fails));
                }
                default -> {}
            }
        }
        return examples;
    }

    /// The feature vector of a telemetry sample, with durations in milliseconds.
    static float[] features(Telemetry telemetry) {
        return new float[] {
            milliseconds(telemetry.disk()),
            milliseconds(telemetry.meanDisk()),
            milliseconds(telemetry.slowestDisk()),
            telemetry.diskErrors(),
            milliseconds(telemetry.work()),
            milliseconds(telemetry.slowestWork())
        };
    }

    private static float milliseconds(Duration time) {
        return time.toNanos() / NANOS_PER_MILLISECOND;
    }
}

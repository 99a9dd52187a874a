package io.faultline.model.prediction;

import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.PredictionObserved.MachineMeasured;

import java.time.Duration;

/// A node's recent measurements of its machine, as input to a failure predictor: the latency of a
/// small disk write and of one millisecond of CPU work.
///
/// @param disk the latency of the last write
/// @param meanDisk the mean of the last ten writes
/// @param slowestDisk the maximum of the last ten writes
/// @param diskErrors how many of the last ten writes failed
/// @param work the latency of the last CPU measurement
/// @param slowestWork the maximum of the last ten CPU measurements
public record Telemetry(
        Duration disk,
        Duration meanDisk,
        Duration slowestDisk,
        int diskErrors,
        Duration work,
        Duration slowestWork) {

    /// Extracts the telemetry from a recorded observation.
    public static Telemetry of(MachineMeasured seen) {
        return new Telemetry(
                seen.disk(),
                seen.meanDisk(),
                seen.slowestDisk(),
                seen.diskErrors(),
                seen.work(),
                seen.slowestWork());
    }

    MachineMeasured toObservation(NodeId node) {
        return new MachineMeasured(
                node, disk, meanDisk, slowestDisk, diskErrors, work, slowestWork);
    }
}

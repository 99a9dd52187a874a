package io.faultline.model.observation;

import static io.faultline.model.observation.Sentence.Topic.RECOVERY;
import static io.faultline.model.observation.Sentence.Topic.TRUTH;

import io.faultline.model.Definition;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OfPart;
import io.faultline.model.observation.Observed.Traffic;

import java.time.Duration;

/// Trace events about failure prediction: machine telemetry, preventive moves of nodes, and whether
/// each failure was avoided.
public sealed interface PredictionObserved extends OfPart {

    @Definition("a node reports measurements of its machine, which the failure predictor evaluates")
    record MachineMeasured(
            NodeId node,
            Duration disk,
            Duration meanDisk,
            Duration slowestDisk,
            int diskErrors,
            Duration work,
            Duration slowestWork)
            implements PredictionObserved, Traffic {}

    /// A node's machine is predicted to fail. The node moves to another machine, and rejects
    /// operations until the move is complete.
    @Definition("a node starts moving off a machine that is predicted to fail")
    @Sentence(
            about = RECOVERY,
            value = "{node} starts moving off its machine, which is predicted to fail")
    record MoveBegun(NodeId node) implements PredictionObserved {}

    @Definition("a node finishes moving to another machine")
    @Sentence(about = RECOVERY, value = "{node} runs on another machine after {took}")
    record MoveFinished(NodeId node, Duration took) implements PredictionObserved {}

    @Definition("a machine fails after its node has moved off it")
    @Sentence(about = TRUTH, value = "the machine that {node} moved off fails")
    record FailureAvoided(NodeId node) implements PredictionObserved {}

    @Definition("a machine fails while its node is still on it")
    record FailureMissed(NodeId node) implements PredictionObserved {}
}

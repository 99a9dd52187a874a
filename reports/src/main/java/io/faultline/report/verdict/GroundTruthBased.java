package io.faultline.report.verdict;

/// Marks invariants and diagnoses that depend only on the simulation's ground truth or on the whole
/// system, not on one controller's view of the cluster. A check that compares controllers names
/// each of them.
public interface GroundTruthBased {}

/// Trace replay. One reader passes over a run's trace and tracks the cluster's state for metrics,
/// invariants and charts: which nodes are down, the controller's view, and the current leader.
package io.faultline.report.course;

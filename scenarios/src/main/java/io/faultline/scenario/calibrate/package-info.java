/// Calibration: compares latencies measured in a real system with those that a scenario predicts,
/// and suggests timeouts that would explain a difference.
package io.faultline.scenario.calibrate;

/// The checks that compute a finished run's verdict: the scenario's expectations and thresholds,
/// and the built-in checks for client progress, faults without effect, start-up failures, stuck
/// threads and unexpected severe findings.
package io.faultline.scenario.judge;

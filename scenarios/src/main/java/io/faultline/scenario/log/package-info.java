/// The logs of simulated programs: writes `hosts/` in a run's results directory, and reconstructs
/// log lines from the run's trace or its `events.ndjson`.
package io.faultline.scenario.log;

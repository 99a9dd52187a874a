/// The logs of programs: writes `hosts/` in the results of a run, and reads lines back from its
/// trace or its `events.ndjson`.
package io.faultline.scenario.log;

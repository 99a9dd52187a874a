/// The checks that `Judge` applies to every finished run, whatever its scenario expects: faults
/// without effect, programs that failed to start, stuck threads and unmentioned severe findings.
package io.faultline.scenario.judge;

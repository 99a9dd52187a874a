/// Executes one simulation. A `SimulationRunner` takes a scenario and returns a `SimulationOutput`,
/// either in this JVM or in a worker JVM with the patched JDK.
///
/// The limits that end a simulation early and the determinism check belong here too. Verdicts do
/// not.
package io.faultline.scenario.execution;

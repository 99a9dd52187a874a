/// The `sweep` campaign: runs a scenario for each combination of varied settings, and reports their
/// influence.
package io.faultline.scenario.sweep;

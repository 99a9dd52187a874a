/// Presets: named sets of model settings that reproduce the failure detection and recovery of real
/// systems, optionally derived from those systems' own configuration files.
package io.faultline.scenario.preset;

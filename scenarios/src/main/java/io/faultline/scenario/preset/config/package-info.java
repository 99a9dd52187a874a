/// Readers for the configuration files of real systems, one for each format. They turn a file into
/// keys and values with their positions, and know nothing of presets.
package io.faultline.scenario.preset.config;

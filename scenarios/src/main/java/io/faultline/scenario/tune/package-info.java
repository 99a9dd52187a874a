/// The `tune` campaign: finds the settings that meet given goals at the lowest cost, and tests
/// whether they are significantly better than the current settings.
package io.faultline.scenario.tune;

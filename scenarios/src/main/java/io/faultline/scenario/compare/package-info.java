/// Compares two stored runs, searches or sweeps, and tests their differences for significance.
package io.faultline.scenario.compare;

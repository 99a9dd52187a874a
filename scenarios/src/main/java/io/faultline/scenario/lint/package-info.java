/// The scenario linter, which finds contradictory settings by arithmetic, without running anything.
package io.faultline.scenario.lint;

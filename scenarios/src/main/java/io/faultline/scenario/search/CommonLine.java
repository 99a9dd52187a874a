package io.faultline.scenario.search;

import io.faultline.report.text.Quantity;

/// The log record that characterises a group of failures.
///
/// @param text as the group's first run has it; a second line is its root cause
/// @param passingRunsWithIt how many passing runs have it too
/// @param passingRuns the number of passing runs
public record CommonLine(String text, int passingRunsWithIt, int passingRuns) {

    /// For example `in 2 of 209 passing runs`.
    String rarity() {
        return "in %s of %s"
                .formatted(
                        passingRunsWithIt == 0 ? "none" : Quantity.count(passingRunsWithIt),
                        Quantity.count(passingRuns, "passing run"));
    }
}

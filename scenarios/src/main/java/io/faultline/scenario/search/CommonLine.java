package io.faultline.scenario.search;

import io.faultline.report.text.Quantity;

/// The log record that characterises a group of failing runs in a search: common to those runs and
/// rare in passing runs.
///
/// @param text the record as logged by the group's first run; a second line gives its root cause
/// @param passingRunsWithIt the number of passing runs that also logged the record
/// @param passingRuns the number of passing runs
public record CommonLine(String text, int passingRunsWithIt, int passingRuns) {

    /// For example `in 2 of 209 passing runs`.
    String describeRarity() {
        return "in %s of %s"
                .formatted(
                        passingRunsWithIt == 0 ? "none" : Quantity.count(passingRunsWithIt),
                        Quantity.count(passingRuns, "passing run"));
    }
}

package io.faultline.scenario.watch;

import io.faultline.scenario.format.Problem;

import java.util.List;

/// The state of watch mode as shown in the browser: whether the scenario is being read, is running,
/// has finished or is invalid.
///
/// @param change a version number that increases with every update
/// @param runs the number of runs that have produced a report; the latest is shown
/// @param tone `held`, `violated`, `inconclusive`, or `neutral` during a run
/// @param headline the current activity, or the result
/// @param details the progress, or the time taken
/// @param problems the errors in the scenario
record WatchStatus(
        long change,
        long runs,
        String tone,
        String headline,
        String details,
        List<Problem> problems) {

    /// The next status.
    WatchStatus then(String tone, String headline, String details, List<Problem> problems) {
        return new WatchStatus(change + 1, runs, tone, headline, details, problems);
    }

    /// The next status, after a run that has produced a report.
    WatchStatus withPage(String tone, String headline, String details, List<Problem> problems) {
        return new WatchStatus(change + 1, runs + 1, tone, headline, details, problems);
    }

    /// The same status with updated progress.
    WatchStatus with(String progress) {
        return new WatchStatus(change, runs, tone, headline, progress, problems);
    }
}

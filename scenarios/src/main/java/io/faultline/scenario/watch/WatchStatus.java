package io.faultline.scenario.watch;

import io.faultline.scenario.format.Problem;

import java.util.List;

/// The state of watch mode as shown in the browser: whether the scenario is being read, is running,
/// has finished or is invalid.
///
/// @param revision a version number that increases with every update
/// @param reportCount the number of runs that have produced a report; the latest is shown
/// @param tone `held`, `violated`, `inconclusive`, or `neutral` during a run
/// @param headline the current activity, or the result
/// @param details the progress, or the time taken
/// @param problems the errors in the scenario
record WatchStatus(
        long revision,
        long reportCount,
        String tone,
        String headline,
        String details,
        List<Problem> problems) {

    /// The next status.
    WatchStatus next(String tone, String headline, String details, List<Problem> problems) {
        return new WatchStatus(revision + 1, reportCount, tone, headline, details, problems);
    }

    /// The next status, after a run that has produced a report.
    WatchStatus nextWithReport(
            String tone, String headline, String details, List<Problem> problems) {
        return new WatchStatus(revision + 1, reportCount + 1, tone, headline, details, problems);
    }

    /// The same status with updated progress.
    WatchStatus withProgress(String progress) {
        return new WatchStatus(revision, reportCount, tone, headline, progress, problems);
    }
}

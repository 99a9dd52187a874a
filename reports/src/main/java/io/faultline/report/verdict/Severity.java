package io.faultline.report.verdict;

/// The severity of a problem found in a run, by its impact on the system's users, worst first.
public enum Severity {
    /// Data is lost or incorrect.
    DATA,
    /// The problem persists at the end of the run and shows no sign of ending.
    FOR_GOOD,
    /// Some clients were temporarily not served.
    SERVICE,
    /// No impact yet, but it may lead to one of the others.
    RISK
}

package io.faultline.report.impact;

/// The way in which a shard's outage ended, as shown in the impact report's "service back" column.
public enum ServiceBack {
    /// There was no outage.
    UNINTERRUPTED,
    /// The system or an operator restored service without waiting for the fault to end.
    RECOVERED,
    /// Service returned only after the fault had ended: the outage is not a recovery time.
    FAULT_ENDED,
    /// Another fault prolonged the outage, and is charged with the rest.
    OVERLAPPED,
    /// The outage lasted to the end of the run.
    NEVER
}

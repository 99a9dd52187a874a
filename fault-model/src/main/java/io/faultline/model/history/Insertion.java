package io.faultline.model.history;

/// Annotates a call of SQL with an `INSERT` whose whole text is known, and its reply.
public enum Insertion {
    /// It adds its rows whenever it succeeds.
    UNCONDITIONAL,

    /// An upsert, or an insert of what is missing.
    CONDITIONAL
}

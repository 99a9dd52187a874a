package io.faultline.model.leadership;

/// Where a leader's cluster state is stored, which determines how its successor obtains it.
public enum State {
    /// Members keep copies in memory. A restarted member has none until it hears from a leader; if
    /// it becomes leader before that, it queries the others.
    REPLICATED,
    /// Members keep copies on disk.
    DURABLE,
    /// There are no copies: each new leader queries the other members.
    REBUILT
}

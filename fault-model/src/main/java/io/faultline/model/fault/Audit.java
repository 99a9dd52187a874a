package io.faultline.model.fault;

import java.util.OptionalLong;

/// Has clients compare the whole state of a system with their acknowledged writes, between
/// episodes.

public interface Audit {

    /// @param settledNanos since when no fault has had an effect
    void request(long settledNanos);

    /// Whether all clients have found the state intact since the last request.
    boolean hasPassed();

    /// Whether it fails while an acknowledged write is missing, as it is while its job is leased.
    boolean findsMissingWrites();

    /// How long it takes for each call of the clients to recur, if the audit sets their pace.
    OptionalLong roundNanos();
}

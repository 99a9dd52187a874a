package io.faultline.model.migration;

import io.faultline.kernel.Timer;
import io.faultline.model.network.MigrationMessage.Proposal;

import java.util.Optional;

/// A participant's record of a bucket migration for which it has voted yes in two-phase commit. The
/// migration is in doubt until the owner's decision arrives.
final class PreparedMigration {

    final Proposal proposal;
    final long preparedAt;
    Optional<Timer> inquiryTimer = Optional.empty();

    /// @param preparedAt the time of the vote, in nanoseconds of virtual time
    PreparedMigration(Proposal proposal, long preparedAt) {
        this.proposal = proposal;
        this.preparedAt = preparedAt;
    }

    /// Whether the owner has made a newer proposal for the same epoch, which implies that this one
    /// was aborted. A proposal for a later epoch implies nothing: this one may have committed.
    boolean isSupersededBy(Proposal other) {
        return other.owner().equals(proposal.owner())
                && other.bucket().epoch() == proposal.bucket().epoch()
                && other.number() > proposal.number();
    }

    void cancelInquiryTimer() {
        inquiryTimer.ifPresent(Timer::cancel);
        inquiryTimer = Optional.empty();
    }
}

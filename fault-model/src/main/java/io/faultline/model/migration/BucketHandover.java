package io.faultline.model.migration;

import io.faultline.kernel.Timer;
import io.faultline.model.cluster.Bucket;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.MigrationMessage.Proposal;

import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The owner's record of one outgoing bucket migration. The proposal and the commit decision are
/// durable; the set of awaited responses is lost in a crash.
final class BucketHandover {

    final Proposal proposal;
    final long since;
    boolean isCommitted;

    final SortedSet<PartitionId> awaited = new TreeSet<>();
    boolean isBeingDecided;

    /// Whether a timeout counts as success.
    boolean isAssumedDone;

    Optional<Timer> patience = Optional.empty();

    /// @param since when the migration was requested, in nanoseconds of virtual time
    BucketHandover(Proposal proposal, long since) {
        this.proposal = proposal;
        this.since = since;
        awaitAll();
    }

    Bucket bucket() {
        return proposal.bucket();
    }

    PartitionId to() {
        return proposal.bucket().owner();
    }

    /// Awaits a response from every other shard that will own or replicate the bucket.
    void awaitAll() {
        proposal.bucket()
                .parties()
                .filter(it -> !it.equals(proposal.owner()))
                .forEach(awaited::add);
    }

    void forgetAnswers() {
        patience.ifPresent(Timer::cancel);
        patience = Optional.empty();
        isBeingDecided = false;
        awaited.clear();
    }
}

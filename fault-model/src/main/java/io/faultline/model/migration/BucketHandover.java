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
    final long startedAt;
    boolean isCommitted;

    final SortedSet<PartitionId> awaitedShards = new TreeSet<>();
    boolean isBeingDecided;

    /// Whether a timeout counts as success.
    boolean isTimeoutSuccess;

    Optional<Timer> timeoutTimer = Optional.empty();

    /// @param startedAt when the migration was requested, in nanoseconds of virtual time
    BucketHandover(Proposal proposal, long startedAt) {
        this.proposal = proposal;
        this.startedAt = startedAt;
        awaitAllParticipants();
    }

    Bucket bucket() {
        return proposal.bucket();
    }

    PartitionId newOwner() {
        return proposal.bucket().owner();
    }

    /// Awaits a response from every other shard that will own or replicate the bucket.
    void awaitAllParticipants() {
        proposal.bucket()
                .involvedShards()
                .filter(it -> !it.equals(proposal.owner()))
                .forEach(awaitedShards::add);
    }

    void clearAwaitedResponses() {
        timeoutTimer.ifPresent(Timer::cancel);
        timeoutTimer = Optional.empty();
        isBeingDecided = false;
        awaitedShards.clear();
    }
}

package io.faultline.model.recovery;

import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.Message;

import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Makes the coordinator replicate each decision to recover a shard before acting on it. The
/// recovery starts once a majority of the shards has acknowledged: one round trip later, or never
/// if no majority is reachable.
final class RecoveryApproval {

    private final int shardCount;
    private final CoordinatorContext context;
    private final SortedMap<Long, Question> pendingRequests = new TreeMap<>();
    private long lastRequestNumber;

    /// @param shard the shard to recover
    private record Question(
            PartitionId shard, Set<PartitionId> acknowledgedBy, Runnable onApproved) {}

    /// @param earlier an upper bound on the request numbers of earlier terms
    RecoveryApproval(int shardCount, CoordinatorContext context, long earlier) {
        this.shardCount = shardCount;
        this.context = context;
        this.lastRequestNumber = earlier;
    }

    /// Asks all shards, and runs the action once a majority has acknowledged.
    void requestApproval(PartitionId about, Runnable then) {
        pendingRequests.put(++lastRequestNumber, new Question(about, new HashSet<>(), then));
        sendRequest(lastRequestNumber);
    }

    private void sendRequest(long number) {
        for (int rank = 0; rank < shardCount; rank++) {
            var voter = new PartitionId(rank);
            context.send(voter, new Message.NoteRecovery(voter, number));
        }
    }

    /// Counts a shard's acknowledgement.
    void onAck(PartitionId voter, long number) {
        var question = pendingRequests.get(number);
        if (question != null
                && question.acknowledgedBy.add(voter)
                && question.acknowledgedBy.size() > shardCount / 2) {
            pendingRequests.remove(number);
            context.call(
                    new Callback("begin the recovery of", question.shard, question.onApproved));
        }
    }

    /// Resends all open requests after a restart of the coordinator, which may have lost responses.
    void onCoordinatorRestarted() {
        pendingRequests.keySet().forEach(this::sendRequest);
    }
}

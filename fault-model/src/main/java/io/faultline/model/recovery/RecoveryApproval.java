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

    private final int partitions;
    private final CoordinatorContext context;
    private final SortedMap<Long, Question> open = new TreeMap<>();
    private long last;

    /// @param about the shard to recover
    private record Question(PartitionId about, Set<PartitionId> notedBy, Runnable then) {}

    /// @param earlier an upper bound on the request numbers of earlier terms
    RecoveryApproval(int partitions, CoordinatorContext context, long earlier) {
        this.partitions = partitions;
        this.context = context;
        this.last = earlier;
    }

    /// Asks all shards, and runs the action once a majority has acknowledged.
    void seek(PartitionId about, Runnable then) {
        open.put(++last, new Question(about, new HashSet<>(), then));
        ask(last);
    }

    private void ask(long number) {
        for (int rank = 0; rank < partitions; rank++) {
            var voter = new PartitionId(rank);
            context.send(voter, new Message.NoteRecovery(voter, number));
        }
    }

    /// Counts a shard's acknowledgement.
    void noted(PartitionId voter, long number) {
        var question = open.get(number);
        if (question != null
                && question.notedBy.add(voter)
                && question.notedBy.size() > partitions / 2) {
            open.remove(number);
            context.call(new Callback("begin the recovery of", question.about, question.then));
        }
    }

    /// Resends all open requests after a restart of the coordinator, which may have lost responses.
    void restarted() {
        open.keySet().forEach(this::ask);
    }
}

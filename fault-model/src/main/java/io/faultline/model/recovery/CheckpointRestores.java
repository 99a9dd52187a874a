package io.faultline.model.recovery;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Turn;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.network.CheckpointMessage.Restore;
import io.faultline.model.network.CheckpointMessage.Restored;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The coordinator's side of recovery from a checkpoint. It asks a shard to restore its state once
/// its node is up, asks again if the node restarts, and tracks the response.
final class CheckpointRestores {

    private final CoordinatorContext context;
    private final Map<PartitionId, Question> requests = new HashMap<>(); // never iterated
    private long requestCount;

    /// The latest request to a shard, and its response.
    private static final class Question {
        private final long requestNumber;
        private Optional<Boolean> answer = Optional.empty();
        private Optional<Runnable> whenComplete = Optional.empty();

        Question(long requestNumber) {
            this.requestNumber = requestNumber;
        }
    }

    CheckpointRestores(CoordinatorContext context) {
        this.context = context;
    }

    /// Notes that a shard must restore its state as soon as its node is up.
    void requireRestore(PartitionId partition) {
        requests.put(partition, new Question(++requestCount));
    }

    /// Sends the pending request, if any, now that the shard's node is up.
    void sendPendingRequest(PartitionId partition) {
        if (requests.containsKey(partition)) {
            sendRequest(partition);
        }
    }

    private void sendRequest(PartitionId partition) {
        context.send(partition, new Restore(partition, requests.get(partition).requestNumber));
    }

    /// Resends an unanswered request to a shard that has restarted.
    void onShardRestarted(PartitionId partition) {
        var question = requests.get(partition);
        if (question != null && question.answer.isEmpty()) {
            sendRequest(partition);
        }
    }

    void onResponse(Restored answer) {
        var question = requests.get(answer.partition());
        if (question != null && question.requestNumber == answer.number()) {
            question.answer = Optional.of(answer.succeeded());
            question.whenComplete.ifPresent(
                    call -> Kronos.after(0, Turn.DELIVERY.of(answer.partition()), call));
            question.whenComplete = Optional.empty();
        }
    }

    /// Whether no response is outstanding from a shard. If one is, `whenComplete` runs when it
    /// arrives.
    boolean isCompleteElseNotify(PartitionId partition, Runnable whenComplete) {
        var question = requests.get(partition);
        if (question == null || question.answer.isPresent()) {
            return true;
        }
        question.whenComplete = Optional.of(whenComplete);
        return false;
    }

    /// Whether a shard has reported that it cannot restore its state.
    boolean hasFailed(PartitionId partition) {
        var question = requests.get(partition);
        return question != null && question.answer.equals(Optional.of(false));
    }

    /// Forgets the request at the end of an attempt, so that a late response is ignored.
    void endAttempt(PartitionId partition) {
        requests.remove(partition);
    }
}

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
    private final Map<PartitionId, Question> questions = new HashMap<>(); // never iterated
    private long asked;

    /// The latest request to a shard, and its response.
    private static final class Question {
        private final long number;
        private Optional<Boolean> answer = Optional.empty();
        private Optional<Runnable> waiting = Optional.empty();

        Question(long number) {
            this.number = number;
        }
    }

    CheckpointRestores(CoordinatorContext context) {
        this.context = context;
    }

    /// Notes that a shard must restore its state as soon as its node is up.
    void await(PartitionId partition) {
        questions.put(partition, new Question(++asked));
    }

    /// Sends the pending request, if any, now that the shard's node is up.
    void begin(PartitionId partition) {
        if (questions.containsKey(partition)) {
            ask(partition);
        }
    }

    private void ask(PartitionId partition) {
        context.send(partition, new Restore(partition, questions.get(partition).number));
    }

    /// Resends an unanswered request to a shard that has restarted.
    void joined(PartitionId partition) {
        var question = questions.get(partition);
        if (question != null && question.answer.isEmpty()) {
            ask(partition);
        }
    }

    void answered(Restored answer) {
        var question = questions.get(answer.partition());
        if (question != null && question.number == answer.number()) {
            question.answer = Optional.of(answer.succeeded());
            question.waiting.ifPresent(
                    call -> Kronos.after(0, Turn.DELIVERY.of(answer.partition()), call));
            question.waiting = Optional.empty();
        }
    }

    /// Whether no response is outstanding from a shard. If one is, `whenComplete` runs when it
    /// arrives.
    boolean isComplete(PartitionId partition, Runnable whenComplete) {
        var question = questions.get(partition);
        if (question == null || question.answer.isPresent()) {
            return true;
        }
        question.waiting = Optional.of(whenComplete);
        return false;
    }

    /// Whether a shard has reported that it cannot restore its state.
    boolean hasFailed(PartitionId partition) {
        var question = questions.get(partition);
        return question != null && question.answer.equals(Optional.of(false));
    }

    /// Forgets the request at the end of an attempt, so that a late response is ignored.
    void over(PartitionId partition) {
        questions.remove(partition);
    }
}

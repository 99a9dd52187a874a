package io.faultline.model.peer;

import io.faultline.model.Definition;
import io.faultline.model.network.OperationLog;

import java.util.Comparator;
import java.util.SortedMap;

/// Which log stays if peers that were separated have different ones.
public enum ForkChoice {
    @Definition("the longest log; ties go to the log that most peers hold")
    SEQUENCE_FIRST,
    @Definition("the log that most peers hold; ties go to the longest")
    MAJORITY_FIRST;

    /// Whose log stays.
    ///
    /// @param logs by the positions of their peers, of which the lowest wins if all else is equal
    int choose(SortedMap<Integer, OperationLog> logs) {
        Comparator<Integer> byLength = Comparator.comparingInt(peer -> logs.get(peer).length());
        Comparator<Integer> byVotes =
                Comparator.comparingLong(peer -> votes(logs, logs.get(peer).epoch()));
        var order =
                this == SEQUENCE_FIRST
                        ? byLength.thenComparing(byVotes)
                        : byVotes.thenComparing(byLength);
        return logs.keySet().stream()
                .max(order.thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
    }

    /// Peers that have just heard of different operations of one epoch want the same.
    private static long votes(SortedMap<Integer, OperationLog> logs, long epoch) {
        return logs.values().stream().filter(log -> log.epoch() == epoch).count();
    }
}

package io.faultline.model.peer;

import io.faultline.model.Definition;
import io.faultline.model.network.OperationLog;

import java.util.Comparator;
import java.util.SortedMap;

/// The rule that picks the surviving log when peers have diverged during a network partition.
public enum ForkChoice {
    @Definition("the longest log; ties go to the log that most peers hold")
    SEQUENCE_FIRST,
    @Definition("the log that most peers hold; ties go to the longest")
    MAJORITY_FIRST;

    /// Returns the peer whose log wins.
    ///
    /// @param logs the logs by peer index; the lowest index breaks ties
    int chooseWinningPeer(SortedMap<Integer, OperationLog> logs) {
        Comparator<Integer> byLength = Comparator.comparingInt(peer -> logs.get(peer).length());
        Comparator<Integer> byVotes =
                Comparator.comparingLong(
                        peer -> votesForFork(logs, logs.get(peer).lastEpochNumber()));
        var order =
                this == SEQUENCE_FIRST
                        ? byLength.thenComparing(byVotes)
                        : byVotes.thenComparing(byLength);
        return logs.keySet().stream()
                .max(order.thenComparing(Comparator.reverseOrder()))
                .orElseThrow();
    }

    /// Logs that end in the same epoch count as the same fork, even if their lengths differ.
    private static long votesForFork(SortedMap<Integer, OperationLog> logs, long epoch) {
        return logs.values().stream().filter(log -> log.lastEpochNumber() == epoch).count();
    }
}

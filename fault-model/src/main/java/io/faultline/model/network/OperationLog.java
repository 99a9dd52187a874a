package io.faultline.model.network;

import java.util.ArrayList;
import java.util.List;

/// An immutable, compact model of a peer's replicated log. It holds no operations, only the log's
/// length and its epochs: the runs of operations that one peer appended.
///
/// A peer never starts two epochs with the same number, so two logs that share an epoch also share
/// everything before it.
///
/// @param epochs in log order
/// @param length the number of operations
public record OperationLog(List<Epoch> epochs, int length) {

    public static final OperationLog EMPTY = new OperationLog(List.of(), 0);

    /// A run of operations appended by one peer.
    ///
    /// @param number higher than every epoch number that the peer knew
    /// @param by the index of the peer in the cluster
    /// @param from the number of earlier operations
    public record Epoch(long number, int by, int from) {}

    public OperationLog {
        epochs = List.copyOf(epochs);
    }

    /// The number of the last epoch; 0 if there is none.
    public long lastEpochNumber() {
        return epochs.isEmpty() ? 0 : epochs.getLast().number();
    }

    /// Returns this log with a new, empty epoch.
    public OperationLog withNewEpoch(long number, int by) {
        var more = new ArrayList<>(epochs);
        more.add(new Epoch(number, by, length));
        return new OperationLog(more, length);
    }

    /// Returns this log with more operations in its last epoch.
    public OperationLog extendedBy(int operations) {
        return new OperationLog(epochs, length + operations);
    }

    /// Returns a prefix of this log.
    public OperationLog first(int operations) {
        return new OperationLog(
                epochs.stream().filter(epoch -> epoch.from() < operations).toList(), operations);
    }

    /// The length of the log at the end of the epoch with the given index.
    public int epochEnd(int epoch) {
        return epoch + 1 < epochs.size() ? epochs.get(epoch + 1).from() : length;
    }

    /// The length of the common prefix of both logs.
    public int commonPrefixLength(OperationLog other) {
        for (int i = Math.min(epochs.size(), other.epochs.size()) - 1; i >= 0; i--) {
            if (epochs.get(i).equals(other.epochs.get(i))) {
                return Math.min(epochEnd(i), other.epochEnd(i));
            }
        }
        return 0;
    }
}

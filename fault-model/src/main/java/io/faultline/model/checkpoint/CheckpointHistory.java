package io.faultline.model.checkpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The completed checkpoints of one shard, oldest first. It applies the retention policy, and finds
/// the chain of one full and any incremental checkpoints from which the shard can be restored.
final class CheckpointHistory {

    private final long retentionNanos;
    private final int maxRetained;
    private final List<Point> checkpoints = new ArrayList<>();

    /// A completed checkpoint.
    ///
    /// @param capturedAt when its state was captured
    /// @param workNanos the working time that the state contains, in nanoseconds
    /// @param bytes how much was written
    /// @param isFull whether it holds all state, as opposed to the changes since the previous one
    /// @param isCorrupt whether it is unreadable
    /// @param durableAt the time from which it survives a crash
    record Point(
            int number,
            long capturedAt,
            long workNanos,
            long bytes,
            boolean isFull,
            boolean isCorrupt,
            long durableAt) {}

    /// @param retentionNanos the maximum age of a checkpoint, in nanoseconds
    /// @param maxRetained the maximum number of checkpoints
    CheckpointHistory(long retentionNanos, int maxRetained) {
        this.retentionNanos = retentionNanos;
        this.maxRetained = maxRetained;
    }

    /// The newest checkpoint, which is the base of the next incremental one.
    Optional<Point> newest() {
        return checkpoints.isEmpty() ? Optional.empty() : Optional.of(checkpoints.getLast());
    }

    /// The number of checkpoints since the last full one, inclusive.
    int countSinceFull() {
        int count = 0;
        for (int i = checkpoints.size() - 1; i >= 0; i--) {
            count++;
            if (checkpoints.get(i).isFull()) {
                break;
            }
        }
        return count;
    }

    void add(Point point) {
        checkpoints.add(point);
        dropExpired(point.capturedAt());
    }

    /// Drops expired checkpoints, unless a retained incremental one depends on them.
    private void dropExpired(long now) {
        int first = firstRetainedIndex(now);
        while (first > 0 && first < checkpoints.size() && !checkpoints.get(first).isFull()) {
            first--;
        }
        checkpoints.subList(0, Math.min(first, checkpoints.size())).clear();
    }

    private int firstRetainedIndex(long now) {
        int first = Math.max(0, checkpoints.size() - maxRetained);
        while (first < checkpoints.size()
                && now - checkpoints.get(first).capturedAt() >= retentionNanos) {
            first++;
        }
        return first;
    }

    /// Returns the chain to read, oldest first, for the newest readable checkpoint taken at or
    /// before the target time; empty if there is none.
    List<Point> restoreChain(long target, long now) {
        for (int i = checkpoints.size() - 1; i >= firstRetainedIndex(now); i--) {
            if (checkpoints.get(i).capturedAt() <= target) {
                var chain = chainEndingAt(i);
                if (!chain.isEmpty() && chain.stream().noneMatch(Point::isCorrupt)) {
                    return chain;
                }
            }
        }
        return List.of();
    }

    private List<Point> chainEndingAt(int last) {
        int first = last;
        while (first >= 0 && !checkpoints.get(first).isFull()) {
            first--;
        }
        return first < 0 ? List.of() : List.copyOf(checkpoints.subList(first, last + 1));
    }

    /// Discards the checkpoints after the one to which the shard has rolled back.
    void rollBackTo(Point point) {
        checkpoints.removeIf(each -> each.number() > point.number());
    }

    /// Discards the checkpoints that were still in the page cache when the node crashed.
    void onCrash(long now) {
        checkpoints.removeIf(each -> each.durableAt() > now);
    }

    /// Discards all checkpoints, because the disk is lost.
    void clear() {
        checkpoints.clear();
    }
}

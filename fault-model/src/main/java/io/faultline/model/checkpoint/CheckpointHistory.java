package io.faultline.model.checkpoint;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The completed checkpoints of one shard, oldest first. It applies the retention policy, and finds
/// the chain of one full and any incremental checkpoints from which the shard can be restored.
final class CheckpointHistory {

    private final long retention;
    private final int most;
    private final List<Point> points = new ArrayList<>();

    /// A completed checkpoint.
    ///
    /// @param at when its state was captured
    /// @param work the working time that the state contains, in nanoseconds
    /// @param bytes how much was written
    /// @param full whether it holds all state, as opposed to the changes since the previous one
    /// @param corrupt whether it is unreadable
    /// @param safe the time from which it survives a crash
    record Point(
            int number, long at, long work, long bytes, boolean full, boolean corrupt, long safe) {}

    /// @param retention the maximum age of a checkpoint, in nanoseconds
    /// @param most the maximum number of checkpoints
    CheckpointHistory(long retention, int most) {
        this.retention = retention;
        this.most = most;
    }

    /// The newest checkpoint, which is the base of the next incremental one.
    Optional<Point> newest() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.getLast());
    }

    /// The number of checkpoints since the last full one, inclusive.
    int sinceFull() {
        int count = 0;
        for (int i = points.size() - 1; i >= 0; i--) {
            count++;
            if (points.get(i).full()) {
                break;
            }
        }
        return count;
    }

    void add(Point point) {
        points.add(point);
        dropUnneeded(point.at());
    }

    /// Drops expired checkpoints, unless a retained incremental one depends on them.
    private void dropUnneeded(long now) {
        int first = firstOffered(now);
        while (first > 0 && first < points.size() && !points.get(first).full()) {
            first--;
        }
        points.subList(0, Math.min(first, points.size())).clear();
    }

    private int firstOffered(long now) {
        int first = Math.max(0, points.size() - most);
        while (first < points.size() && now - points.get(first).at() >= retention) {
            first++;
        }
        return first;
    }

    /// Returns the chain to read, oldest first, for the newest readable checkpoint taken at or
    /// before the target time; empty if there is none.
    List<Point> restorable(long target, long now) {
        for (int i = points.size() - 1; i >= firstOffered(now); i--) {
            if (points.get(i).at() <= target) {
                var chain = chain(i);
                if (!chain.isEmpty() && chain.stream().noneMatch(Point::corrupt)) {
                    return chain;
                }
            }
        }
        return List.of();
    }

    private List<Point> chain(int last) {
        int first = last;
        while (first >= 0 && !points.get(first).full()) {
            first--;
        }
        return first < 0 ? List.of() : List.copyOf(points.subList(first, last + 1));
    }

    /// Discards the checkpoints after the one to which the shard has rolled back.
    void backTo(Point point) {
        points.removeIf(each -> each.number() > point.number());
    }

    /// Discards the checkpoints that were still in the page cache when the node crashed.
    void crash(long now) {
        points.removeIf(each -> each.safe() > now);
    }

    /// Discards all checkpoints, because the disk is lost.
    void clear() {
        points.clear();
    }
}

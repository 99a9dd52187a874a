package io.faultline.supervisor.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The simulated metadata of one inode: a deterministic inode number and virtual timestamps, which
/// native guests see instead of the real ones, and the file's advisory locks.
public final class FileNode {
    private final long number;
    private final List<Lock> locks = new ArrayList<>(0);
    private long modified;
    private long changed;

    /// A lock on the bytes from `from` up to `to`.
    ///
    /// @param owner a process for a POSIX lock, else a description
    /// @param isFlock whether `flock` has set it; such locks do not conflict with those of `fcntl`
    public record Lock(Object owner, boolean isFlock, boolean isExclusive, long from, long to) {
        private boolean overlaps(Lock other) {
            return isFlock == other.isFlock && from < other.to && other.from < to;
        }

        private Lock within(long first, long end) {
            return new Lock(owner, isFlock, isExclusive, first, end);
        }
    }

    FileNode(long number, long modified) {
        this.number = number;
        this.modified = modified;
        this.changed = modified;
    }

    public long number() {
        return number;
    }

    long modified() {
        return modified;
    }

    long changed() {
        return changed;
    }

    /// Records a change of the file's content.
    ///
    /// @param now in nanoseconds since 1970
    void touch(long now) {
        setModified(now, now);
    }

    void touchAttributes(long now) {
        changed = now;
    }

    void setModified(long time, long now) {
        modified = time;
        changed = now;
    }

    /// A lock of another owner that prevents this one.
    public Optional<Lock> conflict(Lock wanted) {
        return locks.stream()
                .filter(held ->
                        held.owner != wanted.owner
                                && held.overlaps(wanted)
                                && (held.isExclusive || wanted.isExclusive))
                .findFirst();
    }

    public void lock(Lock wanted) {
        unlock(wanted);
        locks.add(wanted);
    }

    /// Removes a range from its owner's locks.
    public void unlock(Lock range) {
        for (var held : List.copyOf(locks)) {
            if (held.owner == range.owner && held.overlaps(range)) {
                locks.remove(held);
                if (held.from < range.from) {
                    locks.add(held.within(held.from, range.from));
                }
                if (held.to > range.to) {
                    locks.add(held.within(range.to, held.to));
                }
            }
        }
    }

    /// @return whether the owner had a lock
    public boolean unlockAll(Object owner) {
        return locks.removeIf(held -> held.owner == owner);
    }
}

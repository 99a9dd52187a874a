package io.faultline.supervisor.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/// The simulated metadata of one inode: a deterministic inode number and virtual timestamps, which
/// native guests see instead of the real ones, and the file's extended attributes and advisory
/// locks.
public final class FileNode {
    private final long number;
    private final List<Lock> locks = new ArrayList<>(0);
    private long modified;
    private long changed;
    private long accessed;

    /// For a socket or FIFO, its type; else null.
    private FileType special;

    private SortedMap<String, byte[]> attributes;

    /// Null except in a container.
    Ownership ownership;

    /// Whether it is on a read-only mount of a container.
    boolean isReadOnly;

    /// For a symbolic link in a container, its target; else null.
    String linkTarget;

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
        this.accessed = modified;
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

    long accessed() {
        return accessed;
    }

    Optional<FileType> special() {
        return Optional.ofNullable(special);
    }

    void setSpecial(FileType type) {
        special = type;
    }

    /// Its extended attributes, by name.
    public SortedMap<String, byte[]> extendedAttributes() {
        if (attributes == null) {
            attributes = new TreeMap<>();
        }
        return attributes;
    }

    /// Records a change of the file's content.
    ///
    /// @param now in nanoseconds since 1970
    void touch(long now) {
        modified = now;
        changed = now;
    }

    void touchAttributes(long now) {
        changed = now;
    }

    /// Sets the times that are present.
    public void setTimes(OptionalLong access, OptionalLong modification) {
        accessed = access.orElse(accessed);
        modified = modification.orElse(modified);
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
        var merged = wanted;
        for (var held : List.copyOf(locks)) {
            if (held.owner == wanted.owner
                    && held.isFlock == wanted.isFlock
                    && held.isExclusive == wanted.isExclusive
                    && (held.to == wanted.from || held.from == wanted.to)) {
                locks.remove(held);
                merged =
                        merged.within(
                                Math.min(merged.from, held.from), Math.max(merged.to, held.to));
            }
        }
        locks.add(merged);
    }

    public boolean holds(Lock lock) {
        return locks.contains(lock);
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

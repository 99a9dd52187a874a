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
    private final long inodeNumber;
    private final List<Lock> locks = new ArrayList<>(0);
    private long mtime;
    private long ctime;
    private long atime;

    /// For a socket or FIFO, its type; else null.
    private FileType specialType;

    private SortedMap<String, byte[]> attributes;

    /// Null except in a container.
    Ownership ownership;

    /// For a FIFO that has been opened, its buffer; else null.
    Pipe fifo;

    /// For a socket, the one that is bound to it; else null.
    UnixSocket boundSocket;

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

        private Lock withRange(long first, long end) {
            return new Lock(owner, isFlock, isExclusive, first, end);
        }
    }

    FileNode(long inodeNumber, long mtime) {
        this.inodeNumber = inodeNumber;
        this.mtime = mtime;
        this.ctime = mtime;
        this.atime = mtime;
    }

    public long inodeNumber() {
        return inodeNumber;
    }

    long mtime() {
        return mtime;
    }

    long ctime() {
        return ctime;
    }

    long atime() {
        return atime;
    }

    Optional<FileType> specialType() {
        return Optional.ofNullable(specialType);
    }

    void setSpecialType(FileType type) {
        specialType = type;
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
    void markContentChanged(long now) {
        mtime = now;
        ctime = now;
    }

    void markAttributesChanged(long now) {
        ctime = now;
    }

    /// Sets the times that are present.
    public void setTimes(OptionalLong access, OptionalLong modification) {
        atime = access.orElse(atime);
        mtime = modification.orElse(mtime);
    }

    /// A lock of another owner that prevents this one.
    public Optional<Lock> conflictingLock(Lock wanted) {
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
                        merged.withRange(
                                Math.min(merged.from, held.from), Math.max(merged.to, held.to));
            }
        }
        locks.add(merged);
    }

    public boolean hasLock(Lock lock) {
        return locks.contains(lock);
    }

    /// Removes a range from its owner's locks.
    public void unlock(Lock range) {
        for (var held : List.copyOf(locks)) {
            if (held.owner == range.owner && held.overlaps(range)) {
                locks.remove(held);
                if (held.from < range.from) {
                    locks.add(held.withRange(held.from, range.from));
                }
                if (held.to > range.to) {
                    locks.add(held.withRange(range.to, held.to));
                }
            }
        }
    }

    /// @return whether the owner had a lock
    public boolean unlockAll(Object owner) {
        return locks.removeIf(held -> held.owner == owner);
    }
}

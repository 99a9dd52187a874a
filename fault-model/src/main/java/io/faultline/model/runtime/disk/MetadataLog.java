package io.faultline.model.runtime.disk;

import io.faultline.jdk.Disk.Inode;
import io.faultline.kernel.random.RandomStream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;

/// The file system's journal: directory operations and resizes that are not durable yet. It also
/// numbers all changes on the disk, from 1.
///
/// On ext4 and XFS, a power failure keeps a prefix of the journal, and an fsync commits it up to
/// the last change to that file or directory. Under POSIX, operations on different names are
/// independent.
final class MetadataLog {

    private static final class Entry {
        private final long order;
        private final long time;

        /// The file of a resize; else null.
        private final Inode resized;

        /// Null for a resize.
        private final EntryChange change;

        private boolean isSynced;

        Entry(long order, long time, Inode resized, EntryChange change) {
            this.order = order;
            this.time = time;
            this.resized = resized;
            this.change = change;
        }

        boolean changes(Object inode) {
            return change == null
                    ? resized.equals(inode)
                    : change.subject().equals(inode) || change.isIn(inode);
        }
    }

    /// What a power failure does to the journal.
    ///
    /// @param lost the directory operations to undo, in their order
    record Outcome(PowerFailure failure, List<EntryChange> lost) {}

    private final FileSystemModel model;
    private final Consumer<EntryChange> onDurable;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long order;

    /// @param onDurable receives each operation once it and all earlier ones are durable
    MetadataLog(FileSystemModel model, Consumer<EntryChange> onDurable) {
        this.model = model;
        this.onDurable = onDurable;
    }

    long nextOrder() {
        return ++order;
    }

    /// @return the order of the resize
    long addResize(long time, Inode file) {
        nextOrder();
        if (model == FileSystemModel.LINUX) {
            entries.add(new Entry(order, time, file, null));
        }
        return order;
    }

    void add(long time, EntryChange change) {
        entries.add(new Entry(nextOrder(), time, null, change));
    }

    /// An fsync has succeeded.
    ///
    /// @param inode the [Inode] of a file, or a directory of [DirectoryEntries]
    /// @param begun the order at which the fsync began
    void synced(Object inode, long begun) {
        for (var entry : entries.reversed()) {
            if (entry.order > begun) {
                continue;
            }
            if (model == FileSystemModel.POSIX) {
                entry.isSynced |= entry.change.isIn(inode);
            } else if (entry.changes(inode)) {
                commit(entry.order);
                return;
            }
        }
        while (!entries.isEmpty() && entries.getFirst().isSynced) {
            removeFirst();
        }
    }

    /// A change to the length of a file is durable, and on Linux so is the journal before it.
    void commit(long last) {
        while (model == FileSystemModel.LINUX
                && !entries.isEmpty()
                && entries.getFirst().order <= last) {
            removeFirst();
        }
    }

    /// Everything from before a time is durable.
    void storeUntil(long time) {
        while (!entries.isEmpty() && entries.getFirst().time < time) {
            removeFirst();
        }
    }

    private void removeFirst() {
        var change = entries.removeFirst().change;
        if (change != null) {
            onDurable.accept(change);
        }
    }

    /// Decides what a power failure loses, and empties the journal.
    Outcome powerOff(RandomStream random, boolean losesAll) {
        var lost =
                model == FileSystemModel.POSIX
                        ? anySubset(random, losesAll)
                        : suffix(random, losesAll);
        entries.clear();
        long first = lost.isEmpty() ? PowerFailure.NOTHING_LOST : lost.getFirst().order;
        return new Outcome(
                new PowerFailure(model, random, losesAll, first),
                lost.stream().filter(it -> it.change != null).map(it -> it.change).toList());
    }

    private List<Entry> suffix(RandomStream random, boolean losesAll) {
        if (entries.isEmpty() || !losesAll && random.nextInt(3) == 0) {
            return List.of();
        }
        return entries.stream().skip(losesAll ? 0 : random.nextInt(entries.size())).toList();
    }

    /// An operation survives only with the earlier ones on the same names.
    private List<Entry> anySubset(RandomStream random, boolean losesAll) {
        var lost = new ArrayList<Entry>();
        var surviving = new HashSet<>();
        for (var entry : entries.reversed()) {
            var names = entry.change.conflicts();
            if (entry.isSynced
                    || !Collections.disjoint(surviving, names)
                    || !losesAll && random.nextInt(2) == 0) {
                surviving.addAll(names);
            } else {
                lost.add(entry);
            }
        }
        return lost.reversed();
    }
}

package io.faultline.model.runtime.disk;

import io.faultline.jdk.Disk;
import io.faultline.kernel.SimTime;
import io.faultline.kernel.random.RandomStream;
import io.faultline.model.runtime.disk.DiskLoss.LostPages;
import io.faultline.model.runtime.disk.DiskLoss.LostResize;
import io.faultline.model.runtime.disk.DiskLoss.LostWrite;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What was in a file before changes that are not on the disk yet.
final class UnsyncedWrites {

    /// A disk writes this much or nothing of it, in bytes.
    private static final int SECTOR = 512;

    /// Replaced bytes are kept in pieces of this size at most, without the holes between them.
    private static final int EXTENT = 1 << 16;

    private final RealFile file;
    private final Object key;
    private final List<Change> changes = new ArrayList<>();
    private final List<MappedRegion> mappings = new ArrayList<>(0);

    /// How many changes have been stored.
    private long stored;

    /// @param before the bytes that it has replaced
    /// @param size how long the file was
    private record Change(long time, long from, long length, List<Extent> before, long size) {

        /// Opening a new file for writing truncates it, for example, to no effect.
        boolean hasEffect() {
            return length == Disk.ALL ? from != size : length > 0;
        }
    }

    private record Extent(long from, byte[] bytes) {}

    /// @param path by which it can be opened now
    UnsyncedWrites(String path) {
        this.file = new RealFile(path);
        this.key = FileTree.key(Path.of(path));
    }

    /// Identifies the file in [DirectoryEntries].
    Object key() {
        return key;
    }

    /// Something is about to change.
    ///
    /// @param path by which it can be opened now
    void keep(long time, String path, long from, long length) {
        long size = file.size();
        long end = length > size - from ? size : from + length;
        boolean skipsHoles = length == Disk.ALL && end - from > EXTENT;
        if (skipsHoles) {
            file.findHoles(path);
        }
        var before = new ArrayList<Extent>(1);
        long at = skipsHoles ? file.nextData(from) : from;
        while (at < end) {
            before.add(new Extent(at, file.read(at, (int) Math.min(EXTENT, end - at))));
            at = skipsHoles ? file.nextData(at + EXTENT) : at + EXTENT;
        }
        changes.add(new Change(time, from, length, List.copyOf(before), size));
    }

    /// A change has succeeded.
    void changed(long from, long length) {
        for (var mapping : mappings) {
            if (length == Disk.ALL) {
                mapping.truncated(from);
            } else {
                mapping.written(from, length);
            }
        }
    }

    /// How many changes there were, stored ones included.
    long count() {
        return stored + changes.size();
    }

    /// How many bytes are to be stored. Setting the length of a file writes no data.
    long unstored() {
        long size = file.size();
        return changes.stream()
                .filter(change -> change.length != Disk.ALL)
                .mapToLong(change -> Math.min(change.length, size))
                .sum();
    }

    /// All is on the disk but the changes after so many.
    void store(long count) {
        if (count > stored) {
            changes.subList(0, (int) (count - stored)).clear();
            stored = count;
        }
        storeMemory();
    }

    /// What is in memory is on the disk, too.
    void storeMemory() {
        mappings.removeIf(MappedRegion::isUnmapped);
        mappings.forEach(MappedRegion::store);
    }

    boolean isInMemory() {
        return !mappings.isEmpty();
    }

    /// Changes from before a time are on the disk, since the operating system has stored them.
    void storeUntil(long time) {
        int count = 0;
        while (count < changes.size() && changes.get(count).time < time) {
            count++;
        }
        changes.subList(0, count).clear();
        stored += count;
    }

    boolean isStored() {
        return changes.isEmpty() && mappings.isEmpty();
    }

    /// @param path by which it can be opened now
    MappedRegion map(String path, long from, long length) {
        file.findHoles(path);
        mappings.add(new MappedRegion(file, from, length));
        return mappings.getLast();
    }

    /// The power is cut: stores to some mapped pages and the last changes are undone, or all. Of
    /// the first of these changes, a beginning may stay.
    ///
    /// @param name the program's name for the file; empty if it has none, before or after the crash
    void lose(RandomStream chance, boolean all, Optional<String> name, Discarded discarded) {
        int kept = all ? 0 : chance.nextInt(changes.size() + 1);
        var pages = new ArrayList<LostPages>();
        var path = name.orElse("");
        for (var mapping : mappings) {
            mapping.lose(chance, all, (at, length) -> add(new LostPages(path, at, length), pages));
        }
        mappings.clear();
        int count = (int) changes.stream().skip(kept).filter(Change::hasEffect).count();
        var lost = new DiskLoss.Change[count];
        for (int i = changes.size(); --i >= kept; ) {
            var change = changes.get(i);
            int stays = i == kept && !all ? torn(change, chance) : 0;
            if (change.hasEffect() && discarded.lists(--count, lost.length)) {
                lost[count] = described(change, path, stays);
            }
            undo(change, stays);
        }
        changes.clear();
        if (name.isPresent()) {
            discarded.add(lost.length, i -> lost[i]);
            discarded.add(pages.size(), pages::get);
        }
    }

    private static void add(LostPages page, List<LostPages> pages) {
        var last = pages.isEmpty() ? null : pages.getLast();
        if (last != null && last.offset() + last.length() == page.offset()) {
            pages.set(
                    pages.size() - 1,
                    new LostPages(last.file(), last.offset(), last.length() + page.length()));
        } else {
            pages.add(page);
        }
    }

    /// Describes the latest change that is still in the file.
    private DiskLoss.Change described(Change change, String name, int stays) {
        var time = new SimTime(change.time);
        if (change.length == Disk.ALL) {
            return new LostResize(name, time, change.size, change.from);
        }
        long length = Math.clamp(file.size() - change.from, 0, change.length);
        var data = file.read(change.from, (int) Math.min(length, Discarded.QUOTED));
        return new LostWrite(
                name, time, change.from, length, stays, Discarded.quoted(data, length));
    }

    /// @param stays how many bytes at its beginning are on the disk
    private void undo(Change change, int stays) {
        long first = change.from + stays;
        for (var extent : change.before) {
            int skipped = Math.clamp(first - extent.from, 0, extent.bytes.length);
            file.write(extent.bytes, skipped, extent.from + skipped);
        }
        file.setSize(Math.max(change.size, stays == 0 ? 0 : Math.min(first, file.size())));
    }

    /// How many bytes of a change are on the disk: up to any border of sectors in it.
    private static int torn(Change change, RandomStream chance) {
        if (change.length == 0 || change.length > Integer.MAX_VALUE) {
            return 0; // Nothing was written: the file was cut off.
        }
        int offset = (int) (change.from % SECTOR);
        int stay = chance.nextInt((int) ((offset + change.length - 1) / SECTOR) + 1);
        return stay == 0 ? 0 : stay * SECTOR - offset;
    }

    /// Writes something else where it was last written.
    void corrupt(RandomStream chance) {
        if (!changes.isEmpty()) {
            var change = changes.getLast();
            long length = Math.min(change.length, file.size() - change.from);
            if (length > 0) {
                long where =
                        change.from + chance.nextInt((int) Math.min(length, MappedRegion.PAGE));
                var one = file.read(where, 1);
                one[0] ^= (byte) (1 << chance.nextInt(Byte.SIZE));
                file.write(one, 0, where);
            }
        }
    }

    void close() {
        file.close();
    }
}

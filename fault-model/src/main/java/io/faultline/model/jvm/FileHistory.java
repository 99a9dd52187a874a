package io.faultline.model.jvm;

import io.faultline.jdk.Disk;
import io.faultline.kernel.random.RandomStream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// What was in a file before changes that are not on the disk yet.
final class FileHistory {

    /// A disk writes this much or nothing of it, in bytes.
    private static final int SECTOR = 512;

    private static final int PAGE = 4096;

    /// So many pages are read at once of what is in memory.
    private static final int READ = 16;

    private final FileChannel file;
    private final List<Change> changes = new ArrayList<>();
    private final List<Mapping> mappings = new ArrayList<>(0);

    /// Where it has data; null until a program has it in memory.
    private SparseFile data;

    /// How many changes have been stored.
    private long stored;

    /// @param before the bytes that it has replaced
    /// @param size how long the file was
    private record Change(long time, long from, long length, byte[] before, long size) {}

    /// A part of the file that a program has in memory, as it was when it was last stored.
    private final class Mapping {
        private final long from;
        private final long length;
        private long address;

        /// Pages by number, without those that are empty.
        private NavigableMap<Long, byte[]> pages = new TreeMap<>();

        Mapping(long from, long length, long address) {
            this.from = from;
            this.length = length;
            this.address = address;
            store();
        }

        void store() {
            var stored = new TreeMap<Long, byte[]>();
            look((page, bytes) -> {
                if (!isEmpty(bytes)) {
                    stored.put(page, bytes);
                }
            });
            pages = stored;
        }

        /// Some of the pages that have changed since then are as they were.
        void lose(RandomStream chance, boolean all) {
            look((page, now) -> {
                var before = Arrays.copyOf(pages.getOrDefault(page, new byte[0]), now.length);
                if (!Arrays.equals(now, before) && (all || chance.nextInt(2) == 0)) {
                    write(before, 0, page * PAGE);
                }
            });
        }

        /// Goes through all pages but those that are empty, and were so.
        private void look(BiConsumer<Long, byte[]> visitor) {
            long end = Math.min(from + length, size());
            for (long page = next(from / PAGE); page * PAGE < end; page = next(page + READ)) {
                var bytes = read(page * PAGE, READ * PAGE);
                for (int i = 0; i * PAGE < bytes.length && (page + i) * PAGE < end; i++) {
                    int to = Math.min((i + 1) * PAGE, bytes.length);
                    visitor.accept(page + i, Arrays.copyOfRange(bytes, i * PAGE, to));
                }
            }
        }

        private long next(long page) {
            var known = pages.ceilingKey(page);
            long written = data.nextData(page * PAGE) / PAGE;
            return known == null ? written : Math.min(known, written);
        }
    }

    /// @param file open for reading and writing
    FileHistory(FileChannel file) {
        this.file = file;
    }

    private static boolean isEmpty(byte[] bytes) {
        for (byte one : bytes) {
            if (one != 0) {
                return false;
            }
        }
        return true;
    }

    /// Something is about to change.
    void keep(long time, long from, long length) {
        long size = size();
        long end = length > size - from ? size : from + length;
        var before = read(from, Math.clamp(end - from, 0, Integer.MAX_VALUE - 8));
        changes.add(new Change(time, from, length, before, size));
    }

    /// How many changes there were, stored ones included.
    long count() {
        return stored + changes.size();
    }

    /// How many bytes are to be stored. Setting the length of a file writes no data.
    long unstored() {
        long size = size();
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
        mappings.removeIf(mapping -> mapping.address == 0);
        mappings.forEach(Mapping::store);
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
    void map(String path, long from, long length, long address) {
        if (data == null) {
            data = new SparseFile(path);
        }
        mappings.add(new Mapping(from, length, address));
    }

    /// The program has it in memory no longer.
    void unmap(long address) {
        mappings.stream()
                .filter(mapping -> mapping.address == address)
                .forEach(mapping -> mapping.address = 0);
    }

    boolean isMapped(long address) {
        return mappings.stream()
                .anyMatch(mapping ->
                        mapping.address != 0
                                && address >= mapping.address
                                && address < mapping.address + mapping.length);
    }

    /// The power is cut: the last changes are undone, or all. Of the first of these, a beginning
    /// may stay.
    void lose(RandomStream chance, boolean all) {
        int kept = all ? 0 : chance.nextInt(changes.size() + 1);
        for (int i = changes.size(); --i >= kept; ) {
            var change = changes.get(i);
            long stays = i == kept && !all ? torn(change, chance) : change.from;
            int skipped = (int) (stays - change.from);
            write(change.before, Math.min(skipped, change.before.length), stays);
            truncate(Math.max(change.size, skipped == 0 ? 0 : Math.min(stays, size())));
        }
        changes.clear();
        mappings.forEach(mapping -> mapping.lose(chance, all));
        mappings.clear();
    }

    /// Up to where a change is on the disk: any border of sectors in it.
    private static long torn(Change change, RandomStream chance) {
        if (change.length == 0 || change.length > Integer.MAX_VALUE) {
            return change.from; // Nothing was written: the file was cut off.
        }
        long first = change.from / SECTOR;
        int borders = (int) ((change.from + change.length - 1) / SECTOR - first);
        int stay = chance.nextInt(borders + 1);
        return stay == 0 ? change.from : (first + stay) * SECTOR;
    }

    // The real file

    private long size() {
        try {
            return file.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] read(long from, int length) {
        var bytes = ByteBuffer.allocate(length);
        try {
            int read;
            do {
                read = file.read(bytes, from + bytes.position());
            } while (read > 0 && bytes.hasRemaining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.hasRemaining()
                ? Arrays.copyOf(bytes.array(), bytes.position())
                : bytes.array();
    }

    private void write(byte[] bytes, int skipped, long to) {
        var rest = ByteBuffer.wrap(bytes, skipped, bytes.length - skipped);
        try {
            while (rest.hasRemaining()) {
                file.write(rest, to + rest.position() - skipped);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void truncate(long size) {
        try {
            file.truncate(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes something else where it was last written.
    void corrupt(RandomStream chance) {
        if (!changes.isEmpty()) {
            var change = changes.getLast();
            long length = Math.min(change.length, size() - change.from);
            if (length > 0) {
                long where = change.from + chance.nextInt((int) Math.min(length, PAGE));
                var one = read(where, 1);
                one[0] ^= (byte) (1 << chance.nextInt(Byte.SIZE));
                write(one, 0, where);
            }
        }
    }

    void close() {
        if (data != null) {
            data.close();
        }
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

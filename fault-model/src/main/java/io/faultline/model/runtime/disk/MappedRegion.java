package io.faultline.model.runtime.disk;

import io.faultline.kernel.random.RandomStream;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// A memory-mapped part of a file. Stores to memory are invisible to the disk, so this keeps the
/// pages as they would be without the stores since the last writeback, and compares.
final class MappedRegion {

    static final int PAGE = 4096;

    /// How many pages are read at once.
    private static final int READ = 16;

    private static final byte[] ZEROS = new byte[PAGE];

    private final RealFile file;
    private final long from;
    private final long length;
    private boolean isUnmapped;

    /// Whole pages by number; those that hold only zeros may be missing.
    private NavigableMap<Long, byte[]> pages = new TreeMap<>();

    /// @param from a multiple of the page size
    MappedRegion(RealFile file, long from, long length) {
        this.file = file;
        this.from = from;
        this.length = length;
        store();
    }

    long length() {
        return length;
    }

    void unmap() {
        isUnmapped = true;
    }

    boolean isUnmapped() {
        return isUnmapped;
    }

    /// All stores to memory are on the disk.
    void store() {
        var stored = new TreeMap<Long, byte[]>();
        look((page, bytes) -> {
            if (!Arrays.equals(bytes, 0, bytes.length, ZEROS, 0, bytes.length)) {
                stored.put(page, bytes.length == PAGE ? bytes : Arrays.copyOf(bytes, PAGE));
            }
        });
        pages = stored;
    }

    /// A system call has written to the file. Whether that survives is up to [UnsyncedWrites].
    void written(long position, long count) {
        long end = Math.min(position + count, Math.ceilDiv(from + length, PAGE) * PAGE);
        for (long at = Math.max(position, from); at < end; at = (at / PAGE + 1) * PAGE) {
            int offset = (int) (at % PAGE);
            var bytes = file.read(at, (int) Math.min(PAGE - offset, end - at));
            var page = pages.computeIfAbsent(at / PAGE, _ -> new byte[PAGE]);
            System.arraycopy(bytes, 0, page, offset, bytes.length);
        }
    }

    /// The file has a new length.
    void truncated(long size) {
        pages.tailMap(size / PAGE, false).clear();
        var last = pages.get(size / PAGE);
        if (last != null) {
            Arrays.fill(last, (int) (size % PAGE), PAGE, (byte) 0);
        }
    }

    /// Undoes the stores to some pages, or to all.
    ///
    /// @param lost receives the offset and the length of each page that is undone
    void lose(RandomStream chance, boolean all, BiConsumer<Long, Integer> lost) {
        look((page, now) -> {
            var before = Arrays.copyOf(pages.getOrDefault(page, ZEROS), now.length);
            if (!Arrays.equals(now, before) && (all || chance.nextInt(2) == 0)) {
                file.write(before, 0, page * PAGE);
                lost.accept(page * PAGE, before.length);
            }
        });
    }

    /// Goes through all pages but those that are empty, and were so.
    private void look(BiConsumer<Long, byte[]> visitor) {
        long end = Math.min(from + length, file.size());
        for (long page = next(from / PAGE); page * PAGE < end; page = next(page + READ)) {
            var bytes = file.read(page * PAGE, READ * PAGE);
            for (int i = 0; i * PAGE < bytes.length && (page + i) * PAGE < end; i++) {
                int to = Math.min((i + 1) * PAGE, bytes.length);
                visitor.accept(page + i, Arrays.copyOfRange(bytes, i * PAGE, to));
            }
        }
    }

    private long next(long page) {
        var known = pages.ceilingKey(page);
        long written = file.nextData(page * PAGE) / PAGE;
        return known == null ? written : Math.min(known, written);
    }
}

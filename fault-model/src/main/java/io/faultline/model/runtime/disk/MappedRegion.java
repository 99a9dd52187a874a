package io.faultline.model.runtime.disk;

import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// A memory-mapped part of a file on the simulated disk. Stores to memory make no system call, so
/// this class finds dirty pages by comparing the file with a shadow copy.
final class MappedRegion {

    static final int PAGE = 4096;

    /// How many pages are read at once.
    private static final int PAGES_PER_READ = 16;

    private static final byte[] ZEROS = new byte[PAGE];

    private final RealFile file;
    private final long from;
    private final long length;

    /// Whole pages by number; those that hold only zeros may be missing.
    private final NavigableMap<Long, byte[]> pages = new TreeMap<>();

    /// @param from a multiple of the page size
    MappedRegion(RealFile file, long from, long length) {
        this.file = file;
        this.from = from;
        this.length = length;
        visitPages(
                from,
                from + length,
                (page, bytes) -> {
                    if (!Arrays.equals(bytes, 0, bytes.length, ZEROS, 0, bytes.length)) {
                        pages.put(page, bytes.length == PAGE ? bytes : Arrays.copyOf(bytes, PAGE));
                    }
                });
    }

    long from() {
        return from;
    }

    long length() {
        return length;
    }

    /// [UnsyncedWrites] has recorded a change to these bytes.
    void onWrite(long position, long count) {
        long end = Math.min(position + count, Math.ceilDiv(from + length, PAGE) * PAGE);
        for (long at = Math.max(position, from); at < end; at = (at / PAGE + 1) * PAGE) {
            int offset = (int) (at % PAGE);
            var bytes = file.read(at, (int) Math.min(PAGE - offset, end - at));
            var page = pages.computeIfAbsent(at / PAGE, _ -> new byte[PAGE]);
            System.arraycopy(bytes, 0, page, offset, bytes.length);
        }
    }

    /// The file has a new length.
    void onTruncate(long size) {
        pages.tailMap(size / PAGE, false).clear();
        var last = pages.get(size / PAGE);
        if (last != null) {
            Arrays.fill(last, (int) (size % PAGE), PAGE, (byte) 0);
        }
    }

    /// Finds the pages in a range of the file whose content is not yet known from [#onWrite].
    ///
    /// @param found receives the offset and the former content of each
    void findDirtyPages(long first, long end, BiConsumer<Long, byte[]> found) {
        visitPages(
                Math.max(first, from),
                Math.min(end, from + length),
                (page, now) -> {
                    var before = pages.getOrDefault(page, ZEROS);
                    if (!Arrays.equals(now, 0, now.length, before, 0, now.length)) {
                        found.accept(page * PAGE, Arrays.copyOf(before, now.length));
                    }
                });
    }

    /// Visits the pages in a range, skipping holes that have no shadow copy.
    private void visitPages(long first, long limit, BiConsumer<Long, byte[]> visitor) {
        long end = Math.ceilDiv(Math.min(limit, file.size()), PAGE);
        for (long page = nextPageToVisit(first / PAGE);
                page < end;
                page = nextPageToVisit(page + PAGES_PER_READ)) {
            var bytes = file.read(page * PAGE, (int) Math.min(PAGES_PER_READ, end - page) * PAGE);
            for (int i = 0; i * PAGE < bytes.length; i++) {
                int to = Math.min((i + 1) * PAGE, bytes.length);
                visitor.accept(page + i, Arrays.copyOfRange(bytes, i * PAGE, to));
            }
        }
    }

    private long nextPageToVisit(long page) {
        var known = pages.ceilingKey(page);
        long written = file.nextData(page * PAGE) / PAGE;
        return known == null ? written : Math.min(known, written);
    }
}

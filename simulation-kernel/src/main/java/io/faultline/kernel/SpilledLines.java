package io.faultline.kernel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Stores the text lines (program output) of a large [Trace] in a temporary file instead of on the
/// heap. Lines are written in pages, and a bitmap with rank counts maps trace indexes to lines.
/// Memory use is less than one byte per entry, plus a small cache of recently read pages.
///
/// Several threads may read concurrently once nothing more is added.
final class SpilledLines {

    private static final int PAGE_BYTES = 1 << 15;
    private static final int CACHED_PAGES = 16;

    // A line is stored as its time, cause, source and length, followed by its text in UTF-8.
    private static final int CAUSE_OFFSET = Long.BYTES;
    private static final int SOURCE_OFFSET = CAUSE_OFFSET + Integer.BYTES;
    private static final int LENGTH_OFFSET = SOURCE_OFFSET + Integer.BYTES;
    private static final int TEXT_OFFSET = LENGTH_OFFSET + Integer.BYTES;

    /// The actor and the non-text components, which many lines share.
    private record Source(String actor, TextLine blankLine) {}

    /// @param first the number of its first line
    /// @param lineStarts where its lines are in `bytes`
    private record Page(int first, int[] lineStarts, ByteBuffer bytes) {
        boolean containsLine(int line) {
            return line >= first && line - first < lineStarts.length;
        }
    }

    private final SpillFile file = new SpillFile();
    private final List<Source> sources = new ArrayList<>();
    private final Map<Source, Integer> sourceIndexes = new HashMap<>(); // looked up, never iterated

    // For every 64 trace entries: a bitmap of the spilled ones, and the number spilled before.
    private long[] spilledBitmap = new long[1];
    private int[] ranksByBitmapWord = new int[1];
    private int bitmapWordCount;
    private int lineCount;

    // For every page, with the open one: the number of its first line, and its place in the file.
    private int[] pageFirstLines = new int[1];
    private long[] pageOffsets = new long[1];
    private int writtenPageCount;

    private final int[] openPageLineStarts = new int[PAGE_BYTES / TEXT_OFFSET];
    private ByteBuffer openPage = ByteBuffer.allocate(PAGE_BYTES);

    /// Accessed without locking, which is safe because pages are immutable.
    private final Page[] pageCache = new Page[CACHED_PAGES];

    /// Whether the trace entry with an index is spilled.
    boolean isSpilled(int index) {
        return index / Long.SIZE < bitmapWordCount
                && (spilledBitmap[index / Long.SIZE] & 1L << index) != 0;
    }

    /// The number of spilled entries before an index.
    int countBefore(int index) {
        int word = index / Long.SIZE;
        return word < bitmapWordCount
                ? ranksByBitmapWord[word] + Long.bitCount(spilledBitmap[word] & (1L << index) - 1)
                : lineCount;
    }

    /// Adds an entry after all others. If the file cannot be written, nothing changes.
    void add(int index, Trace.Entry entry, TextLine what) {
        var text = what.line().getBytes(StandardCharsets.UTF_8);
        if (TEXT_OFFSET + text.length > openPage.remaining()) {
            startNewPage(TEXT_OFFSET + text.length);
        }
        int source =
                sourceIndexes.computeIfAbsent(
                        new Source(entry.actor(), what.withLine("")),
                        it -> {
                            sources.add(it);
                            return sources.size() - 1;
                        });
        openPageLineStarts[lineCount - pageFirstLines[writtenPageCount]] = openPage.position();
        openPage.putLong(entry.time().nanos()).putInt(entry.cause()).putInt(source);
        openPage.putInt(text.length).put(text);
        markSpilled(index);
    }

    /// @param needed the bytes of the next line; a long one has a page to itself
    private void startNewPage(int needed) {
        if (openPage.position() > 0) {
            file.append(openPage.array(), openPage.position());
            if (++writtenPageCount == pageFirstLines.length) {
                pageFirstLines = Arrays.copyOf(pageFirstLines, 2 * writtenPageCount);
                pageOffsets = Arrays.copyOf(pageOffsets, 2 * writtenPageCount);
            }
            pageFirstLines[writtenPageCount] = lineCount;
            pageOffsets[writtenPageCount] = file.length();
        }
        int capacity = Math.max(PAGE_BYTES, needed);
        openPage =
                capacity == openPage.capacity() ? openPage.clear() : ByteBuffer.allocate(capacity);
    }

    private void markSpilled(int index) {
        int word = index / Long.SIZE;
        if (word >= spilledBitmap.length) {
            spilledBitmap = Arrays.copyOf(spilledBitmap, 2 * word);
            ranksByBitmapWord = Arrays.copyOf(ranksByBitmapWord, 2 * word);
        }
        for (; bitmapWordCount <= word; bitmapWordCount++) {
            ranksByBitmapWord[bitmapWordCount] = lineCount;
        }
        spilledBitmap[word] |= 1L << index;
        lineCount++;
    }

    /// @param index the index of a spilled entry; see [#isSpilled]
    Trace.Entry get(int index) {
        int line = countBefore(index);
        if (line >= pageFirstLines[writtenPageCount]) {
            return decodeEntry(
                    index, openPage, openPageLineStarts[line - pageFirstLines[writtenPageCount]]);
        }
        var page = pageOfLine(line);
        return decodeEntry(index, page.bytes, page.lineStarts[line - page.first]);
    }

    private Trace.Entry decodeEntry(int index, ByteBuffer bytes, int at) {
        var source = sources.get(bytes.getInt(at + SOURCE_OFFSET));
        var text =
                new String(
                        bytes.array(),
                        at + TEXT_OFFSET,
                        bytes.getInt(at + LENGTH_OFFSET),
                        StandardCharsets.UTF_8);
        return new Trace.Entry(
                index,
                new SimTime(bytes.getLong(at)),
                source.actor,
                source.blankLine.withLine(text),
                bytes.getInt(at + CAUSE_OFFSET));
    }

    private Page pageOfLine(int line) {
        int found = Arrays.binarySearch(pageFirstLines, 0, writtenPageCount, line);
        int number = found >= 0 ? found : -found - 2;
        var page = pageCache[number % CACHED_PAGES];
        if (page == null || !page.containsLine(line)) {
            page = readPage(number);
            if (page.bytes.capacity() <= PAGE_BYTES) {
                pageCache[number % CACHED_PAGES] = page;
            }
        }
        return page;
    }

    private Page readPage(int number) {
        int length = (int) (pageOffsets[number + 1] - pageOffsets[number]);
        var bytes = ByteBuffer.wrap(file.read(pageOffsets[number], length));
        var starts = new int[pageFirstLines[number + 1] - pageFirstLines[number]];
        for (int i = 1; i < starts.length; i++) {
            starts[i] = starts[i - 1] + TEXT_OFFSET + bytes.getInt(starts[i - 1] + LENGTH_OFFSET);
        }
        return new Page(pageFirstLines[number], starts, bytes);
    }
}

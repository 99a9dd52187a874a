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

    private static final int PAGE = 1 << 15;
    private static final int CACHED = 16;

    // A line is stored as its time, cause, source and length, followed by its text in UTF-8.
    private static final int CAUSE = Long.BYTES;
    private static final int SOURCE = CAUSE + Integer.BYTES;
    private static final int LENGTH = SOURCE + Integer.BYTES;
    private static final int TEXT = LENGTH + Integer.BYTES;

    /// The actor and the non-text components, which many lines share.
    private record Source(String actor, TextLine blank) {}

    /// @param first the number of its first line
    /// @param starts where its lines are in `bytes`
    private record Page(int first, int[] starts, ByteBuffer bytes) {
        boolean has(int line) {
            return line >= first && line - first < starts.length;
        }
    }

    private final SpillFile file = new SpillFile();
    private final List<Source> sources = new ArrayList<>();
    private final Map<Source, Integer> numbers = new HashMap<>(); // looked up, never iterated

    // For every 64 trace entries: a bitmap of the spilled ones, and the number spilled before.
    private long[] bits = new long[1];
    private int[] ranks = new int[1];
    private int words;
    private int count;

    // For every page, with the open one: the number of its first line, and its place in the file.
    private int[] firsts = new int[1];
    private long[] offsets = new long[1];
    private int written;

    private final int[] openStarts = new int[PAGE / TEXT];
    private ByteBuffer open = ByteBuffer.allocate(PAGE);

    /// Accessed without locking, which is safe because pages are immutable.
    private final Page[] cache = new Page[CACHED];

    /// Whether the trace entry with an index is spilled.
    boolean has(int index) {
        return index / Long.SIZE < words && (bits[index / Long.SIZE] & 1L << index) != 0;
    }

    /// The number of spilled entries before an index.
    int before(int index) {
        int word = index / Long.SIZE;
        return word < words ? ranks[word] + Long.bitCount(bits[word] & (1L << index) - 1) : count;
    }

    /// Adds an entry after all others. If the file cannot be written, nothing changes.
    void add(int index, Trace.Entry entry, TextLine what) {
        var text = what.line().getBytes(StandardCharsets.UTF_8);
        if (TEXT + text.length > open.remaining()) {
            turnPage(TEXT + text.length);
        }
        int source =
                numbers.computeIfAbsent(
                        new Source(entry.actor(), what.withLine("")),
                        it -> {
                            sources.add(it);
                            return sources.size() - 1;
                        });
        openStarts[count - firsts[written]] = open.position();
        open.putLong(entry.time().nanos()).putInt(entry.cause()).putInt(source);
        open.putInt(text.length).put(text);
        mark(index);
    }

    /// @param needed the bytes of the next line; a long one has a page to itself
    private void turnPage(int needed) {
        if (open.position() > 0) {
            file.append(open.array(), open.position());
            if (++written == firsts.length) {
                firsts = Arrays.copyOf(firsts, 2 * written);
                offsets = Arrays.copyOf(offsets, 2 * written);
            }
            firsts[written] = count;
            offsets[written] = file.length();
        }
        int capacity = Math.max(PAGE, needed);
        open = capacity == open.capacity() ? open.clear() : ByteBuffer.allocate(capacity);
    }

    private void mark(int index) {
        int word = index / Long.SIZE;
        if (word >= bits.length) {
            bits = Arrays.copyOf(bits, 2 * word);
            ranks = Arrays.copyOf(ranks, 2 * word);
        }
        for (; words <= word; words++) {
            ranks[words] = count;
        }
        bits[word] |= 1L << index;
        count++;
    }

    /// @param index the index of a spilled entry; see [#has]
    Trace.Entry get(int index) {
        int line = before(index);
        if (line >= firsts[written]) {
            return entry(index, open, openStarts[line - firsts[written]]);
        }
        var page = page(line);
        return entry(index, page.bytes, page.starts[line - page.first]);
    }

    private Trace.Entry entry(int index, ByteBuffer bytes, int at) {
        var source = sources.get(bytes.getInt(at + SOURCE));
        var text =
                new String(
                        bytes.array(),
                        at + TEXT,
                        bytes.getInt(at + LENGTH),
                        StandardCharsets.UTF_8);
        return new Trace.Entry(
                index,
                new SimTime(bytes.getLong(at)),
                source.actor,
                source.blank.withLine(text),
                bytes.getInt(at + CAUSE));
    }

    private Page page(int line) {
        int found = Arrays.binarySearch(firsts, 0, written, line);
        int number = found >= 0 ? found : -found - 2;
        var page = cache[number % CACHED];
        if (page == null || !page.has(line)) {
            page = read(number);
            if (page.bytes.capacity() <= PAGE) {
                cache[number % CACHED] = page;
            }
        }
        return page;
    }

    private Page read(int number) {
        int length = (int) (offsets[number + 1] - offsets[number]);
        var bytes = ByteBuffer.wrap(file.read(offsets[number], length));
        var starts = new int[firsts[number + 1] - firsts[number]];
        for (int i = 1; i < starts.length; i++) {
            starts[i] = starts[i - 1] + TEXT + bytes.getInt(starts[i - 1] + LENGTH);
        }
        return new Page(firsts[number], starts, bytes);
    }
}

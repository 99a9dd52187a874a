package io.faultline.model.runtime.net;

import java.util.ArrayDeque;

/// Bytes that come out in the order in which they went in.
final class ByteQueue {

    private final ArrayDeque<byte[]> chunks = new ArrayDeque<>();
    private int position;
    private int size;

    int size() {
        return size;
    }

    /// Adds bytes, which are not copied.
    void add(byte[] bytes) {
        if (bytes.length > 0) {
            chunks.add(bytes);
            size += bytes.length;
        }
    }

    /// Takes out as many bytes as there are, but no more than `length`.
    ///
    /// @return how many
    int read(byte[] to, int offset, int length) {
        int read = 0;
        while (read < length && size > 0) {
            var chunk = chunks.getFirst();
            int count = Math.min(length - read, chunk.length - position);
            System.arraycopy(chunk, position, to, offset + read, count);
            read += count;
            size -= count;
            position += count;
            if (position == chunk.length) {
                chunks.removeFirst();
                position = 0;
            }
        }
        return read;
    }

    /// Takes out exactly so many bytes.
    byte[] take(int count) {
        if (position == 0 && chunks.getFirst().length == count) {
            size -= count;
            return chunks.removeFirst();
        }
        var bytes = new byte[count];
        read(bytes, 0, count);
        return bytes;
    }
}

package io.faultline.substitute.postgres;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Builds the body of a PostgreSQL wire protocol message from big-endian integers, strings and
/// length-prefixed fields, and has static methods to read the latter two.
final class MessageBody {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    MessageBody writeInt8(int value) {
        out.write(value);
        return this;
    }

    MessageBody writeInt16(int value) {
        return writeInt8(value >> 8).writeInt8(value);
    }

    MessageBody writeInt32(int value) {
        return writeInt16(value >> 16).writeInt16(value);
    }

    MessageBody writeInt64(long value) {
        return writeInt32((int) (value >> 32)).writeInt32((int) value);
    }

    MessageBody writeBytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    /// Bytes after their length, which is -1 for null.
    MessageBody lengthPrefixed(byte[] bytes) {
        return bytes == null ? writeInt32(-1) : writeInt32(bytes.length).writeBytes(bytes);
    }

    MessageBody writeString(String text) {
        return writeBytes(text.getBytes(StandardCharsets.UTF_8)).writeInt8(0);
    }

    byte[] toBytes() {
        return out.toByteArray();
    }

    /// Null for SQL's null.
    @SuppressWarnings("PMD.ReturnEmptyCollectionRatherThanNull") // An empty field is not null.
    static byte[] readField(ByteBuffer in) {
        int length = in.getInt();
        var bytes = length < 0 ? null : new byte[length];
        if (bytes != null) {
            in.get(bytes);
        }
        return bytes;
    }

    static String readString(ByteBuffer in) {
        int start = in.position();
        int end = start;
        while (in.get(end) != 0) {
            end++;
        }
        in.position(end + 1);
        return new String(in.array(), start, end - start, StandardCharsets.UTF_8);
    }
}

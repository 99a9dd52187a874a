package io.faultline.substitute.postgres;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Builds the body of a PostgreSQL wire protocol message from big-endian integers, strings and
/// length-prefixed fields, and has static methods to read the latter two.
final class MessageBody {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    MessageBody int8(int value) {
        out.write(value);
        return this;
    }

    MessageBody int16(int value) {
        return int8(value >> 8).int8(value);
    }

    MessageBody int32(int value) {
        return int16(value >> 16).int16(value);
    }

    MessageBody int64(long value) {
        return int32((int) (value >> 32)).int32((int) value);
    }

    MessageBody bytes(byte[] bytes) {
        out.writeBytes(bytes);
        return this;
    }

    /// Bytes after their length, which is -1 for null.
    MessageBody lengthPrefixed(byte[] bytes) {
        return bytes == null ? int32(-1) : int32(bytes.length).bytes(bytes);
    }

    MessageBody string(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8)).int8(0);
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

package io.faultline.supervisor.ptrace;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;

/// Converts between a guest's file names, which are any bytes, and strings. A byte that is not
/// valid UTF-8 becomes a private-use character, so that different names stay different.
public final class GuestText {
    /// The character for the byte 0; only those for 0x80 to 0xFF occur.
    private static final char ESCAPE_BASE = 0xEF00;

    private static final char REPLACEMENT_CHARACTER = 0xFFFD;

    private GuestText() {}

    public static String decode(byte[] bytes) {
        var text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf(REPLACEMENT_CHARACTER) < 0) {
            return text;
        }
        var input = ByteBuffer.wrap(bytes);
        var output = CharBuffer.allocate(bytes.length);
        var decoder = StandardCharsets.UTF_8.newDecoder();
        while (decoder.decode(input, output, true).isError()) {
            output.put((char) (ESCAPE_BASE + Byte.toUnsignedInt(input.get())));
        }
        return output.flip().toString();
    }

    public static byte[] encode(String text) {
        var bytes = new ByteArrayOutputStream(text.length());
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >> 7 == (ESCAPE_BASE >> 7 | 1)) {
                bytes.writeBytes(text.substring(from, i).getBytes(StandardCharsets.UTF_8));
                bytes.write(text.charAt(i));
                from = i + 1;
            }
        }
        bytes.writeBytes(text.substring(from).getBytes(StandardCharsets.UTF_8));
        return bytes.toByteArray();
    }
}

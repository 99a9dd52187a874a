package io.faultline.scenario.format;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Reads input files up to a size limit, and decodes them as UTF-8, UTF-16 or UTF-32.
///
/// Without a byte-order mark, the encoding is detected from the first character, which is assumed
/// to be ASCII, as in section 5.2 of the YAML 1.2.2 specification.
public final class UnicodeText {
    private UnicodeText() {}

    private static final int MAX_BYTES = 64_000_000;

    /// The bytes of a file; empty if it exceeds the size limit.
    public static Optional<byte[]> readWithinLimit(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return Optional.of(in.readNBytes(MAX_BYTES + 1))
                    .filter(bytes -> bytes.length <= MAX_BYTES);
        }
    }

    /// The text without its byte-order mark.
    ///
    /// @throws CharacterCodingException if it is in none of these encodings
    public static String decode(byte[] bytes) throws CharacterCodingException {
        return decode(bytes, detectEncoding(bytes));
    }

    static String decode(byte[] bytes, Charset encoding) throws CharacterCodingException {
        var text = encoding.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static Charset detectEncoding(byte[] bytes) {
        int first = unsignedByteAt(bytes, 0);
        int second = unsignedByteAt(bytes, 1);
        int third = unsignedByteAt(bytes, 2);
        int fourth = unsignedByteAt(bytes, 3);
        if (first == 0 && second == 0 && (third == 0 || third == 0xFE && fourth == 0xFF)) {
            return StandardCharsets.UTF_32BE;
        } else if ((second == 0 || first == 0xFF && second == 0xFE) && third == 0 && fourth == 0) {
            return StandardCharsets.UTF_32LE;
        } else if (first == 0 || first == 0xFE && second == 0xFF) {
            return StandardCharsets.UTF_16BE;
        } else if (second == 0 || first == 0xFF && second == 0xFE) {
            return StandardCharsets.UTF_16LE;
        }
        return StandardCharsets.UTF_8;
    }

    /// A byte as a number from 0 to 255; -1 after the end.
    private static int unsignedByteAt(byte[] bytes, int index) {
        return index < bytes.length ? bytes[index] & 0xFF : -1;
    }
}

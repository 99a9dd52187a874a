package io.faultline.scenario.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/// An `OutputStream` adapter that decodes UTF-8 incrementally and forwards the characters to a
/// `Writer`. Closing it leaves the writer open.
final class TextStream extends OutputStream {

    private static final int BUFFER_SIZE = 1 << 13;

    private final Writer out;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE);
    private final CharBuffer characters = CharBuffer.allocate(BUFFER_SIZE);
    private final CharsetDecoder decoder =
            StandardCharsets.UTF_8
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE);

    TextStream(Writer out) {
        this.out = out;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        for (int at = offset; at < offset + length; ) {
            int part = Math.min(bytes.remaining(), offset + length - at);
            bytes.put(from, at, part);
            at += part;
            decodeBufferedBytes();
        }
    }

    /// Keeps an incomplete multi-byte character in the buffer until its remaining bytes arrive.
    private void decodeBufferedBytes() throws IOException {
        decoder.decode(bytes.flip(), characters.clear(), false);
        bytes.compact();
        out.write(characters.array(), 0, characters.position());
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }
}

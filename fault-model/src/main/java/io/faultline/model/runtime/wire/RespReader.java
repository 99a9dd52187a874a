package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads the commands of Redis, which are arrays of bulk strings and may be pipelined. Any other
/// line is an inline command.
final class RespReader implements RequestReader {

    private static final int CRLF = 2;

    private final Consumer<ServedRequest> requests;
    private final StringBuilder line = new StringBuilder();
    private final StringBuilder words = new StringBuilder();
    private long missingWords;

    /// Of the current bulk string, including its line ending.
    private long missingBytes;

    RespReader(Consumer<ServedRequest> requests) {
        this.requests = requests;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        while (bytes.hasRemaining()) {
            char next = (char) Byte.toUnsignedInt(bytes.get());
            if (missingBytes > 0) {
                readBulk(next);
            } else if (next == '\n') {
                readLine(line.toString().strip());
                line.setLength(0);
            } else if (line.length() < ServedRequest.LONGEST) {
                line.append(next);
            }
        }
    }

    private void readBulk(char next) {
        missingBytes--;
        if (missingBytes >= CRLF && words.length() < ServedRequest.LONGEST) {
            words.append(next);
        } else if (missingBytes == 0 && --missingWords > 0) {
            words.append(' ');
        } else if (missingBytes == 0) {
            requests.accept(ServedRequest.command(words.toString()));
            words.setLength(0);
        }
    }

    private void readLine(String text) {
        try {
            if (text.startsWith("*")) {
                missingWords = Long.parseLong(text.substring(1));
            } else if (text.startsWith("$")) {
                missingBytes = Long.parseLong(text.substring(1)) + CRLF;
            } else if (!text.isEmpty()) {
                requests.accept(ServedRequest.command(text));
            }
        } catch (NumberFormatException _) {
            requests.accept(ServedRequest.UNKNOWN);
        }
    }
}

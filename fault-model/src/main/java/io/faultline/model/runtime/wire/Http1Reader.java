package io.faultline.model.runtime.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Reads HTTP/1 by the framing of RFC 9112, so that pipelined requests count separately, and a body
/// that follows `100 Continue` does not. After an upgrade, or anything that is not HTTP, an
/// [AlternatingReader] takes over.
final class Http1Reader implements RequestReader {

    private static final List<String> METHODS =
            List.of("GET ", "HEAD ", "POST ", "PUT ", "DELETE ", "OPTIONS ", "PATCH ");
    private static final int HEXADECIMAL = 16;
    private static final int STATUS_END = "HTTP/1.1 200".length();

    private final Consumer<ServedRequest> onRequest;

    /// The beginning of the current line.
    private final StringBuilder line = new StringBuilder();

    private Part expected = Part.REQUEST_LINE;
    private long bytesToSkip;
    private long contentLength;
    private boolean isChunked;

    /// Whether the last request has asked for another protocol, which the server may have refused.
    private boolean asksForUpgrade;

    /// Null while the connection speaks HTTP/1.
    private RequestReader successor;

    private enum Part {
        REQUEST_LINE,
        HEADER,
        CHUNK_SIZE,
        TRAILER
    }

    Http1Reader(Consumer<ServedRequest> onRequest) {
        this.onRequest = onRequest;
    }

    /// Whether the remaining bytes can be the start of a request.
    static boolean beginsWithMethod(ByteBuffer bytes) {
        var start =
                ISO_8859_1
                        .decode(
                                bytes.slice(
                                        bytes.position(), Math.min(bytes.remaining(), Long.BYTES)))
                        .toString();
        return METHODS.stream()
                .map(it -> it + "/")
                .anyMatch(it -> start.startsWith(it) || it.startsWith(start));
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        while (bytes.hasRemaining() && successor == null) {
            if (bytesToSkip > 0) {
                int count = (int) Math.min(bytesToSkip, bytes.remaining());
                bytes.position(bytes.position() + count);
                bytesToSkip -= count;
            } else if (asksForUpgrade && expected == Part.REQUEST_LINE) {
                asksForUpgrade = false;
                successor = beginsWithMethod(bytes) ? null : new AlternatingReader(onRequest);
            } else {
                readByte((char) Byte.toUnsignedInt(bytes.get()));
            }
        }
        if (bytes.hasRemaining()) {
            successor.read(bytes, isDrained);
        }
    }

    @Override
    public void onWrite(byte first) {
        if (successor != null) {
            successor.onWrite(first);
        }
    }

    @Override
    public Reply readReply(ByteBuffer bytes) {
        var start =
                ISO_8859_1
                        .decode(
                                bytes.slice(
                                        bytes.position(), Math.min(bytes.remaining(), STATUS_END)))
                        .toString();
        if (successor != null || !start.startsWith("HTTP/1.")) {
            return Reply.SUCCESS;
        }
        var status = start.substring(start.indexOf(' ') + 1);
        if (status.startsWith("1") && !"101".equals(status)) {
            return Reply.NONE;
        }
        return status.startsWith("5") ? Reply.ERROR : Reply.SUCCESS;
    }

    private void readByte(char next) {
        if (next == '\n') {
            try {
                expected = readLine(line.toString().strip());
            } catch (NumberFormatException _) {
                successor = new AlternatingReader(onRequest);
            }
            line.setLength(0);
        } else if (line.length() < ServedRequest.MAX_TEXT_BYTES) {
            line.append(next);
        }
    }

    /// @return the part that follows
    private Part readLine(String text) {
        return switch (expected) {
            case REQUEST_LINE -> text.isEmpty() ? Part.REQUEST_LINE : readRequestLine(text);
            case HEADER -> readHeader(text.toLowerCase(Locale.ROOT));
            case CHUNK_SIZE -> {
                if (text.isEmpty()) {
                    yield Part.CHUNK_SIZE; // The end of the previous chunk.
                }
                bytesToSkip = Long.parseLong(text.split(";", 2)[0].strip(), HEXADECIMAL);
                yield bytesToSkip == 0 ? Part.TRAILER : Part.CHUNK_SIZE;
            }
            case TRAILER -> text.isEmpty() ? Part.REQUEST_LINE : Part.TRAILER;
        };
    }

    private Part readRequestLine(String text) {
        var words = text.split(" ", 3);
        onRequest.accept(
                words.length > 1
                        ? ServedRequest.ofHttp(words[0], words[1])
                        : ServedRequest.UNKNOWN);
        if (line.length() < ServedRequest.MAX_TEXT_BYTES && !text.contains(" HTTP/1.")) {
            successor = new AlternatingReader(onRequest);
        }
        contentLength = 0;
        isChunked = false;
        return Part.HEADER;
    }

    private Part readHeader(String text) {
        if (text.isEmpty()) {
            bytesToSkip = isChunked ? 0 : contentLength;
            return isChunked ? Part.CHUNK_SIZE : Part.REQUEST_LINE;
        }
        var value = text.substring(text.indexOf(':') + 1).strip();
        if (text.startsWith("content-length:")) {
            contentLength = Long.parseLong(value);
        }
        isChunked |= text.startsWith("transfer-encoding:") && value.endsWith("chunked");
        asksForUpgrade |= text.startsWith("upgrade:");
        return Part.HEADER;
    }
}

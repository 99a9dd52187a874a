package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads HTTP/2 without TLS (RFC 9113). Each `HEADERS` frame of a new stream is a request; its
/// compressed path is not decoded.
final class Http2Reader implements RequestReader {

    /// `PRI * HT`.
    static final long PREFACE_START = 0x505249202a204854L;

    private static final int PREFACE_SIZE = 24;
    private static final int FRAME_HEADER_SIZE = 9;
    private static final int TYPE_OFFSET = 3;
    private static final int STREAM_ID_OFFSET = 5;
    private static final byte HEADERS = 1;

    private final Consumer<ServedRequest> requests;
    private final ByteBuffer header = ByteBuffer.allocate(FRAME_HEADER_SIZE);
    private int toSkip = PREFACE_SIZE;
    private int lastStream;

    Http2Reader(Consumer<ServedRequest> requests) {
        this.requests = requests;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        while (bytes.hasRemaining()) {
            if (toSkip > 0) {
                int count = Math.min(toSkip, bytes.remaining());
                bytes.position(bytes.position() + count);
                toSkip -= count;
            } else if (!header.put(bytes.get()).hasRemaining()) {
                toSkip = header.getInt(0) >>> Byte.SIZE;
                if (header.get(TYPE_OFFSET) == HEADERS
                        && header.getInt(STREAM_ID_OFFSET) > lastStream) {
                    lastStream = header.getInt(STREAM_ID_OFFSET);
                    requests.accept(ServedRequest.UNKNOWN);
                }
                header.clear();
            }
        }
    }
}

package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads HTTP/2 without TLS (RFC 9113). Each `HEADERS_FRAME_TYPE` frame of a new stream is a
/// request; its compressed path is not decoded.
final class Http2Reader implements RequestReader {

    /// `PRI * HT`.
    static final long PREFACE_START = 0x505249202a204854L;

    private static final int PREFACE_SIZE = 24;
    private static final int FRAME_HEADER_SIZE = 9;
    private static final int TYPE_OFFSET = 3;
    private static final int STREAM_ID_OFFSET = 5;
    private static final byte HEADERS_FRAME_TYPE = 1;

    private final Consumer<ServedRequest> onRequest;
    private final ByteBuffer frameHeader = ByteBuffer.allocate(FRAME_HEADER_SIZE);
    private int bytesToSkip = PREFACE_SIZE;
    private int lastStreamId;

    Http2Reader(Consumer<ServedRequest> onRequest) {
        this.onRequest = onRequest;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        while (bytes.hasRemaining()) {
            if (bytesToSkip > 0) {
                int count = Math.min(bytesToSkip, bytes.remaining());
                bytes.position(bytes.position() + count);
                bytesToSkip -= count;
            } else if (!frameHeader.put(bytes.get()).hasRemaining()) {
                bytesToSkip = frameHeader.getInt(0) >>> Byte.SIZE;
                if (frameHeader.get(TYPE_OFFSET) == HEADERS_FRAME_TYPE
                        && frameHeader.getInt(STREAM_ID_OFFSET) > lastStreamId) {
                    lastStreamId = frameHeader.getInt(STREAM_ID_OFFSET);
                    onRequest.accept(ServedRequest.UNKNOWN);
                }
                frameHeader.clear();
            }
        }
    }
}

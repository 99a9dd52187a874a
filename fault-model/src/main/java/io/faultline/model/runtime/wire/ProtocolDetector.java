package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Chooses the [RequestReader] of a connection by its first bytes.
final class ProtocolDetector implements RequestReader {

    /// Enough for the length and the version in the first message of PostgreSQL.
    private static final int ENOUGH = 8;

    private static final short POSTGRES_VERSION = 3;
    private static final short POSTGRES_NEGOTIATION = 1234;
    private static final int LONGEST_STARTUP = 10_000;

    private final Consumer<ServedRequest> requests;
    private ByteBuffer start = ByteBuffer.allocate(0);
    private RequestReader chosen;

    ProtocolDetector(Consumer<ServedRequest> requests) {
        this.requests = requests;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        if (chosen != null) {
            chosen.read(bytes, isDrained);
            return;
        }
        start =
                ByteBuffer.allocate(start.remaining() + bytes.remaining())
                        .put(start)
                        .put(bytes)
                        .flip();
        if (isDrained || start.remaining() >= ENOUGH) {
            choose(isDrained);
        }
    }

    @Override
    public void wrote(byte first) {
        if (chosen == null) {
            choose(true);
        }
        chosen.wrote(first);
    }

    private void choose(boolean isDrained) {
        if (start.remaining() < ENOUGH) {
            chosen = new AlternatingReader(requests);
        } else if (start.get(0) == '*' && Character.isDigit(start.get(1))) {
            chosen = new RespReader(requests);
        } else if (start.getLong(0) == Http2Reader.PREFACE_START) {
            chosen = new Http2Reader(requests);
        } else {
            chosen = isPostgres() ? new PostgresReader(requests) : new AlternatingReader(requests);
        }
        if (start.hasRemaining()) {
            chosen.read(start, isDrained);
        }
        start = ByteBuffer.allocate(0);
    }

    private boolean isPostgres() {
        short code = start.getShort(Integer.BYTES);
        return start.getInt(0) >= ENOUGH
                && start.getInt(0) <= LONGEST_STARTUP
                && (code == POSTGRES_VERSION || code == POSTGRES_NEGOTIATION);
    }
}

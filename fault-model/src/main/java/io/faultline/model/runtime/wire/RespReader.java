package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/// Reads the commands of Redis, which may be pipelined or inline.
final class RespReader implements RequestReader {

    private final Consumer<ServedRequest> requests;
    private RespValues values = new RespValues(this::accept);

    RespReader(Consumer<ServedRequest> requests) {
        this.requests = requests;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        var copy = new byte[bytes.remaining()];
        bytes.get(copy);
        try {
            values.add(copy, 0, copy.length);
        } catch (IllegalArgumentException _) {
            values = new RespValues(this::accept);
            requests.accept(ServedRequest.UNKNOWN);
        }
    }

    private void accept(RespValues.Value command) {
        var text = String.join(" ", command.words());
        requests.accept(
                ServedRequest.command(
                        text.substring(0, Math.min(text.length(), ServedRequest.MAX_TEXT_BYTES))));
    }
}

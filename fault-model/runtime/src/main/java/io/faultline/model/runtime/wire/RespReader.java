package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.function.Consumer;

/// Reads the commands of Redis, which may be pipelined or inline.
final class RespReader implements RequestReader {

    private final Consumer<ServedRequest> onRequest;
    private RespValues parser = new RespValues(this::reportCommand);

    RespReader(Consumer<ServedRequest> onRequest) {
        this.onRequest = onRequest;
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        var copy = new byte[bytes.remaining()];
        bytes.get(copy);
        try {
            parser.feed(copy, 0, copy.length);
        } catch (IllegalArgumentException _) {
            parser = new RespValues(this::reportCommand);
            onRequest.accept(ServedRequest.UNKNOWN);
        }
    }

    @Override
    public Reply readReply(ByteBuffer bytes) {
        byte type = bytes.get();
        return type == '-' || type == '!' ? Reply.ERROR : Reply.SUCCESS;
    }

    private void reportCommand(RespValues.Value command) {
        var words = new ArrayList<>(command.words());
        // The source would also displace the arguments.
        parser.scriptHash().ifPresent(it -> words.set(1, it));
        var text = String.join(" ", words);
        onRequest.accept(
                ServedRequest.ofRedisCommand(
                        text.substring(0, Math.min(text.length(), ServedRequest.MAX_TEXT_BYTES))));
    }
}

package io.faultline.model.runtime.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the protocol of PostgreSQL. A simple query is a request, and so is each `Bind` of a
/// prepared statement. If the server agrees to encryption, requests and responses are taken to
/// alternate.
final class PostgresReader implements RequestReader {

    /// Enough for the lists of columns that ORMs put before the table.
    private static final int MAX_STATEMENT_BYTES = 4096;

    private final Consumer<ServedRequest> onRequest;
    private final PostgresFrames frames;

    /// By name; looked up, never iterated.
    private final Map<String, ServedRequest> preparedStatements = new HashMap<>();

    private int batch;
    private boolean isNegotiatingEncryption;
    private Optional<RequestReader> encryptedReader = Optional.empty();

    PostgresReader(Consumer<ServedRequest> onRequest) {
        this.onRequest = onRequest;
        frames = PostgresFrames.ofClient(this::readMessage, () -> isNegotiatingEncryption = true);
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        if (encryptedReader.isPresent()) {
            encryptedReader.get().read(bytes, isDrained);
            return;
        }
        try {
            frames.feed(bytes.array(), bytes.position(), bytes.remaining());
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            encryptedReader = Optional.of(new AlternatingReader(onRequest));
        }
    }

    @Override
    public void onWrite(byte first) {
        if (isNegotiatingEncryption && first != 'N') {
            encryptedReader = Optional.of(new AlternatingReader(onRequest));
        }
        isNegotiatingEncryption = false;
        encryptedReader.ifPresent(it -> it.onWrite(first));
    }

    /// An error may follow other messages, such as `BindComplete`.
    @Override
    public Reply readReply(ByteBuffer bytes) {
        if (encryptedReader.isPresent()) {
            return Reply.SUCCESS;
        }
        var types = new StringBuilder();
        try {
            PostgresFrames.ofServer((type, _) -> types.append(type))
                    .feed(
                            bytes.array(),
                            bytes.position(),
                            Math.min(bytes.remaining(), ServedRequest.MAX_TEXT_BYTES));
        } catch (IllegalArgumentException _) {
            return Reply.SUCCESS; // The write continues a long message.
        }
        return types.indexOf("E") < 0 ? Reply.SUCCESS : Reply.ERROR;
    }

    private void readMessage(char type, ByteBuffer body) {
        switch (type) {
            case 'Q' -> onRequest.accept(ServedRequest.ofSql(readCString(body)).inBatch(batch++));
            case 'S' -> batch++;
            case 'P' ->
                    preparedStatements.put(
                            readCString(body), ServedRequest.ofSql(readCString(body)));
            case 'B' -> {
                readCString(body); // the portal
                onRequest.accept(
                        preparedStatements
                                .getOrDefault(readCString(body), ServedRequest.UNKNOWN)
                                .inBatch(batch));
            }
            case 'C' -> {
                if (body.get() == 'S') {
                    preparedStatements.remove(readCString(body));
                }
            }
            default -> {}
        }
    }

    /// Reads a string that ends with a zero byte, or with a truncated body.
    private static String readCString(ByteBuffer body) {
        int from = body.position();
        int length = 0;
        while (body.hasRemaining() && body.get() != 0) {
            length++;
        }
        return new String(
                body.array(), from, Math.min(length, MAX_STATEMENT_BYTES), StandardCharsets.UTF_8);
    }
}

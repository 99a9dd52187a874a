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

    private final Consumer<ServedRequest> requests;
    private final PostgresFrames frames;

    /// By name; looked up, never iterated.
    private final Map<String, ServedRequest> statements = new HashMap<>();

    private boolean isNegotiating;
    private Optional<RequestReader> encryptedReader = Optional.empty();

    PostgresReader(Consumer<ServedRequest> requests) {
        this.requests = requests;
        frames = PostgresFrames.ofClient(this::readMessage, () -> isNegotiating = true);
    }

    @Override
    public void read(ByteBuffer bytes, boolean isDrained) {
        if (encryptedReader.isPresent()) {
            encryptedReader.get().read(bytes, isDrained);
            return;
        }
        try {
            frames.add(bytes.array(), bytes.position(), bytes.remaining());
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            encryptedReader = Optional.of(new AlternatingReader(requests));
        }
    }

    @Override
    public void onWrite(byte first) {
        if (isNegotiating && first != 'N') {
            encryptedReader = Optional.of(new AlternatingReader(requests));
        }
        isNegotiating = false;
        encryptedReader.ifPresent(it -> it.onWrite(first));
    }

    private void readMessage(char type, ByteBuffer body) {
        switch (type) {
            case 'Q' -> requests.accept(ServedRequest.sql(readCString(body)));
            case 'P' -> statements.put(readCString(body), ServedRequest.sql(readCString(body)));
            case 'B' -> {
                readCString(body); // the portal
                requests.accept(statements.getOrDefault(readCString(body), ServedRequest.UNKNOWN));
            }
            case 'C' -> {
                if (body.get() == 'S') {
                    statements.remove(readCString(body));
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
                body.array(),
                from,
                Math.min(length, ServedRequest.MAX_TEXT_BYTES),
                StandardCharsets.UTF_8);
    }
}

package io.faultline.model.runtime.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Splits one direction of a Redis connection into the top-level values of RESP 2 or 3, each
/// flattened to its first strings.
public final class RespValues {
    private static final int MAX_STRING_BYTES = 2000;
    private static final int MAX_WORDS = 64;
    private static final int CRLF_LENGTH = 2;

    private final Consumer<Value> values;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final List<String> words = new ArrayList<>();

    /// The type of the top-level value.
    private char type;

    /// How many of its parts have not begun, at any depth.
    private long missingParts;

    /// Of the current bulk string, including its line ending.
    private long missingBytes;

    /// @param type its first byte, such as `-` for an error
    public record Value(char type, List<String> words) {}

    public RespValues(Consumer<Value> values) {
        this.values = values;
    }

    /// @throws IllegalArgumentException if the bytes violate the protocol
    public void add(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (missingBytes > 0) {
                readBulk(bytes[i]);
            } else if (bytes[i] == '\n') {
                readLine(take().strip());
            } else if (text.size() < MAX_STRING_BYTES) {
                text.write(bytes[i]);
            }
        }
    }

    private String take() {
        var taken = text.toString(StandardCharsets.UTF_8);
        text.reset();
        return taken;
    }

    private void readBulk(byte next) {
        missingBytes--;
        if (missingBytes >= CRLF_LENGTH && text.size() < MAX_STRING_BYTES) {
            text.write(next);
        } else if (missingBytes == 0) {
            end(List.of(take()));
        }
    }

    private void readLine(String line) {
        if (line.isEmpty()) {
            return;
        }
        char first = line.charAt(0);
        var rest = line.substring(1);
        if (missingParts == 0) {
            type = first;
        } else {
            missingParts--;
        }
        if (first == '_' || "-1".equals(rest) && (first == '$' || first == '*')) {
            end(List.of("(nil)"));
            return;
        }
        switch (first) {
            case '$', '=', '!' -> missingBytes = Long.parseLong(rest) + CRLF_LENGTH;
            case '*', '~', '>', '%' -> {
                missingParts += Long.parseLong(rest) * (first == '%' ? 2 : 1);
                end(List.of());
            }
            case '+', '-', ':', ',', '#', '(' -> end(List.of(rest));
            default -> end(List.of(line.split(" +"))); // An inline command.
        }
    }

    private void end(List<String> more) {
        more.stream().limit(MAX_WORDS - words.size()).forEach(words::add);
        if (missingParts == 0) {
            values.accept(new Value(type, List.copyOf(words)));
            words.clear();
        }
    }
}

package io.faultline.model.runtime.wire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Splits one direction of a Redis connection into the top-level values of RESP 2 or 3, each
/// flattened to its first strings.
public final class RespValues {
    private static final int MAX_STRING_BYTES = 2000;
    private static final int MAX_WORDS = 64;
    private static final int CRLF_LENGTH = 2;

    private final Consumer<Value> onValue;
    private final ByteArrayOutputStream textBuffer = new ByteArrayOutputStream();
    private final List<String> words = new ArrayList<>();

    /// The type of the top-level value.
    private char type;

    /// How many of its parts have not begun, at any depth.
    private long remainingElements;

    /// Of the current bulk string, including its line ending.
    private long remainingBulkBytes;

    /// Whether the next word is the source of a script.
    private boolean isEval;

    private MessageDigest script;
    private String scriptHash;

    /// @param type its first byte, such as `-` for an error
    public record Value(char type, List<String> words) {}

    public RespValues(Consumer<Value> onValue) {
        this.onValue = onValue;
    }

    /// @throws IllegalArgumentException if the bytes violate the protocol
    public void feed(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (remainingBulkBytes > 0) {
                readBulkStringByte(bytes[i]);
            } else if (bytes[i] == '\n') {
                readLine(takeBufferedText().strip());
            } else if (textBuffer.size() < MAX_STRING_BYTES) {
                textBuffer.write(bytes[i]);
            }
        }
    }

    private String takeBufferedText() {
        var taken = textBuffer.toString(StandardCharsets.UTF_8);
        textBuffer.reset();
        return taken;
    }

    private void readBulkStringByte(byte next) {
        remainingBulkBytes--;

        if (isEval && remainingBulkBytes >= CRLF_LENGTH) {
            script.update(next);
        }
        if (isEval && remainingBulkBytes == 0) {
            scriptHash = HexFormat.of().formatHex(script.digest());
        }
        if (remainingBulkBytes >= CRLF_LENGTH && textBuffer.size() < MAX_STRING_BYTES) {
            textBuffer.write(next);
        } else if (remainingBulkBytes == 0) {
            finishElement(List.of(takeBufferedText()));
        }
    }

    private void readLine(String line) {
        if (line.isEmpty()) {
            return;
        }
        char first = line.charAt(0);
        var rest = line.substring(1);
        if (remainingElements == 0) {
            type = first;
        } else {
            remainingElements--;
        }
        if (first == '_' || "-1".equals(rest) && (first == '$' || first == '*')) {
            finishElement(List.of("(nil)"));
            return;
        }
        switch (first) {
            case '$', '=', '!' -> remainingBulkBytes = Long.parseLong(rest) + CRLF_LENGTH;
            case '*', '~', '>', '%' -> {
                remainingElements += Long.parseLong(rest) * (first == '%' ? 2 : 1);
                finishElement(List.of());
            }
            case '+', '-', ':', ',', '#', '(' -> finishElement(List.of(rest));
            default -> finishElement(List.of(line.split(" +"))); // An inline command.
        }
    }

    private void finishElement(List<String> more) {
        more.stream().limit(MAX_WORDS - words.size()).forEach(words::add);
        isEval =
                words.size() == 1
                        && ("EVAL".equalsIgnoreCase(words.getFirst())
                                || "EVAL_RO".equalsIgnoreCase(words.getFirst()));
        if (isEval && script == null) {
            script = sha1();
        }
        if (remainingElements == 0) {
            onValue.accept(new Value(type, List.copyOf(words)));
            words.clear();
            isEval = false;
            scriptHash = null;
        }
    }

    /// While an `EVAL` is reported, the hash by which Redis knows its script.
    Optional<String> scriptHash() {
        return Optional.ofNullable(scriptHash);
    }

    private static MessageDigest sha1() {
        try {
            return MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-1", e);
        }
    }
}

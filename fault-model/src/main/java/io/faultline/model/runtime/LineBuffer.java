package io.faultline.model.runtime;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// Splits a stream of UTF-8 bytes into lines.
final class LineBuffer {

    /// Output without a line break is passed on once this many bytes of it have accumulated.
    static final int MAX_LINE_BYTES = 16 << 20;

    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private final Consumer<String> lines;

    LineBuffer(Consumer<String> lines) {
        this.lines = lines;
    }

    void add(byte[] bytes) {
        int from = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                pending.write(bytes, from, i - from);
                from = i + 1;
                emit();
            }
        }
        pending.write(bytes, from, bytes.length - from);
        if (pending.size() >= MAX_LINE_BYTES) {
            emit();
        }
    }

    /// Passes on an unfinished line.
    void flush() {
        if (pending.size() > 0) {
            emit();
        }
    }

    private void emit() {
        var line = pending.toString(StandardCharsets.UTF_8);
        pending.reset();
        lines.accept(line);
    }
}

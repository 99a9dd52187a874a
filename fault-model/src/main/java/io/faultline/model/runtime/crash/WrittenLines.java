package io.faultline.model.runtime.crash;

import java.util.function.Consumer;

/// Splits the writes of a process to one stream into lines, and tells how each line was written.

final class WrittenLines {

    /// The rest of a longer line is dropped.
    private static final int MAX_LINE_LENGTH = 4096;

    /// @param beginsWrite whether a write began with it
    /// @param isFragmented whether it took more than one write
    record Line(String text, boolean beginsWrite, boolean isFragmented) {}

    private final Consumer<Line> reader;
    private String pending = "";
    private boolean beginsWrite;

    WrittenLines(Consumer<Line> reader) {
        this.reader = reader;
    }

    void add(String text) {
        for (int from = 0; from < text.length(); ) {
            int end = text.indexOf('\n', from);
            int to = end < 0 ? text.length() : end;
            boolean isFragmented = !pending.isEmpty();
            beginsWrite = isFragmented ? beginsWrite : from == 0;
            pending =
                    pending.concat(
                            text.substring(
                                    from, Math.min(to, from + MAX_LINE_LENGTH - pending.length())));
            if (end >= 0) {
                reader.accept(new Line(pending, beginsWrite, isFragmented));
                pending = "";
            }
            from = to + 1;
        }
    }
}

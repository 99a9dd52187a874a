package io.faultline.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/// A temporary directory for a benchmark's output, deleted recursively on close.
record ScratchDirectory(Path folder) implements AutoCloseable {

    ScratchDirectory() throws IOException {
        this(Files.createTempDirectory("faultline-benchmark"));
    }

    @Override
    public void close() throws IOException {
        try (var left = Files.walk(folder)) {
            for (var file : left.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

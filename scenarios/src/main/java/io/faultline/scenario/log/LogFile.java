package io.faultline.scenario.log;

import io.faultline.report.WholeFile;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/// A log file that is written line by line under a temporary name. As with [WholeFile], an atomic
/// rename gives the file its final name only when it is complete.
///
/// The file is open only during a flush, because a run may have more hosts than the process has
/// file descriptors.
final class LogFile implements Closeable {
    private static final int FLUSH_THRESHOLD_BYTES = 8_192;

    private final Path file;
    private final Path temporaryFile;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    LogFile(Path file) {
        this.file = file;
        temporaryFile = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
    }

    void appendLine(String line) throws IOException {
        buffer.writeBytes(line.getBytes(StandardCharsets.UTF_8));
        buffer.write('\n');
        if (buffer.size() >= FLUSH_THRESHOLD_BYTES) {
            flush();
        }
    }

    private void flush() throws IOException {
        try (var out =
                Files.newOutputStream(
                        temporaryFile, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            buffer.writeTo(out);
        } catch (IOException e) {
            throw WholeFile.unwritten(file, e);
        }
        buffer.reset();
    }

    void closeAndRename() throws IOException {
        flush();
        Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Discards the file unless [#closeAndRename] was called.
    @Override
    public void close() throws IOException {
        Files.deleteIfExists(temporaryFile);
    }
}

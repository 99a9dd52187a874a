package io.faultline.scenario.log;

import io.faultline.report.WholeFile;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/// A log file that is written line by line under a temporary name. As with [WholeFile], an atomic
/// rename gives the file its final name only when it is complete.
final class LogFile implements Closeable {

    private final Path file;
    private final Path temporaryFile;
    private final OutputStream fileStream;
    private final OutputStream buffer;

    LogFile(Path file) throws IOException {
        this.file = file;
        temporaryFile = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
        fileStream = Files.newOutputStream(temporaryFile);
        buffer = new BufferedOutputStream(fileStream);
    }

    void appendLine(String line) throws IOException {
        try {
            buffer.write(line.getBytes(StandardCharsets.UTF_8));
            buffer.write('\n');
        } catch (IOException e) {
            throw WholeFile.unwritten(file, e);
        }
    }

    void closeAndRename() throws IOException {
        try {
            buffer.close();
        } catch (IOException e) {
            throw WholeFile.unwritten(file, e);
        }
        Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Discards the file unless [#closeAndRename] was called.
    @Override
    public void close() throws IOException {
        fileStream.close();
        Files.deleteIfExists(temporaryFile);
    }
}

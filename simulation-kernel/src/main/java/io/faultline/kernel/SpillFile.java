package io.faultline.kernel;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.concurrent.atomic.AtomicLong;

/// An append-only temporary file to which a trace spills program output. The file is unlinked as
/// soon as it is open, so nothing remains even if the process is killed. Its space is released when
/// this object is garbage collected.
final class SpillFile {

    /// A search may not need a full collection for hours, while the files of its finished runs fill
    /// the disk. So one is requested after this many bytes, as the JDK does for direct buffers.
    private static final long BYTES_BETWEEN_GCS = 256 << 20;

    /// The minimum size charged for each file, which limits the number of open files.
    private static final long MIN_BYTES_PER_FILE = 4 << 20;

    private static final AtomicLong BYTES_SINCE_GC = new AtomicLong();

    /// Not a channel, which an interrupt of one reader would close for all.
    private final RandomAccessFile file;

    private long length;

    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly") // it closes unreachable files
    SpillFile() {
        if (BYTES_SINCE_GC.addAndGet(MIN_BYTES_PER_FILE) > BYTES_BETWEEN_GCS) {
            BYTES_SINCE_GC.set(0);
            System.gc();
        }
        try {
            var name = Files.createTempFile("faultline-", ".lines").toFile();
            file = new RandomAccessFile(name, "rw");
            if (!name.delete()) {
                name.deleteOnExit(); // Windows does not delete an open file.
            }
        } catch (IOException e) {
            throw ioError(e);
        }
    }

    synchronized long length() {
        return length;
    }

    synchronized void append(byte[] bytes, int count) {
        try {
            file.seek(length);
            file.write(bytes, 0, count);
        } catch (IOException e) {
            throw ioError(e);
        }
        length += count;
        BYTES_SINCE_GC.addAndGet(count);
    }

    synchronized byte[] read(long offset, int count) {
        var bytes = new byte[count];
        try {
            file.seek(offset);
            file.readFully(bytes);
        } catch (IOException e) {
            throw ioError(e);
        }
        return bytes;
    }

    private static UncheckedIOException ioError(IOException cause) {
        var reason =
                "%s; program output is buffered there, so free some space or choose another directory with FAULTLINE_JAVA_OPTS=-Djava.io.tmpdir=DIR"
                        .formatted(cause.getMessage());
        var named = new FileSystemException(System.getProperty("java.io.tmpdir"), null, reason);
        named.initCause(cause);
        return new UncheckedIOException(named);
    }
}

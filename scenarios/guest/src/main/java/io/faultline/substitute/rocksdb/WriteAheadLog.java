package io.faultline.substitute.rocksdb;

import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;

/// One write-ahead log file of the RocksDB substitute. As in RocksDB, a write batch is first
/// buffered in the process, then flushed to the operating system, and durable only after a sync.
final class WriteAheadLog {

    /// RocksDB's `writable_file_max_buffer_size`.
    private static final int MAX_BUFFER_BYTES = 1 << 20;

    private final long fileNumber;
    private final Path file;
    private final FileOutputStream out;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private boolean isEmpty = true;
    private boolean isDirectorySynced;

    WriteAheadLog(Path directory, long fileNumber) {
        this.fileNumber = fileNumber;
        this.file = directory.resolve(DatabaseFiles.numberedFileName(fileNumber, ".log"));
        this.out = DatabaseFiles.create(file);
    }

    long fileNumber() {
        return fileNumber;
    }

    boolean isEmpty() {
        return isEmpty;
    }

    /// Adds a record to the process's buffer.
    void add(BatchContents batch) {
        isEmpty = false;
        buffer.writeBytes(RecordFile.frameRecord(batch.encode()));
        if (buffer.size() >= MAX_BUFFER_BYTES) {
            flush();
        }
    }

    /// Hands the buffer to the operating system.
    void flush() {
        if (buffer.size() > 0) {
            var bytes = buffer.toByteArray();
            buffer.reset();
            DatabaseFiles.runIo("appending to file", file, () -> out.write(bytes));
        }
    }

    /// Persists what was flushed. The first call also persists the directory entry.
    void sync() {
        DatabaseFiles.runIo("fdatasync", file, () -> out.getFD().sync());
        if (!isDirectorySynced) {
            DatabaseFiles.syncDirectory(file.getParent());
            isDirectorySynced = true;
        }
    }

    /// Neither flushes nor syncs.
    void close() {
        try {
            out.close();
        } catch (IOException _) {
            // Nothing was promised about unsynced data.
        }
    }
}

package io.faultline.substitute.rocksdb;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;

/// File I/O helpers for the RocksDB substitute. Like native code, they ignore thread interrupts and
/// report errors as a RocksDB status.
///
/// RocksDB calls `fdatasync` unless `useFsync` is set. Files here only grow and are renamed only
/// after their last sync, so the uninterruptible `FileDescriptor.sync` persists the same.
final class DatabaseFiles {

    /// The last bytes of a block-based table that the native library wrote.
    private static final long NATIVE_TABLE_MAGIC = Long.reverseBytes(0x88e241b785f4cff7L);

    private DatabaseFiles() {}

    @FunctionalInterface
    interface Operation {
        void run() throws IOException;
    }

    /// @param action completes "While …" in the error message
    static void runIo(String action, Path file, Operation operation) {
        try {
            operation.run();
        } catch (IOException e) {
            throw StatusException.ioError(action, file, e);
        }
    }

    static String numberedFileName(long number, String suffix) {
        return String.format(Locale.ROOT, "%06d%s", number, suffix);
    }

    /// The number of a log, table or manifest; -1 for any other file name.
    static long fileNumber(String name) {
        return name.matches("\\d{6,18}\\.(log|sst|dbtmp)|MANIFEST-\\d{6,18}")
                ? Long.parseLong(name.replaceAll("\\D", ""))
                : -1;
    }

    /// The names in a directory, in order; empty if it does not exist.
    static List<String> list(Path directory) {
        var names = directory.toFile().list();
        return names == null ? List.of() : List.of(names).stream().sorted().toList();
    }

    static byte[] read(Path file) {
        try (var in = new FileInputStream(file.toFile())) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw StatusException.ioError("reading file", file, e);
        }
    }

    /// Creates or truncates a file.
    static FileOutputStream create(Path file) {
        try {
            return new FileOutputStream(file.toFile());
        } catch (IOException e) {
            throw StatusException.ioError("open a file for appending", file, e);
        }
    }

    /// Writes a whole file and syncs it, but not its directory.
    static void writeAndSync(Path file, byte[] bytes) {
        runIo(
                "appending to file",
                file,
                () -> {
                    try (var out = create(file)) {
                        out.write(bytes);
                        out.getFD().sync();
                    }
                });
    }

    static void append(Path file, byte[] bytes) {
        runIo(
                "appending to file",
                file,
                () -> {
                    try (var out = new FileOutputStream(file.toFile(), true)) {
                        out.write(bytes);
                        out.getFD().sync();
                    }
                });
    }

    /// Like RocksDB, it neither creates nor syncs the parent.
    static void createDirectory(Path directory) {
        if (!Files.isDirectory(directory)) {
            runIo("mkdir if missing", directory, () -> Files.createDirectory(directory));
        }
    }

    static void syncDirectory(Path directory) {
        boolean wasInterrupted = false;
        try {
            while (true) {
                wasInterrupted |= Thread.interrupted();
                try (var channel = FileChannel.open(directory)) {
                    channel.force(true);
                    return;
                } catch (ClosedByInterruptException _) {
                    // Only a channel can sync a directory, and an interrupt closes it.
                } catch (IOException e) {
                    throw StatusException.ioError("fsync", directory, e);
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static void rename(Path from, Path to) {
        runIo("renaming a file", from, () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
    }

    /// Deletes a file or an empty directory. RocksDB only logs a failure to do so.
    static void delete(Path file) {
        file.toFile().delete();
    }

    static void writeTable(Path file, List<KeyChange> changes) {
        writeAndSync(file, RecordFile.frameRecord(new BatchContents(0, changes).encode()));
    }

    static List<KeyChange> readTable(Path file) {
        var bytes = read(file);
        var table = RecordFile.parse(bytes);
        if (table.ending() == RecordFile.Ending.COMPLETE && table.records().size() == 1) {
            return BatchContents.decode(table.records().getFirst()).changes();
        }
        if (bytes.length >= Long.BYTES
                && ByteBuffer.wrap(bytes).getLong(bytes.length - Long.BYTES)
                        == NATIVE_TABLE_MAGIC) {
            throw StatusException.unsupported("files of the native library", file.toString());
        }
        throw StatusException.corruption("block checksum mismatch in " + file);
    }
}

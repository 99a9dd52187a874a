package io.faultline.substitute.rocksdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// One manifest record of the RocksDB substitute: the sequence number, and the files of each column
/// family. Each record holds the complete state, and the file `CURRENT` names the active manifest.
record ManifestState(long sequenceNumber, int lastFamilyId, List<Stored> families) {

    static final String CURRENT_FILE = "CURRENT";

    /// A column family on the disk.
    ///
    /// @param name its bytes as ISO 8859-1
    /// @param firstLogNumber the oldest log that may have changes that are not in the tables
    /// @param tableNumbers file numbers, oldest first
    record Stored(
            int id,
            String name,
            String comparatorName,
            long firstLogNumber,
            List<Long> tableNumbers) {

        Stored withFiles(long newFirstLog, List<Long> newTables) {
            return new Stored(id, name, comparatorName, newFirstLog, List.copyOf(newTables));
        }
    }

    static String fileName(long number) {
        return "MANIFEST-" + DatabaseFiles.numberedFileName(number, "");
    }

    /// Writes a new manifest and makes it the current one, durably.
    void installAsCurrent(Path directory, long number) {
        DatabaseFiles.writeAndSync(directory.resolve(fileName(number)), encode());
        var temporary = directory.resolve(DatabaseFiles.numberedFileName(number, ".dbtmp"));
        DatabaseFiles.writeAndSync(
                temporary, (fileName(number) + "\n").getBytes(StandardCharsets.US_ASCII));
        DatabaseFiles.rename(temporary, directory.resolve(CURRENT_FILE));
        DatabaseFiles.syncDirectory(directory);
    }

    void appendToManifest(Path directory, long number) {
        DatabaseFiles.append(directory.resolve(fileName(number)), encode());
    }

    private byte[] encode() {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(bytes)) {
            out.writeLong(sequenceNumber);
            out.writeInt(lastFamilyId);
            for (var family : families) {
                out.writeInt(family.id);
                out.writeUTF(family.name);
                out.writeUTF(family.comparatorName);
                out.writeLong(family.firstLogNumber);
                out.writeInt(family.tableNumbers.size());
                for (long table : family.tableNumbers) {
                    out.writeLong(table);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return RecordFile.frameRecord(bytes.toByteArray());
    }

    static ManifestState read(Path directory) {
        if (DatabaseFiles.list(directory).stream().anyMatch(it -> it.startsWith("OPTIONS-"))) {
            throw StatusException.unsupported("files of the native library", directory.toString());
        }
        var current =
                new String(
                        DatabaseFiles.read(directory.resolve(CURRENT_FILE)),
                        StandardCharsets.US_ASCII);
        if (!current.endsWith("\n") || DatabaseFiles.fileNumber(current.strip()) < 0) {
            throw StatusException.corruption("CURRENT file corrupted");
        }
        var file = directory.resolve(current.strip());
        var manifest = RecordFile.parse(DatabaseFiles.read(file));
        if (manifest.ending() == RecordFile.Ending.CORRUPT || manifest.records().isEmpty()) {
            throw StatusException.corruption("checksum mismatch in file " + file);
        }
        try {
            return decode(
                    new DataInputStream(new ByteArrayInputStream(manifest.records().getLast())));
        } catch (IOException e) {
            throw StatusException.ioError("reading file", file, e);
        }
    }

    private static ManifestState decode(DataInputStream in) throws IOException {
        var state = new ManifestState(in.readLong(), in.readInt(), new ArrayList<>());
        while (in.available() > 0) {
            var family =
                    new Stored(
                            in.readInt(),
                            in.readUTF(),
                            in.readUTF(),
                            in.readLong(),
                            new ArrayList<>());
            for (int count = in.readInt(); count > 0; count--) {
                family.tableNumbers.add(in.readLong());
            }
            state.families.add(family);
        }
        return state;
    }
}

package io.faultline.toolchain.image;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// The file that describes an unpacked image. It is binary, because every worker JVM reads it, and
/// ends with a checksum.
///
/// @param sizes of the content files, by number
record ImageIndex(byte[] configuration, List<ImageEntry> entries, long[] sizes) {

    /// The size of a content file that no entry uses.
    static final long DELETED = -1;

    void write(Path file) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        write(out, configuration);
        out.writeInt(entries.size());
        for (var entry : entries) {
            write(out, entry.path().getBytes(StandardCharsets.UTF_8));
            out.writeByte(entry.type().ordinal());
            out.writeInt(entry.mode());
            out.writeInt(entry.uid());
            out.writeInt(entry.gid());
            out.writeLong(entry.modified());
            write(out, entry.target().getBytes(StandardCharsets.UTF_8));
        }
        out.writeInt(sizes.length);
        for (long size : sizes) {
            out.writeLong(size);
        }
        out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        Files.write(file, bytes.toByteArray());
    }

    /// Empty if the file is missing or damaged.
    static Optional<ImageIndex> read(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException _) {
            return Optional.empty();
        }
        var in = ByteBuffer.wrap(bytes);
        int length = bytes.length - Integer.BYTES;
        if (length <= 0 || in.getInt(length) != checksum(bytes, length)) {
            return Optional.empty();
        }
        var configuration = new byte[in.getInt()];
        in.get(configuration);
        var types = ImageEntry.Type.values();
        var entries = new ImageEntry[in.getInt()];
        Arrays.setAll(
                entries,
                _ ->
                        new ImageEntry(
                                text(in),
                                types[in.get()],
                                in.getInt(),
                                in.getInt(),
                                in.getInt(),
                                in.getLong(),
                                text(in)));
        var sizes = new long[in.getInt()];
        in.asLongBuffer().get(sizes);
        return Optional.of(new ImageIndex(configuration, List.of(entries), sizes));
    }

    /// Whether every content file exists and has its size.
    boolean matches(Path contents) {
        var directory = contents.toFile();
        for (int number = 0; number < sizes.length; number++) {
            var file = new File(directory, Integer.toString(number));
            if (sizes[number] == 0 && !file.isFile()
                    || sizes[number] != DELETED && file.length() != sizes[number]) {
                return false;
            }
        }
        return true;
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String text(ByteBuffer in) {
        int length = in.getInt();
        int start = in.position();
        in.position(start + length);
        return new String(in.array(), start, length, StandardCharsets.UTF_8);
    }

    private static int checksum(byte[] bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}

package io.faultline.model.runtime.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;

/// The real file behind a file of a program, open for the simulated disk to read and change.
final class RealFile {

    private final FileChannel channel;

    /// Null until [#findHoles] is called.
    private SparseFile holes;

    private interface Opener<T> {
        T open() throws IOException;
    }

    /// @param path by which it can be opened now
    RealFile(String path) {
        channel =
                open(
                        Path.of(path),
                        () ->
                                FileChannel.open(
                                        Path.of(path),
                                        StandardOpenOption.READ,
                                        StandardOpenOption.WRITE));
    }

    /// A program can write to an open file whatever its permissions are by now.
    private static <T> T open(Path path, Opener<T> opener) {
        try {
            if (Files.isReadable(path) && Files.isWritable(path)) {
                return opener.open();
            }
            var permissions = Files.getPosixFilePermissions(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            try {
                return opener.open();
            } finally {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Has [#nextData] skip holes from now on.
    ///
    /// @param path by which it can be opened now
    void findHoles(String path) {
        if (holes == null) {
            holes = open(Path.of(path), () -> new SparseFile(path));
        }
    }

    /// The first position at or after `from` that may hold anything but zeros.
    long nextData(long from) {
        return holes == null ? from : holes.nextData(from);
    }

    long size() {
        try {
            return channel.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @return fewer bytes at the end of the file
    byte[] read(long from, int length) {
        var bytes = ByteBuffer.allocate(length);
        try {
            int read;
            do {
                read = channel.read(bytes, from + bytes.position());
            } while (read > 0 && bytes.hasRemaining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.hasRemaining()
                ? Arrays.copyOf(bytes.array(), bytes.position())
                : bytes.array();
    }

    /// Writes all but the first `skipped` bytes, beginning at `to`.
    void write(byte[] bytes, int skipped, long to) {
        write(bytes, skipped, bytes.length, to);
    }

    /// The same, up to an index.
    void write(byte[] bytes, int skipped, int end, long to) {
        var rest = ByteBuffer.wrap(bytes, skipped, end - skipped);
        try {
            while (rest.hasRemaining()) {
                channel.write(rest, to + rest.position() - skipped);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Cuts it off, or extends it with a hole.
    void setSize(long size) {
        if (size > size()) {
            write(new byte[1], 0, size - 1);
            return;
        }
        try {
            channel.truncate(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void close() {
        if (holes != null) {
            holes.close();
        }
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

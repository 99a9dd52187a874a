package io.faultline.report;

import tools.jackson.core.exc.JacksonIOException;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/// Writes files that are there whole or not at all, whenever the program is killed: each is written
/// under another name beside it, and then renamed. What was there before under its name stays until
/// then.
///
/// What is no regular file, such as a pipe or `/dev/stdout`, is not replaced but written to.
public final class WholeFile {

    private WholeFile() {}

    /// What a file is to contain.
    @FunctionalInterface
    public interface Content {
        void write(OutputStream out) throws IOException;
    }

    /// Writes a text.
    ///
    /// @return the file
    public static Path write(Path file, String text) throws IOException {
        return write(file, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /// Writes a file.
    ///
    /// @return the file
    public static Path write(Path file, Content content) throws IOException {
        return write(file, content, _ -> {});
    }

    /// Writes a file that is still there when the machine has failed.
    ///
    /// @return the file
    public static Path writeDurably(Path file, Content content) throws IOException {
        write(file, content, WholeFile::force);
        if (Files.isRegularFile(file)) {
            forceFolder(place(file).toAbsolutePath().getParent());
        }
        return file;
    }

    /// Finds out whether a file could be written, before the work is done that it is for. All stays
    /// as it is.
    ///
    /// @throws IOException that says why it could not
    public static void check(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new FileSystemException(file.toString(), null, "is a directory");
        }
        if (Files.notExists(file) || Files.isRegularFile(file)) {
            var part = part(file);
            try {
                Files.createFile(part);
            } catch (NoSuchFileException _) {
                throw new NoSuchFileException(file.toString());
            } catch (AccessDeniedException _) {
                throw new AccessDeniedException(file.toString());
            }
            Files.delete(part);
        } else if (!Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
    }

    /// Makes a folder, and those that it is in, that are still there when the machine has failed.
    public static void createFolders(Path folder) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        if (parent == null || Files.isDirectory(folder)) {
            return;
        }
        createFolders(parent);
        Files.createDirectories(folder);
        forceFolder(parent);
    }

    /// Forces the names of the files in a folder to the disk. Windows does that by itself, and
    /// refuses to be asked for it.
    public static void forceFolder(Path folder) throws IOException {
        if (File.separatorChar == '\\') {
            return;
        }
        try (var channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /// What is to be done with a file that is written, before it has its name.
    @FunctionalInterface
    private interface Last {
        void accept(Path written) throws IOException;
    }

    private static Path write(Path file, Content content, Last last) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            write(content, file, file);
            return file;
        }
        var part = part(file);
        try {
            write(content, part, file);
            last.accept(part);
            rename(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
        return file;
    }

    private static void write(Content content, Path to, Path file) throws IOException {
        try (var out = new BufferedOutputStream(open(to, file))) {
            content.write(out);
        } catch (JacksonIOException e) {
            throw e.getCause();
        }
    }

    /// Opens a file to be written. If that fails later, as on a full disk, the message names it.
    ///
    /// @param file what people know it by
    static OutputStream open(Path to, Path file) throws IOException {
        return new NamedStream(Files.newOutputStream(to), file);
    }

    private static final class NamedStream extends FilterOutputStream {
        private final Path file;

        NamedStream(OutputStream out, Path file) {
            super(out);
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw unwritten(file, e);
            }
        }
    }

    /// An error that names the file which could not be written, as on a full disk.
    public static FileSystemException unwritten(Path file, IOException cause) {
        var named = new FileSystemException(file.toString(), null, cause.getMessage());
        named.initCause(cause);
        return named;
    }

    private static void force(Path written) throws IOException {
        try (var channel = FileChannel.open(written, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /// The other name, which no other program uses, neither here nor in another container.
    static Path part(Path file) throws IOException {
        var place = place(file);
        return place.resolveSibling(place.getFileName() + "." + UUID.randomUUID() + ".part");
    }

    /// Gives a file that is written its name.
    static void rename(Path part, Path file) throws IOException {
        Files.move(part, place(file), StandardCopyOption.ATOMIC_MOVE);
    }

    /// Where a file belongs: a link to it stays one.
    private static Path place(Path file) throws IOException {
        return Files.isSymbolicLink(file) && Files.exists(file) ? file.toRealPath() : file;
    }
}

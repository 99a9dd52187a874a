package io.faultline.toolchain.image;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Builds a layer of a [TestImage]. Entries keep their order, and their names are not checked.
public final class TestLayer {

    /// The modification time of all entries, in seconds since the epoch.
    public static final long MODIFIED_EPOCH_SECONDS = 1_700_000_000;

    private record Item(TarArchiveEntry header, byte[] content) {}

    private final List<Item> items = new ArrayList<>();

    /// Adds a directory with mode 755.
    public TestLayer directory(String path) {
        return addEntry(path, TarConstants.LF_DIR, "", new byte[0]).withLastEntryMode("755");
    }

    /// Adds a file with mode 644.
    public TestLayer file(String path, String content) {
        return file(path, content.getBytes(StandardCharsets.UTF_8));
    }

    public TestLayer file(String path, byte[] content) {
        return addEntry(path, TarConstants.LF_NORMAL, "", content).withLastEntryMode("644");
    }

    /// Adds a file with mode 755.
    public TestLayer executable(String path, String content) {
        return file(path, content).withLastEntryMode("755");
    }

    /// Adds a copy of a real file, with mode 755.
    public TestLayer executable(String path, Path source) throws IOException {
        return file(path, Files.readAllBytes(source)).withLastEntryMode("755");
    }

    public TestLayer symlink(String path, String target) {
        return addEntry(path, TarConstants.LF_SYMLINK, target, new byte[0])
                .withLastEntryMode("777");
    }

    public TestLayer hardLink(String path, String target) {
        return addEntry(path, TarConstants.LF_LINK, target, new byte[0]);
    }

    public TestLayer fifo(String path) {
        return addEntry(path, TarConstants.LF_FIFO, "", new byte[0]);
    }

    public TestLayer device(String path) {
        return addEntry(path, TarConstants.LF_CHR, "", new byte[0]);
    }

    /// Removes a path of the lower layers.
    public TestLayer whiteout(String path) {
        int name = path.lastIndexOf('/') + 1;
        return file(path.substring(0, name) + ".wh." + path.substring(name), "");
    }

    /// Removes what the lower layers have in a directory.
    public TestLayer opaqueWhiteout(String directory) {
        return file(directory + "/.wh..wh..opq", "");
    }

    /// Sets the mode of the last entry, in octal digits.
    public TestLayer withLastEntryMode(String octal) {
        items.getLast().header().setMode(Integer.parseInt(octal, 8));
        return this;
    }

    /// Sets the owner of the last entry, which is otherwise root.
    public TestLayer withLastEntryOwner(int uid, int gid) {
        items.getLast().header().setIds(uid, gid);
        return this;
    }

    /// Sets the time of the last entry.
    public TestLayer withLastEntryModifiedTime(String instant) {
        items.getLast().header().setModTime(FileTime.from(Instant.parse(instant)));
        return this;
    }

    private TestLayer addEntry(String path, byte type, String target, byte[] content) {
        var header = new TarArchiveEntry(path, type, true);
        header.setLinkName(target);
        header.setSize(content.length);
        header.setModTime(FileTime.from(MODIFIED_EPOCH_SECONDS, TimeUnit.SECONDS));
        items.add(new Item(header, content));
        return this;
    }

    /// The uncompressed tar archive.
    public byte[] toTar() {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes, StandardCharsets.UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (var item : items) {
                tar.putArchiveEntry(item.header());
                tar.write(item.content());
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}

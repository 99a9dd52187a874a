package io.faultline.toolchain.image;

import org.apache.commons.compress.utils.BoundedSeekableByteChannelInputStream;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.HashMap;
import java.util.Map;

/// A saved image in a tar archive. Its files are read in place, and never extracted.
final class ArchiveLayout extends ImageLayout {

    private static final String DISPLAY_NAME = "the archive";
    private static final int MAX_FILES = 10_000;

    private record Extent(long start, long size) {}

    private final FileChannel archive;
    private final Map<String, Extent> files = new HashMap<>();

    /// Docker and Podman store a repeated layer as a link.
    private final Map<String, String> links = new HashMap<>();

    /// @param archive uncompressed; the caller closes it
    ArchiveLayout(FileChannel archive, ImageLimits limits) throws IOException {
        this.archive = archive;
        var tar =
                new TarReader(
                        new BufferedInputStream(Channels.newInputStream(archive.position(0))),
                        DISPLAY_NAME,
                        limits,
                        0);
        for (var next = tar.next(); next.isPresent(); next = tar.next()) {
            var entry = next.get();
            var name = normalised(entry.getName());
            if (entry.isSymbolicLink()) {
                links.put(name, name + "/../" + entry.getLinkName());
            } else if (entry.isLink()) {
                links.put(name, entry.getLinkName());
            } else if (entry.isFile()) {
                files.put(name, new Extent(tar.position(), entry.getSize()));
            }
            if (files.size() + links.size() > MAX_FILES) {
                throw ImageException.of(
                        "it has more than %s files, so it is not an image; create it with 'docker"
                                + " save', not 'docker export'",
                        MAX_FILES);
            }
        }
    }

    /// Writes a possibly compressed archive to a file, uncompressed.
    static void decompress(InputStream packed, FileChannel target, ImageLimits limits)
            throws IOException {
        try (var in = Compression.decompress(packed, DISPLAY_NAME)) {
            var out = Channels.newOutputStream(target);
            // Parsing the copy on its way refuses an oversized file by its header.
            var copied =
                    new FilterInputStream(in) {
                        @Override
                        public int read(byte[] buffer, int offset, int length) throws IOException {
                            int count = super.read(buffer, offset, length);
                            try {
                                out.write(buffer, offset, Math.max(0, count));
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                            return count;
                        }
                    };
            var tar = new TarReader(copied, DISPLAY_NAME, limits, 0);
            while (tar.next().isPresent()) {
                tar.copyTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static String normalised(String name) {
        return String.join("/", TarReader.pathComponents(name, DISPLAY_NAME));
    }

    private Extent extent(String name) {
        return files.get(links.containsKey(name) ? normalised(links.get(name)) : name);
    }

    @Override
    boolean has(String name) {
        return extent(name) != null;
    }

    @Override
    InputStream read(String name) {
        var extent = extent(name);
        return new BoundedSeekableByteChannelInputStream(extent.start(), extent.size(), archive);
    }
}

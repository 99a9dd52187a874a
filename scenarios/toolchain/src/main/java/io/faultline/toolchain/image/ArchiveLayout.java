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
    private final Map<String, Extent> extentsByName = new HashMap<>();

    /// Docker and Podman store a repeated layer as a link.
    private final Map<String, String> linkTargetsByName = new HashMap<>();

    /// @param archive uncompressed; the caller closes it
    ArchiveLayout(FileChannel archive, ImageLimits limits) throws IOException {
        this.archive = archive;
        var tar =
                new TarReader(
                        new BufferedInputStream(Channels.newInputStream(archive.position(0))),
                        DISPLAY_NAME,
                        limits,
                        0);
        for (var next = tar.nextEntry(); next.isPresent(); next = tar.nextEntry()) {
            var entry = next.get();
            var name = normaliseName(entry.getName());
            if (entry.isSymbolicLink()) {
                linkTargetsByName.put(name, name + "/../" + entry.getLinkName());
            } else if (entry.isLink()) {
                linkTargetsByName.put(name, entry.getLinkName());
            } else if (entry.isFile()) {
                extentsByName.put(name, new Extent(tar.position(), entry.getSize()));
            }
            if (extentsByName.size() + linkTargetsByName.size() > MAX_FILES) {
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
            while (tar.nextEntry().isPresent()) {
                tar.copyEntryTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static String normaliseName(String name) {
        return String.join("/", TarReader.pathComponents(name, DISPLAY_NAME));
    }

    private Extent extentOf(String name) {
        return extentsByName.get(
                linkTargetsByName.containsKey(name)
                        ? normaliseName(linkTargetsByName.get(name))
                        : name);
    }

    @Override
    boolean hasFile(String name) {
        return extentOf(name) != null;
    }

    @Override
    InputStream openFile(String name) {
        var extent = extentOf(name);
        return new BoundedSeekableByteChannelInputStream(extent.start(), extent.size(), archive);
    }
}

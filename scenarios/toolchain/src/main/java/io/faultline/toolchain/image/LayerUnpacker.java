package io.faultline.toolchain.image;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Applies the layers of one image to a [RootTree], and writes each file's content to a numbered
/// file.
final class LayerUnpacker {

    private static final int MODE_BITS = (1 << 12) - 1;

    private final Path contentDirectory;
    private final ImageLimits limits;
    private final RootTree tree;

    /// The sizes of the content files, by number.
    private final List<Long> contentSizes = new ArrayList<>();

    private long usedBytes;

    private LayerUnpacker(Path contentDirectory, ImageLimits limits) {
        this.contentDirectory = contentDirectory;
        this.limits = limits;
        tree = new RootTree(limits);
    }

    /// @param contents an empty directory
    static ImageIndex unpack(PackedImage image, Path contents, ImageLimits limits)
            throws IOException {
        var unpacker = new LayerUnpacker(contents, limits);
        for (int i = 0; i < image.layers().size(); i++) {
            unpacker.applyLayer(image.layers().get(i), image.diffIds().get(i), "layer " + (i + 1));
        }
        return unpacker.pruneAndCreateIndex(image);
    }

    private void applyLayer(PackedImage.Layer layer, Digest diffId, String name)
            throws IOException {
        var hasher = diffId.newHasher();
        tree.startLayer();
        try (var packed = layer.open();
                var in = Compression.decompress(packed, name)) {
            var tar = new TarReader(new DigestInputStream(in, hasher), name, limits, usedBytes);
            for (var entry = tar.nextEntry(); entry.isPresent(); entry = tar.nextEntry()) {
                addTarEntry(entry.get(), tar, name);
            }
            usedBytes = tar.bytesTowardsLimit();
        }
        if (!diffId.matches(hasher)) {
            throw ImageException.damaged("%s does not match its digest %s", name, diffId);
        }
    }

    private void addTarEntry(TarArchiveEntry header, TarReader tar, String layer)
            throws IOException {
        var path = TarReader.pathComponents(header.getName(), layer);
        if (tree.applyWhiteout(path)) {
            return;
        }
        if (header.isLink()) {
            tree.addHardLink(path, TarReader.pathComponents(header.getLinkName(), layer));
        } else if (header.isSymbolicLink()) {
            tree.add(
                    path,
                    toImageEntry(header, ImageEntry.Type.SYMLINK, header.getLinkName()),
                    false);
        } else if (header.isDirectory()) {
            tree.add(path, toImageEntry(header, ImageEntry.Type.DIRECTORY, ""), false);
        } else if (header.isCharacterDevice() || header.isBlockDevice() || header.isFIFO()) {
            tree.add(path, toImageEntry(header, ImageEntry.Type.FILE, ""), true);
        } else {
            var number = Integer.toString(contentSizes.size());
            tree.add(path, toImageEntry(header, ImageEntry.Type.FILE, number), false);
            var file = contentDirectory.resolve(number);
            try (var out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                contentSizes.add(tar.copyEntryTo(out));
            }
            ImageCache.setPermissions(file, "r-xr-xr-x");
        }
    }

    private static ImageEntry toImageEntry(
            TarArchiveEntry header, ImageEntry.Type type, String target) {
        return new ImageEntry(
                "",
                type,
                header.getMode() & MODE_BITS,
                (int) header.getLongUserId(),
                (int) header.getLongGroupId(),
                header.getLastModifiedTime().to(TimeUnit.SECONDS),
                target);
    }

    /// Deletes the content of the files that later layers have removed or replaced.
    private ImageIndex pruneAndCreateIndex(PackedImage image) throws IOException {
        var entries = tree.entries();
        var used =
                entries.stream()
                        .filter(it -> it.type() == ImageEntry.Type.FILE)
                        .map(ImageEntry::target)
                        .collect(Collectors.toSet());
        var kept = new long[contentSizes.size()];
        for (int number = 0; number < kept.length; number++) {
            if (used.contains(Integer.toString(number))) {
                kept[number] = contentSizes.get(number);
            } else {
                kept[number] = ImageIndex.DELETED_SIZE;
                Files.delete(contentDirectory.resolve(Integer.toString(number)));
            }
        }
        return new ImageIndex(image.config(), entries, kept);
    }
}

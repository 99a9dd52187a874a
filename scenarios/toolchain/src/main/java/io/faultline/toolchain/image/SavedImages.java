package io.faultline.toolchain.image;

import io.faultline.toolchain.Directories;
import io.faultline.toolchain.FileHashes;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/// Loads archives and OCI directories into the cache. An unchanged one is not read again.
record SavedImages(ImageCache cache, ImageLimits limits, Consumer<String> progress) {

    Image load(Path path) throws IOException {
        if (!Files.isDirectory(path) && !Files.isRegularFile(path)) {
            throw ImageException.of(
                    "%s does not exist; create it with 'docker save -o %s NAME', or correct the"
                            + " path",
                    path, path.getFileName());
        }
        if (!Files.isReadable(path)) {
            throw ImageException.of("%s is not readable; change its permissions", path);
        }
        var key = "saved " + (Files.isDirectory(path) ? hashOfDirectory(path) : hash(path));
        var known = cache.findByKey(key);
        if (known.isPresent()) {
            return known.get();
        }
        progress.accept("unpacking the image " + path.getFileName());
        return cache.remember(
                key, Files.isDirectory(path) ? add(new DirectoryLayout(path)) : loadArchive(path));
    }

    private String hash(Path file) throws IOException {
        limits.checkBytes(Files.size(file), "the size of " + file.getFileName());
        return FileHashes.sha256(file);
    }

    private String hashOfDirectory(Path directory) throws IOException {
        // This refuses a directory that is no image, before all its files are read.
        new DirectoryLayout(directory).image(limits);
        var hashes = new StringBuilder();
        for (var file :
                Directories.files(directory).stream()
                        .filter(Files::isRegularFile)
                        .sorted()
                        .toList()) {
            hashes.append(directory.relativize(file)).append(' ').append(hash(file)).append('\n');
        }
        return FileHashes.sha256(hashes.toString());
    }

    private Image loadArchive(Path file) throws IOException {
        try (var archive = FileChannel.open(file)) {
            var in = new BufferedInputStream(Channels.newInputStream(archive));
            if (Compression.of(in) == Compression.NONE) {
                return add(new ArchiveLayout(archive, limits));
            }
            try (var copy = cache.temporaryFile()) {
                ArchiveLayout.decompress(in, copy, limits);
                return add(new ArchiveLayout(copy, limits));
            }
        }
    }

    private Image add(ImageLayout layout) throws IOException {
        return cache.add(layout.image(limits), limits, true, progress);
    }
}

package io.faultline.toolchain.image;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// A container image that is unpacked in the user's cache.
///
/// @param id the SHA-256 digest of the configuration, as `sha256:…`
/// @param registryDigest the registry's digest of the manifest or index, if the image was resolved
///   by one
/// @param contentDirectory the directory with the content files, which must not be changed
/// @param entries the root file system after all layers, sorted by path, so parents come first
public record Image(
        String id,
        Optional<String> registryDigest,
        ImageConfig config,
        Path contentDirectory,
        List<ImageEntry> entries) {

    public Image {
        entries = List.copyOf(entries);
    }

    /// Opens an image that an [ImageStore] has resolved, possibly in another process. It reads only
    /// the image's index. The result has no [#registryDigest], because one image can have several.
    ///
    /// @throws ImageException if the image is not in the cache
    public static Image openCached(String id) {
        return ImageCache.ofUser().open(new Digest(id));
    }

    Image withRegistryDigest(Digest pulled) {
        return new Image(id, Optional.of(pulled.text()), config, contentDirectory, entries);
    }

    @Override
    public String toString() {
        return id;
    }
}

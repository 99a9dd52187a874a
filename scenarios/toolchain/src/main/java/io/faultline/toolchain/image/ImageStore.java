package io.faultline.toolchain.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Resolves the images of a scenario, and unpacks them into the user's cache.
public final class ImageStore {

    private final Path lockFile;
    private final Consumer<String> progress;
    private final ImageCache cache;
    private final ImageLimits limits;

    /// @param lockFile pins the images from registries; relative paths of archives start at its
    ///   directory
    /// @param progress receives a line for each slow step and each note
    public ImageStore(Path lockFile, Consumer<String> progress) {
        this(lockFile, progress, ImageCache.ofUser(), ImageLimits.DEFAULT);
    }

    ImageStore(Path lockFile, Consumer<String> progress, ImageCache cache, ImageLimits limits) {
        this.lockFile = lockFile.toAbsolutePath();
        this.progress = progress;
        this.cache = cache;
        this.limits = limits;
    }

    /// Whether a reference names an archive or an OCI directory. It looks only at the text.
    public static boolean isPath(String reference) {
        return Stream.of(".tar", ".tar.gz", ".tgz").anyMatch(reference::endsWith)
                || Stream.of("./", "../", "/").anyMatch(reference::startsWith);
    }

    /// @throws ImageException if the image cannot be found, is damaged or exceeds a limit
    public Image resolve(String reference) {
        return findLocal(reference)
                .orElseThrow(() ->
                        ImageException.of(
                                        "it is not an archive or an OCI directory; save it with"
                                                + " 'docker save'")
                                .about(reference));
    }

    /// Like [#resolve], but asks no registry.
    public Optional<Image> findLocal(String reference) {
        try {
            return isPath(reference)
                    ? Optional.of(
                            new SavedImages(cache, limits, progress)
                                    .load(lockFile.resolveSibling(reference).normalize()))
                    : Optional.empty();
        } catch (ImageException e) {
            throw e.about(reference);
        } catch (IOException e) {
            throw ImageException.of(
                            "%s; check the permissions and the free space of %s",
                            ImageException.reason(e), cache.directory())
                    .about(reference);
        }
    }
}

package io.faultline.toolchain.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// An image whose configuration has been read, and whose layers have not.
final class PackedImage {

    /// A tar archive, which may be compressed.
    @FunctionalInterface
    interface Layer {
        InputStream open() throws IOException;
    }

    private final Digest id;
    private final ImageConfig config;
    private final List<Layer> layers;
    private final List<Digest> diffIds;

    /// @throws ImageException if the image cannot run here, so that no layer is fetched in vain
    PackedImage(byte[] configuration, List<Layer> layers) {
        var json = JsonValue.parse(configuration, "the configuration");
        if (!json.get("rootfs").get("type").text().equals("layers")) {
            throw ImageException.of(
                    "its configuration describes no root file system; name a container image, not"
                            + " another kind of artifact");
        }
        if (!Platform.of(json).isSupported()) {
            throw Platform.unsupportedError(List.of(Platform.of(json)));
        }
        if (layers.size() > ImageLimits.MAX_LAYERS) {
            throw ImageLimits.exceededError("the number of layers", "" + ImageLimits.MAX_LAYERS);
        }
        id = Digest.of(configuration);
        this.layers = List.copyOf(layers);
        diffIds =
                json.get("rootfs").get("diff_ids").stringList().stream().map(Digest::new).toList();
        if (diffIds.size() != layers.size()) {
            throw ImageException.damaged(
                    "the manifest and the configuration list different numbers of layers, %s and"
                            + " %s",
                    layers.size(), diffIds.size());
        }
        config = ImageConfig.of(json.get("config"));
    }

    Digest id() {
        return id;
    }

    ImageConfig config() {
        return config;
    }

    List<Layer> layers() {
        return layers;
    }

    /// The digests of the uncompressed layers.
    List<Digest> diffIds() {
        return diffIds;
    }
}

package io.faultline.toolchain.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/// Bounds the disk space, memory and time that an image can take.
///
/// @param bytes applies separately to an archive, the compressed layers and the unpacked layers
/// @param entries counts those of all layers, with whiteouts and implicit parents
record ImageLimits(long bytes, int entries) {

    static final ImageLimits DEFAULT = new ImageLimits(16L << 30, 1_000_000);

    /// A manifest, an index or a configuration.
    static final int DOCUMENT_BYTES = 8 << 20;

    /// The tar headers of one entry, with its long names and extended attributes.
    static final int HEADER_BYTES = 256 << 10;

    static final int LAYERS = 256;
    static final int MANIFESTS = 64;
    static final int PATH_LENGTH = 4096;

    /// All paths and link targets together.
    static final int NAME_CHARACTERS = 128 << 20;

    void checkBytes(long count, String subject) {
        if (count > bytes || count < 0) {
            throw exceeded(subject, size(bytes));
        }
    }

    static ImageException exceeded(String subject, String limit) {
        return ImageException.of("%s exceeds the limit of %s; use a smaller image", subject, limit);
    }

    static byte[] readDocument(InputStream in, String document) throws IOException {
        var content = in.readNBytes(DOCUMENT_BYTES + 1);
        if (content.length > DOCUMENT_BYTES) {
            throw exceeded(document, size(DOCUMENT_BYTES));
        }
        return content;
    }

    static String size(long count) {
        var units = List.of("KiB", "MiB", "GiB");
        int unit =
                Math.clamp(
                        (Long.SIZE - 1 - Long.numberOfLeadingZeros(count)) / 10, 1, units.size());
        return String.format(
                        Locale.ROOT,
                        "%.1f %s",
                        (double) count / (1L << 10 * unit),
                        units.get(unit - 1))
                .replace(".0 ", " ");
    }
}

package io.faultline.toolchain.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/// Bounds the disk space, memory and time that an image can take.
///
/// @param maxBytes applies separately to an archive, the compressed layers and the unpacked layers
/// @param maxEntries counts those of all layers, with whiteouts and implicit parents
record ImageLimits(long maxBytes, int maxEntries) {

    static final ImageLimits DEFAULT = new ImageLimits(16L << 30, 1_000_000);

    /// A manifest, an index or a configuration.
    static final int MAX_DOCUMENT_BYTES = 8 << 20;

    /// The tar headers of one entry, with its long names and extended attributes.
    static final int MAX_HEADER_BYTES = 256 << 10;

    static final int MAX_LAYERS = 256;
    static final int MAX_MANIFESTS = 64;
    static final int MAX_PATH_LENGTH = 4096;

    /// All paths and link targets together.
    static final int MAX_TOTAL_NAME_CHARACTERS = 128 << 20;

    void checkByteLimit(long count, String subject) {
        if (count > maxBytes || count < 0) {
            throw exceededError(subject, formatSize(maxBytes));
        }
    }

    static ImageException exceededError(String subject, String limit) {
        return ImageException.of("%s exceeds the limit of %s; use a smaller image", subject, limit);
    }

    static byte[] readDocument(InputStream in, String document) throws IOException {
        var content = in.readNBytes(MAX_DOCUMENT_BYTES + 1);
        if (content.length > MAX_DOCUMENT_BYTES) {
            throw exceededError(document, formatSize(MAX_DOCUMENT_BYTES));
        }
        return content;
    }

    static String formatSize(long count) {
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

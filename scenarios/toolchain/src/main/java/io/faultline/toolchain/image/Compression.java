package io.faultline.toolchain.image;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;

import org.apache.commons.io.input.ProxyInputStream;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;

/// Recognises gzip and zstd by their first bytes, because archives declare no media types.
enum Compression {
    NONE,
    GZIP,
    ZSTD;

    private static final int BUFFER_SIZE = 1 << 16;
    private static final int GZIP_MAGIC = 0x1f8b08;
    private static final int ZSTD_MAGIC = 0x28b52ffd;
    private static final int ZSTD_SKIPPABLE_MAGIC = 0x502a4d18;
    private static final int ZSTD_SKIPPABLE_MASK = 0xf0ffffff;

    /// Leaves the stream's position unchanged.
    static Compression detect(BufferedInputStream in) throws IOException {
        in.mark(Integer.BYTES);
        int magic =
                ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(Integer.BYTES), Integer.BYTES))
                        .getInt();
        in.reset();
        if (magic >>> Byte.SIZE == GZIP_MAGIC) {
            return GZIP;
        }
        return magic == ZSTD_MAGIC || (magic & ZSTD_SKIPPABLE_MASK) == ZSTD_SKIPPABLE_MAGIC
                ? ZSTD
                : NONE;
    }

    /// Reading from the result reports damage as an [ImageException], so an [IOException] during a
    /// copy is always the target's.
    ///
    /// @param name what messages call the stream
    static InputStream decompress(InputStream packed, String name) {
        var in = new BufferedInputStream(packed, BUFFER_SIZE);
        try {
            return new DamageReporter(
                    switch (detect(in)) {
                        case NONE -> in;
                        case GZIP ->
                                new BufferedInputStream(
                                        new GZIPInputStream(in, BUFFER_SIZE), BUFFER_SIZE);
                        case ZSTD ->
                                new BufferedInputStream(
                                        new ZstdInputStreamNoFinalizer(in), BUFFER_SIZE);
                    },
                    name);
        } catch (IOException e) {
            throw damagedDataError(name, e);
        } catch (LinkageError _) {
            throw ImageException.of(
                    "%s needs the zstd library, which cannot be loaded from %s; set java.io.tmpdir"
                        + " to a directory that allows execution, or compress the image with gzip",
                    name, System.getProperty("java.io.tmpdir"));
        }
    }

    private static ImageException damagedDataError(String name, IOException cause) {
        return ImageException.damaged(
                "%s is truncated or damaged (%s)", name, ImageException.describeCause(cause));
    }

    private static final class DamageReporter extends ProxyInputStream {
        private final String name;

        DamageReporter(InputStream in, String name) {
            super(in);
            this.name = name;
        }

        @Override
        protected void handleIOException(IOException cause) {
            throw damagedDataError(name, cause);
        }
    }
}

package io.faultline.toolchain.image;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads an untrusted tar stream within limits. All damage is an [ImageException].
final class TarReader {

    private static final int RECORD_SIZE = 512;

    private final String name;
    private final ImageLimits limits;
    private final Meter meter;
    private final TarArchiveInputStream tar;
    private final byte[] buffer = new byte[1 << 16];

    /// The bytes that count towards the limit besides those of the stream: earlier layers, and the
    /// holes of sparse files.
    private long bytesOutsideStream;

    /// @param name what messages call the stream
    /// @param usedBytes how much of the limit earlier layers have used
    TarReader(InputStream in, String name, ImageLimits limits, long usedBytes) {
        this.name = name;
        this.limits = limits;
        bytesOutsideStream = usedBytes;
        meter = new Meter(in);
        tar = new TarArchiveInputStream(meter, RECORD_SIZE, StandardCharsets.UTF_8.name());
    }

    /// Skips the rest of the current entry. After the last one, it reads the stream to its end.
    Optional<TarArchiveEntry> nextEntry() throws IOException {
        if (tar.getCurrentEntry() != null) {
            copyEntryTo(OutputStream.nullOutputStream());
        }
        var entry = readHeader();
        if (entry.isEmpty()) {
            if (meter.hasHeaderData && meter.position % RECORD_SIZE != 0) {
                throw damagedError();
            }
            meter.transferTo(OutputStream.nullOutputStream());
        } else if (entry.get().isCheckSumOK()) {
            bytesOutsideStream += Math.max(0, entry.get().getRealSize() - entry.get().getSize());
            checkUnpackedSize(entry.get().getRealSize());
            checkUnpackedSize(bytesTowardsLimit() + entry.get().getSize());
        } else {
            throw damagedError();
        }
        return entry;
    }

    private Optional<TarArchiveEntry> readHeader() {
        meter.headerPositionLimit = meter.position + ImageLimits.MAX_HEADER_BYTES;
        meter.hasHeaderData = false;
        long endOfContent = meter.position;
        try {
            return Optional.ofNullable(tar.getNextEntry());
        } catch (ImageException | UncheckedIOException e) {
            throw e;
        } catch (IOException | RuntimeException _) {
            // Like Go's reader, this accepts an archive that ends without the padding of its last
            // file.
            if (!meter.hasHeaderData
                    && meter.position < Math.ceilDiv(endOfContent, RECORD_SIZE) * RECORD_SIZE) {
                return Optional.empty();
            }
            throw damagedError();
        } finally {
            meter.headerPositionLimit = Long.MAX_VALUE;
        }
    }

    /// Copies the content of the current entry, and returns its size.
    long copyEntryTo(OutputStream out) throws IOException {
        long size = 0;
        for (int count = readIntoBuffer(); count > 0; count = readIntoBuffer()) {
            out.write(buffer, 0, count);
            size += count;
        }
        return size;
    }

    private int readIntoBuffer() {
        try {
            return tar.read(buffer);
        } catch (IOException _) {
            throw ImageException.damaged(
                    "%s is truncated in '%s'", name, tar.getCurrentEntry().getName());
        }
    }

    /// After [#nextEntry], this is the offset of the entry's content.
    long position() {
        return meter.position;
    }

    long bytesTowardsLimit() {
        return bytesOutsideStream + meter.position;
    }

    /// Splits a name from an archive into its normalised parts.
    ///
    /// @throws ImageException if it leads out of the archive's root
    static List<String> pathComponents(String path, String archive) {
        if (path.length() > ImageLimits.MAX_PATH_LENGTH) {
            throw ImageLimits.exceededError(
                    "a path in " + archive, ImageLimits.MAX_PATH_LENGTH + " characters");
        }
        var parts = new ArrayList<String>();
        for (var part : path.split("/")) {
            if (part.equals("..") && parts.isEmpty() || part.indexOf(0) >= 0) {
                throw ImageException.of(
                        "%s has the path '%s', which is not inside its root; do not trust this"
                                + " image, and build it again",
                        archive, path);
            } else if (part.equals("..")) {
                parts.removeLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return parts;
    }

    private void checkUnpackedSize(long bytes) {
        limits.checkByteLimit(bytes, "the unpacked size");
    }

    private ImageException damagedError() {
        return ImageException.damaged("%s is truncated, damaged or not a tar archive", name);
    }

    /// Counts what the library reads, because it keeps headers of any size in memory.
    private final class Meter extends InputStream {
        private final InputStream in;
        private long position;
        private long headerPositionLimit = Long.MAX_VALUE;

        /// The library takes an incomplete header for the end of the archive.
        private boolean hasHeaderData;

        Meter(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = in.read(target, offset, length);
            position += Math.max(0, count);
            for (int i = 0; i < count && !hasHeaderData; i++) {
                hasHeaderData = target[offset + i] != 0;
            }
            if (position > headerPositionLimit) {
                throw ImageLimits.exceededError(
                        "a tar header in " + name,
                        ImageLimits.formatSize(ImageLimits.MAX_HEADER_BYTES));
            }
            checkUnpackedSize(bytesTowardsLimit());
            return count;
        }
    }
}

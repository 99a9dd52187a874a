package io.faultline.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/// `events.ndjson`: the trace, one JSON object on each line, in order; compressed to
/// `events.ndjson.gz` if it is larger than [#PLAIN_BYTES]. Compressed files of equal runs are equal
/// when unpacked; how they are packed is up to the JDK.
///
/// A line has `i` (the index of the observation), `t` (virtual time in nanoseconds), `at` (the same
/// for people), `actor`, `kind` (such as `status-changed`), `what` (the components of the
/// observation) and, if known, `cause` (the index of the observation that led to it). In `what`,
/// names and enums are in kebab-case, partitions and nodes are written by name, and times and
/// durations are integers of nanoseconds. An `occurrence` is left out if it is the first.
public record EventLog() implements Report {

    /// Up to this size the file is not compressed.
    public static final int PLAIN_BYTES = 1 << 20;

    @Override
    public Path write(Result result, Path folder) throws IOException {
        var out = new Compressing(folder);
        try {
            try (out) {
                EventLines.write(result.trace(), out);
            }
            return out.finish();
        } finally {
            Files.deleteIfExists(out.part);
        }
    }

    /// Keeps what is written in memory until it is too much, and then sends it through gzip. Only
    /// one of the two files is there afterwards.
    private static final class Compressing extends OutputStream {
        private final Path plain;
        private final Path compressed;
        private final Path part;
        private ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private OutputStream gzip;

        Compressing(Path folder) throws IOException {
            plain = folder.resolve("events.ndjson");
            compressed = folder.resolve("events.ndjson.gz");
            part = WholeFile.part(compressed);
        }

        /// Has what was written appear under its name.
        ///
        /// @return the file
        Path finish() throws IOException {
            if (kept != null) {
                WholeFile.write(plain, kept::writeTo);
                Files.deleteIfExists(compressed);
                return plain;
            }
            WholeFile.rename(part, compressed);
            Files.deleteIfExists(plain);
            return compressed;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (kept != null && kept.size() + length > PLAIN_BYTES) {
                gzip = new Gzip(WholeFile.open(part, compressed));
                kept.writeTo(gzip);
                kept = null;
            }
            if (kept != null) {
                kept.write(bytes, offset, length);
            } else {
                gzip.write(bytes, offset, length);
            }
        }

        @Override
        public void close() throws IOException {
            if (gzip != null) {
                gzip.close();
            }
        }
    }

    /// Packs in a third of the time that it takes by default, which was half of what writing all
    /// reports on a short run took.
    private static final class Gzip extends GZIPOutputStream {
        Gzip(OutputStream out) throws IOException {
            super(out, 1 << 16);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}

package io.faultline.toolchain.image;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/// The file that describes an unpacked image. It is binary, because every worker JVM reads it, and
/// ends with a checksum.
///
/// @param contentSizes of the content files, by number
record ImageIndex(ImageConfig config, List<ImageEntry> entries, long[] contentSizes) {

    /// The size of a content file that no entry uses.
    static final long DELETED_SIZE = -1;

    void write(Path file) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        write(out, config);
        out.writeInt(entries.size());
        for (var entry : entries) {
            write(out, entry.path());
            out.writeByte(entry.type().ordinal());
            out.writeInt(entry.mode());
            out.writeInt(entry.uid());
            out.writeInt(entry.gid());
            out.writeLong(entry.modifiedTime());
            write(out, entry.target());
        }
        out.writeInt(contentSizes.length);
        for (long size : contentSizes) {
            out.writeLong(size);
        }
        out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        Files.write(file, bytes.toByteArray());
    }

    /// Empty if the file is missing or damaged.
    static Optional<ImageIndex> read(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException _) {
            return Optional.empty();
        }
        var in = ByteBuffer.wrap(bytes);
        int length = bytes.length - Integer.BYTES;
        if (length <= 0 || in.getInt(length) != checksum(bytes, length)) {
            return Optional.empty();
        }
        var config = config(in);
        var types = ImageEntry.Type.values();
        var entries = new ImageEntry[in.getInt()];
        Arrays.setAll(
                entries,
                _ ->
                        new ImageEntry(
                                readString(in),
                                types[in.get()],
                                in.getInt(),
                                in.getInt(),
                                in.getInt(),
                                in.getLong(),
                                readString(in)));
        var sizes = new long[in.getInt()];
        in.asLongBuffer().get(sizes);
        return Optional.of(new ImageIndex(config, List.of(entries), sizes));
    }

    /// Whether every content file exists and has its size.
    boolean hasAllContentFiles(Path contents) {
        var directory = contents.toFile();
        for (int number = 0; number < contentSizes.length; number++) {
            var file = new File(directory, Integer.toString(number));
            if (contentSizes[number] == 0 && !file.isFile()
                    || contentSizes[number] != DELETED_SIZE
                            && file.length() != contentSizes[number]) {
                return false;
            }
        }
        return true;
    }

    long contentBytes() {
        return LongStream.of(contentSizes).filter(it -> it != DELETED_SIZE).sum();
    }

    private static void write(DataOutputStream out, ImageConfig config) throws IOException {
        write(out, config.entrypoint());
        write(out, config.command());
        write(out, config.environment().keySet());
        for (var value : config.environment().values()) {
            write(out, value);
        }
        write(out, config.user());
        write(out, config.workingDirectory());
        write(out, config.stopSignal().orElse(""));
        out.writeInt(config.exposedPorts().size());
        for (int port : config.exposedPorts()) {
            out.writeInt(port);
        }
        write(out, config.volumes());
        out.writeBoolean(config.healthCheck().isPresent());
        if (config.healthCheck().isPresent()) {
            var check = config.healthCheck().get();
            write(out, check.test());
            for (var time :
                    List.of(
                            check.interval(),
                            check.timeout(),
                            check.startPeriod(),
                            check.startInterval())) {
                out.writeLong(time.orElse(Duration.ZERO).toNanos());
            }
            out.writeInt(check.retries().orElse(0));
        }
    }

    private static ImageConfig config(ByteBuffer in) {
        var entrypoint = readStrings(in);
        var command = readStrings(in);
        var environment = new LinkedHashMap<String, String>();
        for (var name : readStrings(in)) {
            environment.put(name, readString(in));
        }
        var user = readString(in);
        var workingDirectory = readString(in);
        var signal = readString(in);
        var ports = new ArrayList<Integer>();
        for (int count = in.getInt(); count > 0; count--) {
            ports.add(in.getInt());
        }
        return new ImageConfig(
                entrypoint,
                command,
                environment,
                user,
                workingDirectory,
                signal.isEmpty() ? Optional.empty() : Optional.of(signal),
                ports,
                readStrings(in),
                in.get() == 0
                        ? Optional.empty()
                        : Optional.of(
                                new HealthCheck(
                                        readStrings(in),
                                        readDuration(in),
                                        readDuration(in),
                                        readDuration(in),
                                        readDuration(in),
                                        Optional.of(in.getInt()).filter(it -> it > 0))));
    }

    private static Optional<Duration> readDuration(ByteBuffer in) {
        long nanos = in.getLong();
        return nanos == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
    }

    private static void write(DataOutputStream out, Collection<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (var text : texts) {
            write(out, text);
        }
    }

    private static List<String> readStrings(ByteBuffer in) {
        var texts = new ArrayList<String>();
        for (int count = in.getInt(); count > 0; count--) {
            texts.add(readString(in));
        }
        return texts;
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readString(ByteBuffer in) {
        int length = in.getInt();
        int start = in.position();
        in.position(start + length);
        return new String(in.array(), start, length, StandardCharsets.UTF_8);
    }

    private static int checksum(byte[] bytes, int length) {
        var checksum = new CRC32C();
        checksum.update(bytes, 0, length);
        return (int) checksum.getValue();
    }
}

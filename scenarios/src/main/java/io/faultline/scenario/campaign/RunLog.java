package io.faultline.scenario.campaign;

import io.faultline.report.WholeFile;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The records of a campaign on disk, one on each line in the order in which they came, so that a
/// program that is killed loses nothing but what it was about to write. What was written before the
/// last second, and all of it in the end, is on the disk even if the machine fails.
///
/// Only where each record begins is kept in memory. A program that opens the file has it for
/// itself; its threads may share it.
public final class RunLog implements AutoCloseable {

    private static final int BLOCK = 1 << 16;
    private static final long SECOND = 1_000_000_000;

    /// What every record begins with.
    private static final String BEGIN = "{\"schemaVersion\":";

    private final Path file;
    private final FileChannel channel;
    private final LongSupplier nanoTime;
    private final Map<Key, Long> offsets = new HashMap<>();
    private final Set<Key> provisional = new HashSet<>(); // of the records that it was opened with
    private Optional<DirectoryLock> folder = Optional.empty();
    private long end;
    private long forced;

    /// What a run is found by.
    record Key(int cell, long seed) {
        static Key of(RunRecord record) {
            return new Key(record.cell(), record.seed());
        }
    }

    private RunLog(Path file, FileChannel channel, LongSupplier nanoTime) {
        this.file = file;
        this.channel = channel;
        this.nanoTime = nanoTime;
        forced = nanoTime.getAsLong();
    }

    /// Opens a log, or makes an empty one. A last line that is torn off is dropped.
    ///
    /// @throws DirectoryLock.InUse if another program uses it
    /// @throws DamagedResults if it is damaged elsewhere
    public static RunLog open(Path file) throws IOException {
        return open(file, System::nanoTime);
    }

    /// As [#open(Path)], with another clock by which to force what is written to the disk.
    static RunLog open(Path file, LongSupplier nanoTime) throws IOException {
        var channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE);
        var log = new RunLog(file, channel, nanoTime);
        try {
            if (channel.tryLock() == null) {
                throw new DirectoryLock.InUse(file.toAbsolutePath().getParent());
            }
            log.index();
            WholeFile.forceFolder(file.toAbsolutePath().getParent());
            return log;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /// Has it keep a folder as long as it is open.
    public RunLog with(DirectoryLock lock) {
        folder = Optional.of(lock);
        return this;
    }

    /// Looks for a run in a log that another process may be writing.
    ///
    /// @throws DamagedResults if its record is
    public static Optional<RunRecord> find(Path file, long seed) throws IOException {
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> key(line).filter(key -> key.seed() == seed).isPresent())
                    .findFirst()
                    .map(line -> line.getBytes(StandardCharsets.ISO_8859_1))
                    .map(line -> record(file, new String(line, StandardCharsets.UTF_8)));
        }
    }

    /// Reads the complete records of a log that another process may be writing.
    public static void forEach(Path file, Consumer<RunRecord> reader) throws IOException {
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            lines.filter(line -> key(line).isPresent())
                    .map(line ->
                            new String(
                                    line.getBytes(StandardCharsets.ISO_8859_1),
                                    StandardCharsets.UTF_8))
                    .forEach(line -> reader.accept(record(file, line)));
        }
    }

    /// The seeds in a log that another process may be writing.
    public static Seeds seeds(Path file) throws IOException {
        try (var lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
            return Seeds.of(lines.flatMap(line -> key(line).stream()).map(Key::seed).toList());
        }
    }

    private static RunRecord record(Path file, String line) {
        try {
            return RunRecord.ofJson(line);
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(file, e.getMessage());
        }
    }

    /// How many records there are.
    public synchronized int size() {
        return offsets.size();
    }

    /// How many records there are of the first cell with one of these seeds.
    public synchronized long size(Seeds seeds) {
        return offsets.keySet().stream()
                .filter(key -> key.cell() == 0 && seeds.contains(key.seed()))
                .count();
    }

    public synchronized boolean has(int cell, long seed) {
        return offsets.containsKey(new Key(cell, seed));
    }

    /// Adds a record; a second one of the same run is left out.
    public void append(RunRecord record) {
        var line = (record.toJson() + "\n").getBytes(StandardCharsets.UTF_8);
        append(Key.of(record), ByteBuffer.wrap(line));
    }

    /// Removes the records of runs that the machine ended, so that they are run again.
    public static void dropProvisional(Path file) throws IOException {
        try (var log = open(file)) {
            if (log.provisional.isEmpty()) {
                return;
            }
            WholeFile.writeDurably(
                    file,
                    out -> {
                        for (var run : log.places()) {
                            out.write(log.line(run.getValue()));
                            out.write('\n');
                        }
                    });
        }
    }

    /// Adds the records of another log, but for runs that there are here, and those that the
    /// machine ended.
    public void append(RunLog other) {
        for (var run : other.places()) {
            var line = new ByteArrayOutputStream();
            line.writeBytes(other.line(run.getValue()));
            line.write('\n');
            append(run.getKey(), ByteBuffer.wrap(line.toByteArray()));
        }
    }

    /// Where the records are that are not provisional, in their order.
    private synchronized List<Map.Entry<Key, Long>> places() {
        return offsets.entrySet().stream()
                .filter(run -> !provisional.contains(run.getKey()))
                .map(run -> Map.entry(run.getKey(), run.getValue()))
                .sorted(Map.Entry.comparingByValue())
                .toList();
    }

    private synchronized void append(Key key, ByteBuffer line) {
        if (offsets.containsKey(key)) {
            return;
        }
        int length = line.remaining();
        try {
            while (line.hasRemaining()) {
                channel.write(line, end + line.position());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(WholeFile.unwritten(file, e));
        }
        offsets.put(key, end);
        end += length;
        if (nanoTime.getAsLong() - forced >= SECOND) {
            force();
        }
    }

    private void force() {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw new UncheckedIOException(WholeFile.unwritten(file, e));
        }
        forced = nanoTime.getAsLong();
    }

    /// The record of a run, if there is one.
    public synchronized Optional<RunRecord> find(int cell, long seed) {
        return Optional.ofNullable(offsets.get(new Key(cell, seed)))
                .map(offset -> record(file, new String(line(offset), StandardCharsets.UTF_8)));
    }

    @Override
    public synchronized void close() throws IOException {
        try (var _ = folder.orElse(null);
                channel) {
            force();
        }
    }

    private void index() throws IOException {
        long size = channel.size();
        while (end < size) {
            var bytes = line(end);
            var line = new String(bytes, StandardCharsets.UTF_8);
            int length = bytes.length + 1;
            var key = end + length > size ? Optional.<Key>empty() : key(line);
            if (key.isEmpty()) {
                if (end + length >= size && isTorn(line)) {
                    break; // The writer was interrupted in the middle of the line.
                }
                throw new DamagedResults(file, "invalid run record at byte " + end);
            }
            if (offsets.putIfAbsent(key.get(), end) == null && isProvisional(line)) {
                provisional.add(key.get());
            }
            end += length;
        }
        channel.truncate(end);
    }

    /// Only runs that are not clean are read in full.
    private static boolean isProvisional(String line) {
        try {
            return !line.contains("\"signature\":\"\"") && RunRecord.ofJson(line).isProvisional();
        } catch (IllegalArgumentException _) {
            return false; // The damage is reported when the record is used.
        }
    }

    private static boolean isTorn(String line) {
        return line.startsWith(BEGIN) || BEGIN.startsWith(line);
    }

    private static Optional<Key> key(String line) {
        try {
            var fields = Fields.read(line);
            if (fields.number("schemaVersion") != RunRecord.SCHEMA_VERSION) {
                return Optional.empty();
            }
            return Optional.of(new Key((int) fields.number("cell"), fields.number("seed")));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// The line that begins at a byte, without its end.
    private byte[] line(long offset) {
        var bytes = new ByteArrayOutputStream();
        var block = ByteBuffer.allocate(BLOCK);
        try {
            for (long at = offset; channel.read(block.clear(), at) > 0; at += block.limit()) {
                block.flip();
                for (int i = 0; i < block.limit(); i++) {
                    if (block.get(i) == '\n') {
                        bytes.write(block.array(), 0, i);
                        return bytes.toByteArray();
                    }
                }
                bytes.write(block.array(), 0, block.limit());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}

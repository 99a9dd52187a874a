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
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The records of a campaign on disk, one on each line in the order in which they came, so that a
/// program that is killed loses nothing but what it was about to write. What was written before the
/// last second, and all of it in the end, is on the disk even if the machine fails.
///
/// Only where each record begins is kept in memory. A program that opens the file has it for
/// itself; its threads may share it.
public final class RunLog implements AutoCloseable {

    private static final int BLOCK = 1 << 16;
    private static final long SECOND = 1_000_000_000;

    private final Path file;
    private final FileChannel channel;
    private final LongSupplier nanoTime;
    private final Map<Key, Place> places = new HashMap<>();
    private final Set<Key> provisional = new HashSet<>(); // of the records that it was opened with
    private Optional<DirectoryLock> folder = Optional.empty();
    private long end;
    private long forced;

    /// Whether a run has a line that a later one supersedes.
    private boolean hasSupersededLines;

    /// Whether this program has added such a line.
    private boolean hasReplaced;

    /// Where a line is, without its end.
    private record Place(long offset, int length) {}

    /// What a run is found by.
    record Key(int cell, long seed) {
        static Key of(RunRecord record) {
            return new Key(record.cell(), record.seed());
        }

        static Key of(Task task) {
            return new Key(task.cell(), task.seed());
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

    /// As [#open(Path)], but removes the records of runs that the machine ended, so that they are
    /// run again.
    public static RunLog resume(Path file) throws IOException {
        var log = open(file);
        if (log.provisional.isEmpty() && !log.hasSupersededLines) {
            return log;
        }
        try (log) {
            log.rewrite();
        }
        return open(file);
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
        try (var lines = lines(file)) {
            return lines.filter(line -> key(line).filter(key -> key.seed() == seed).isPresent())
                    .filter(RunLine::isWhole)
                    .findFirst()
                    .map(line -> record(file, line));
        }
    }

    /// Reads the complete records of a log that another process may be writing.
    public static void forEach(Path file, Consumer<RunRecord> reader) throws IOException {
        try (var lines = lines(file)) {
            lines.filter(line -> key(line).isPresent() && RunLine.isWhole(line))
                    .forEach(line -> reader.accept(record(file, line)));
        }
    }

    /// The seeds in a log that another process may be writing.
    public static Seeds seeds(Path file) throws IOException {
        try (var lines = lines(file)) {
            return Seeds.of(
                    lines.filter(RunLine::isWhole)
                            .flatMap(line -> key(line).stream())
                            .map(Key::seed)
                            .toList());
        }
    }

    /// The lowest seed that is not clean, or else the lowest of all; 1 if the log is empty.
    public static long exampleSeed(Path file) throws IOException {
        try (var lines = lines(file)) {
            return lines.flatMap(line -> RunLine.head(line).stream())
                    .min(
                            Comparator.comparing(RunLine.Head::isClean)
                                    .thenComparingLong(it -> it.key().seed()))
                    .map(it -> it.key().seed())
                    .orElse(1L);
        }
    }

    /// Latin-1 keeps every byte, also of a line that is torn within a character.
    private static Stream<byte[]> lines(Path file) throws IOException {
        return Files.lines(file, StandardCharsets.ISO_8859_1)
                .map(line -> line.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static Optional<Key> key(byte[] line) {
        return RunLine.head(line).map(RunLine.Head::key);
    }

    private static RunRecord record(Path file, byte[] line) {
        try {
            return RunLine.read(line);
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(file, e.getMessage());
        }
    }

    /// How many records there are.
    public synchronized int size() {
        return places.size();
    }

    /// How many records there are of the first cell with one of these seeds.
    public synchronized long size(Seeds seeds) {
        return places.keySet().stream()
                .filter(key -> key.cell() == 0 && seeds.contains(key.seed()))
                .count();
    }

    public synchronized boolean has(int cell, long seed) {
        return places.containsKey(new Key(cell, seed));
    }

    /// Adds a record; a second one of the same run is left out.
    public void append(RunRecord record) {
        appendIfAbsent(Key.of(record), RunLine.write(record));
        forceIfDue();
    }

    /// Supersedes the record of a run. Its former line is removed when the log is closed.
    void replace(RunRecord record) {
        var line = RunLine.write(record);
        synchronized (this) {
            write(Key.of(record), line);
            hasReplaced = true;
        }
        forceIfDue();
    }

    /// Adds the records of another log, but for runs that there are here, and those that the
    /// machine ended.
    public void append(RunLog other) {
        for (var run : other.lastingPlaces()) {
            appendIfAbsent(run.getKey(), other.line(run.getValue()));
            forceIfDue();
        }
    }

    /// Where the records are that are not provisional, in their order.
    private synchronized List<Map.Entry<Key, Place>> lastingPlaces() {
        return places.entrySet().stream()
                .filter(run -> !provisional.contains(run.getKey()))
                .sorted(Comparator.comparingLong(run -> run.getValue().offset()))
                .toList();
    }

    private synchronized void appendIfAbsent(Key key, byte[] line) {
        if (!places.containsKey(key)) {
            write(key, line);
        }
    }

    private void write(Key key, byte[] line) {
        var bytes = ByteBuffer.allocate(line.length + 1).put(line).put((byte) '\n').flip();
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes, end + bytes.position());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(WholeFile.unwritten(file, e));
        }
        places.put(key, new Place(end, line.length));
        end += bytes.limit();
    }

    /// Other threads can append while this one waits for the disk.
    private void forceIfDue() {
        synchronized (this) {
            long now = nanoTime.getAsLong();
            if (now - forced < SECOND) {
                return;
            }
            forced = now;
        }
        force();
    }

    private void force() {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw new UncheckedIOException(WholeFile.unwritten(file, e));
        }
    }

    /// The record of a run, if there is one.
    public synchronized Optional<RunRecord> find(int cell, long seed) {
        return Optional.ofNullable(places.get(new Key(cell, seed)))
                .map(place -> record(file, line(place)));
    }

    @Override
    public synchronized void close() throws IOException {
        try (var _ = folder.orElse(null);
                channel) {
            force();
            if (hasReplaced) {
                hasReplaced = false;
                rewrite();
            }
        }
    }

    /// Replaces the file by one without superseded and provisional lines. This log must be closed
    /// next.
    private void rewrite() throws IOException {
        WholeFile.writeDurably(
                file,
                out -> {
                    for (var run : lastingPlaces()) {
                        out.write(line(run.getValue()));
                        out.write('\n');
                    }
                });
    }

    /// Reads the file once, from its beginning.
    private void index() throws IOException {
        long size = channel.size();
        var block = ByteBuffer.allocate(BLOCK);
        var line = new ByteArrayOutputStream();
        for (long at = 0;
                at < size && channel.read(block.clear(), at) > 0;
                at += block.position()) {
            var bytes = block.array();
            int from = 0;
            for (int i = 0; i < block.position(); i++) {
                if (bytes[i] == '\n') {
                    line.write(bytes, from, i - from);
                    index(line.toByteArray(), size);
                    line.reset();
                    from = i + 1;
                }
            }
            line.write(bytes, from, block.position() - from);
        }
        if (line.size() > 0) {
            requireTorn(line.toByteArray(), size);
        }
        channel.truncate(end);
    }

    /// Damage in the rest of a line is reported when its record is used.
    ///
    /// @param size that of the file
    private void index(byte[] line, long size) {
        var head = RunLine.head(line);
        if (head.isEmpty() || isLast(line, size) && !RunLine.isWhole(line)) {
            requireTorn(line, size);
            return;
        }
        var key = head.get().key();
        if (places.put(key, new Place(end, line.length)) != null) {
            hasSupersededLines = true;
            provisional.remove(key);
        }
        if (!head.get().isClean() && isProvisional(line)) {
            provisional.add(key);
        }
        end += line.length + 1;
    }

    private boolean isLast(byte[] line, long size) {
        return end + line.length + 1 >= size;
    }

    /// Accepts an invalid line only if the writer was interrupted in the middle of it.
    private void requireTorn(byte[] line, long size) {
        var text = new String(line, StandardCharsets.UTF_8);
        if (!isLast(line, size)
                || !text.startsWith(RunLine.BEGIN) && !RunLine.BEGIN.startsWith(text)) {
            throw new DamagedResults(file, "invalid run record at byte " + end);
        }
    }

    private static boolean isProvisional(byte[] line) {
        try {
            return RunLine.read(line).isProvisional();
        } catch (IllegalArgumentException _) {
            return false; // The damage is reported when the record is used.
        }
    }

    private byte[] line(Place place) {
        var bytes = ByteBuffer.allocate(place.length());
        try {
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, place.offset() + bytes.position()) < 0) {
                    throw new DamagedResults(file, "it was truncated while in use");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.array();
    }
}

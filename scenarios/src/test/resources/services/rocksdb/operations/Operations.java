import org.rocksdb.AbstractComparator;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.ComparatorOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.EnvOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.IngestExternalFileOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.SstFileWriter;
import org.rocksdb.Statistics;
import org.rocksdb.StringAppendOperator;
import org.rocksdb.TickerType;
import org.rocksdb.UInt64AddOperator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/// Prints the results of seeded random calls. It runs with the native library and with the
/// substitute, in an empty directory.
public class Operations {

    private static final HexFormat HEX = HexFormat.of();
    private static final byte[] ALPHABET = {0, 1, 'a', 'b', (byte) 0x80, (byte) 0xff};

    private final Random random;
    private final String directory;
    private final List<ColumnFamilyDescriptor> descriptors;
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private RocksDB db;
    private RocksIterator iterator;
    private int files;

    /// Orders keys by their length first.
    static class ShortestFirst extends AbstractComparator {
        ShortestFirst() {
            super(new ComparatorOptions());
        }

        @Override
        public String name() {
            return "shortest-first";
        }

        @Override
        public int compare(ByteBuffer a, ByteBuffer b) {
            return a.remaining() == b.remaining() ? a.compareTo(b) : a.remaining() - b.remaining();
        }
    }

    Operations(long seed) {
        random = new Random(seed);
        directory = "db" + seed;
        descriptors =
                List.of(
                        family(
                                "default",
                                options().setMergeOperator(new StringAppendOperator('+'))),
                        family(
                                "reversed",
                                options()
                                        .setComparator(
                                                BuiltinComparator.REVERSE_BYTEWISE_COMPARATOR)
                                        .setMergeOperatorName("max")),
                        family(
                                "custom",
                                options()
                                        .setComparator(new ShortestFirst())
                                        .setMergeOperatorName("stringappend")));
    }

    public static void main(String[] arguments) throws Exception {
        RocksDB.loadLibrary();
        print("version", RocksDB::rocksdbVersion);
        for (long seed = 1; seed <= 3; seed++) {
            new Operations(seed).run(Integer.parseInt(arguments[0]));
        }
        mistakes();
        others();
        paused();
        if (arguments.length > 1) {
            defaults();
        }
        System.out.println("> done");
    }

    private static ColumnFamilyOptions options() {
        return new ColumnFamilyOptions().setWriteBufferSize(64 << 10);
    }

    private static ColumnFamilyDescriptor family(String name, ColumnFamilyOptions options) {
        return new ColumnFamilyDescriptor(bytes(name), options);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void print(String what, Callable<Object> call) throws Exception {
        Object result;
        try {
            result = call.call();
        } catch (RocksDBException e) {
            result = e.getStatus().getCodeString();
        }
        System.out.println("> " + what + ": " + text(result));
    }

    interface Step {
        void run() throws Exception;
    }

    private static void attempt(String what, Step step) throws Exception {
        print(
                what,
                () -> {
                    step.run();
                    return "ok";
                });
    }

    private static String text(Object value) {
        return switch (value) {
            case byte[] bytes -> HEX.formatHex(bytes);
            case List<?> list -> list.stream().map(Operations::text).toList().toString();
            case null, default -> String.valueOf(value);
        };
    }

    private byte[] key() {
        var key = new byte[random.nextInt(4)];
        for (int i = 0; i < key.length; i++) {
            key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
        }
        return key;
    }

    private byte[] value() {
        var value = new byte[random.nextInt(20) == 0 ? 200 : random.nextInt(4)];
        random.nextBytes(value);
        return value;
    }

    private static ByteBuffer direct(byte[] bytes) {
        return ByteBuffer.allocateDirect(bytes.length + 2).position(2).put(bytes).position(2);
    }

    /// Distinct keys in the order of a column family.
    private List<byte[]> sortedKeys(int family, int count) {
        var keys =
                new TreeSet<byte[]>(
                        switch (family) {
                            case 0 -> Arrays::compareUnsigned;
                            case 1 -> (a, b) -> Arrays.compareUnsigned(b, a);
                            default ->
                                    Comparator.<byte[]>comparingInt(key -> key.length)
                                            .thenComparing(Arrays::compare);
                        });
        while (keys.size() < count) {
            keys.add(key());
        }
        return List.copyOf(keys);
    }

    private RocksDB open(String path, List<ColumnFamilyHandle> handles) throws RocksDBException {
        try (var options = new DBOptions()) {
            options.setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
            return RocksDB.open(options, path, descriptors, handles);
        }
    }

    private void close() {
        if (iterator != null) {
            iterator.close();
            iterator = null;
        }
        snapshots.forEach(db::releaseSnapshot);
        snapshots.clear();
        db.close();
        families.clear();
    }

    private void run(int steps) throws Exception {
        db = open(directory, families);
        for (int step = 0; step < steps; step++) {
            int family = random.nextInt(families.size());
            int choice = random.nextInt(100);
            print(
                    directory + " step " + step + " choice " + choice + " family " + family,
                    () ->
                            choice < 40
                                    ? write(family)
                                    : choice < 95 ? read(family) : maintain(family));
        }
        close();
    }

    private Object write(int index) throws RocksDBException {
        var family = families.get(index);
        long before = db.getLatestSequenceNumber();
        Object result = "";
        try (var options = new WriteOptions().setDisableWAL(random.nextInt(4) == 0)) {
            switch (random.nextInt(12)) {
                case 0 -> db.delete(family, options, key());
                case 1 -> db.merge(family, options, key(), value());
                case 2 -> db.put(family, options, direct(key()), direct(value()));
                case 3 -> db.put(family, bytes("-ab-"), 1, 2, bytes("value"), 2, 3);
                case 4 -> {
                    var keys = sortedKeys(index, 12);
                    int from = random.nextInt(11);
                    db.deleteRange(family, options, keys.get(from), keys.get(from + 1));
                }
                case 5, 6 -> result = batch(options);
                case 7 -> result = indexedBatch(family, options);
                default -> db.put(family, options, key(), value());
            }
        }
        return text(result) + " sequence +" + (db.getLatestSequenceNumber() - before);
    }

    private Object batch(WriteOptions options) throws RocksDBException {
        try (var batch = new WriteBatch()) {
            batch.setSavePoint();
            for (int i = random.nextInt(8); i > 0; i--) {
                var family = families.get(random.nextInt(families.size()));
                switch (random.nextInt(7)) {
                    case 0 -> batch.delete(family, key());
                    case 1 -> batch.merge(family, key(), value());
                    case 2 -> batch.putLogData(value());
                    case 3 -> batch.setSavePoint();
                    default -> batch.put(family, key(), value());
                }
            }
            if (random.nextInt(3) == 0) {
                batch.rollbackToSavePoint();
            }
            try (var copy = new WriteBatch(batch.data())) {
                db.write(options, copy);
            }
            return List.of(batch.count(), batch.hasDelete(), batch.data());
        }
    }

    private Object indexedBatch(ColumnFamilyHandle family, WriteOptions options)
            throws RocksDBException {
        try (var batch = new WriteBatchWithIndex();
                var read = new ReadOptions()) {
            var key = key();
            batch.put(family, key(), value());
            batch.delete(family, key());
            batch.merge(family, key, value());
            var value = batch.getFromBatchAndDB(db, family, read, key);
            db.write(options, batch);
            return value;
        }
    }

    private Object read(int index) throws RocksDBException {
        var family = families.get(index);
        var options = new ReadOptions();
        if (!snapshots.isEmpty() && random.nextBoolean()) {
            options.setSnapshot(snapshots.get(random.nextInt(snapshots.size())));
        }
        switch (random.nextInt(12)) {
            case 0, 1:
                return db.get(family, options, key());
            case 2:
                var part = new byte[2];
                return List.of(db.get(family, options, key(), part), part);
            case 3:
                var buffer = ByteBuffer.allocateDirect(3);
                return db.get(family, options, direct(key()), buffer) + " " + buffer.clear().get(0);
            case 4:
                return db.multiGetAsList(options, families, List.of(key(), key(), key()));
            case 5:
                return db.keyExists(family, options, key());
            case 6:
                if (iterator != null) {
                    iterator.close();
                }
                var bounds = sortedKeys(index, 2);
                if (random.nextBoolean()) {
                    options.setIterateLowerBound(new Slice(bounds.getFirst()));
                }
                if (random.nextBoolean()) {
                    options.setIterateUpperBound(new Slice(bounds.getLast()));
                }
                iterator = db.newIterator(family, options);
                return "new iterator";
            default:
                return iterator == null ? "no iterator" : move();
        }
    }

    private Object move() {
        int choice = random.nextInt(iterator.isValid() ? 12 : 5);
        switch (choice) {
            case 0 -> iterator.seekToFirst();
            case 1 -> iterator.seekToLast();
            case 2 -> iterator.seek(key());
            case 3 -> iterator.seek(direct(key()));
            case 4 -> iterator.seekForPrev(key());
            case 5, 6, 7 -> iterator.prev();
            default -> iterator.next();
        }
        return iterator.isValid() ? List.of(choice, iterator.key(), iterator.value()) : choice;
    }

    private Object maintain(int index) throws RocksDBException {
        var family = families.get(index);
        switch (random.nextInt(10)) {
            case 0, 1 -> db.flush(new FlushOptions(), family);
            case 2 -> db.compactRange(family);
            case 3, 4 -> snapshots.add(db.getSnapshot());
            case 5 -> db.releaseSnapshot(snapshots.isEmpty() ? null : snapshots.removeFirst());
            case 6 -> {
                var path = directory + "-checkpoint" + ++files;
                Checkpoint.create(db).createCheckpoint(path);
                var handles = new ArrayList<ColumnFamilyHandle>();
                try (var copy = open(path, handles)) {
                    return contents(copy, handles.get(index));
                }
            }
            case 7 -> ingest(index);
            default -> {
                close();
                db = open(directory, families);
            }
        }
        return contents(db, families.get(index));
    }

    private void ingest(int index) throws RocksDBException {
        var path = directory + "-external" + ++files + ".sst";
        var options = new Options(new DBOptions(), descriptors.get(index).getOptions());
        try (var writer = new SstFileWriter(new EnvOptions(), options)) {
            writer.open(path);
            for (var key : sortedKeys(index, 5)) {
                switch (random.nextInt(4)) {
                    case 0 -> writer.delete(key);
                    case 1 -> writer.merge(key, value());
                    default -> writer.put(new Slice(key), new Slice(value()));
                }
            }
            writer.finish();
        }
        db.ingestExternalFile(families.get(index), List.of(path), new IngestExternalFileOptions());
    }

    private static List<byte[]> contents(RocksDB db, ColumnFamilyHandle family) {
        var all = new ArrayList<byte[]>();
        try (var each = db.newIterator(family)) {
            for (each.seekToFirst(); each.isValid(); each.next()) {
                all.add(each.key());
                all.add(each.value());
            }
        }
        return all;
    }

    private static void mistakes() throws Exception {
        var key = bytes("k");
        attempt("open a missing database", () -> RocksDB.open(new Options(), "missing"));
        attempt("open without a parent directory", () -> RocksDB.open("no/parent"));
        print("list nothing", () -> RocksDB.listColumnFamilies(new Options(), "missing"));
        try (var db = RocksDB.open("one")) {
            attempt("open twice", () -> RocksDB.open("one"));
            attempt("destroy while open", () -> RocksDB.destroyDB("one", new Options()));
            attempt("merge without an operator", () -> db.merge(key, key));
            var unlogged = new WriteOptions().setSync(true).setDisableWAL(true);
            attempt("sync without a log", () -> db.put(unlogged, key, key));
            attempt(
                    "checkpoint over a directory",
                    () -> Checkpoint.create(db).createCheckpoint("one"));
            attempt("unknown property", () -> db.getProperty("nothing"));
            attempt("drop the default", () -> db.dropColumnFamily(db.getDefaultColumnFamily()));
            db.createColumnFamily(family("kept", options()));
            attempt("create twice", () -> db.createColumnFamily(family("kept", options())));
            var dropped = db.createColumnFamily(family("dropped", options()));
            db.put(dropped, key, key);
            db.put(key, key);
            db.dropColumnFamily(dropped);
            print("read after drop", () -> db.get(dropped, key));
            var ignoring = new WriteOptions().setIgnoreMissingColumnFamilies(true);
            attempt("ignore a dropped family", () -> db.put(dropped, ignoring, key, key));
            attempt("write after drop", () -> db.put(dropped, key, key));
            attempt("write after that", () -> db.put(key, bytes("later")));
        }
        print("list", () -> RocksDB.listColumnFamilies(new Options(), "one"));
        attempt("open without all families", () -> RocksDB.open("one"));
        attempt("errorIfExists", () -> RocksDB.open(new Options().setErrorIfExists(true), "one"));
        try (var db = RocksDB.openReadOnly("one")) {
            print("read only", () -> db.get(key));
            attempt("write read only", () -> db.put(key, key));
        }
        RocksDB.destroyDB("one", new Options());
        print("destroyed", () -> new java.io.File("one").exists());
        try (var db = RocksDB.open("two")) {
            db.put(key, key);
            attempt("inverted range", () -> db.deleteRange(bytes("z"), bytes("a")));
            attempt("write after that", () -> db.put(key, bytes("later")));
        }
        var reversed = new Options().setComparator(BuiltinComparator.REVERSE_BYTEWISE_COMPARATOR);
        attempt("another comparator", () -> RocksDB.open(reversed, "two"));
        try (var writer = new SstFileWriter(new EnvOptions(), new Options())) {
            writer.open("unordered.sst");
            attempt("empty table", writer::finish);
            writer.put(key, key);
            attempt("unordered table", () -> writer.put(key, key));
        }
        attempt("no save point", () -> new WriteBatch().rollbackToSavePoint());
    }

    private static void others() throws Exception {
        var statistics = new Statistics();
        var options = new Options().setCreateIfMissing(true).setStatistics(statistics);
        options.useFixedLengthPrefixExtractor(1).setMergeOperator(new UInt64AddOperator());
        options.setAvoidFlushDuringShutdown(true).setWalDir("three-wal");
        try (var db = RocksDB.open(options, "three")) {
            for (var key : List.of("a1", "b1", "b2", "c1", "b1")) {
                db.merge(bytes(key), new byte[] {(byte) 200, 0, 0, 0, 0, 0, 0, 0});
            }
            db.put(new WriteOptions().setDisableWAL(true), bytes("unlogged"), bytes("v"));
            try (var each = db.newIterator(new ReadOptions().setPrefixSameAsStart(true))) {
                for (each.seek(bytes("b")); each.isValid(); each.next()) {
                    print("prefix", () -> List.of(each.key(), each.value()));
                }
            }
            db.get(bytes("a1"));
            for (var ticker : List.of("NUMBER_KEYS_WRITTEN", "BYTES_WRITTEN", "BYTES_READ")) {
                print(ticker, () -> statistics.getTickerCount(TickerType.valueOf(ticker)));
            }
        }
        try (var db = RocksDB.open(options, "three")) {
            print(
                    "after avoidFlushDuringShutdown",
                    () -> contents(db, db.getDefaultColumnFamily()));
        }
    }

    private static void paused() throws Exception {
        var options = new Options().setCreateIfMissing(true).setWriteBufferSize(64 << 10);
        try (var db = RocksDB.open(options.setMaxWriteBufferNumber(8), "four")) {
            attempt("continue without a pause", db::continueBackgroundWork);
            db.pauseBackgroundWork();
            db.put(bytes("large"), new byte[100_000]);
            db.put(bytes("small"), new byte[1]);
            Thread.sleep(100);
            print("tables while paused", () -> db.getProperty("rocksdb.num-files-at-level0"));
            db.continueBackgroundWork();
            db.flush(new FlushOptions());
            print("flushed later", () -> db.getLongProperty("rocksdb.total-sst-files-size") > 0);
        }
    }

    /// The result of every getter of a number or a flag.
    private static void defaults() throws Exception {
        for (var options : List.of(new Options(), new ReadOptions(), new WriteOptions())) {
            var getters = new TreeMap<String, Object>();
            for (var method : options.getClass().getDeclaredMethods()) {
                if (Modifier.isPublic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && method.getReturnType().isPrimitive()) {
                    getters.put(method.getName(), method.invoke(options));
                }
            }
            getters.forEach((name, value) -> System.out.println("> " + name + ": " + value));
        }
    }
}

package io.faultline.substitute.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Implements the read side of `RocksDB`'s native methods, for the RocksDB substitute: `get`,
/// `multiGet`, iterators, snapshots and properties.
final class ReadCalls {

    private static final int NOT_FOUND = -1;

    /// The answers of `keyMayExist` with a value.
    private static final byte ABSENT = 0;

    private static final byte PRESENT_WITH_VALUE = 2;

    private final NativeCall call;
    private final RocksDatabase database;

    private ReadCalls(NativeCall call, RocksDatabase database) {
        this.call = call;
        this.database = database;
    }

    static Object execute(NativeCall call, RocksDatabase database) {
        return new ReadCalls(call, database).run();
    }

    private Object run() {
        return switch (call.method()) {
            case "get", "getDirect" -> {
                var value = value();
                if (call.buffers().size() == 1) {
                    yield value;
                }
                yield value == null ? NOT_FOUND : call.fillOutputBuffer(value);
            }
            case "keyExists", "keyExistsDirect", "keyMayExist", "keyMayExistDirect" ->
                    value() != null;
            case "keyMayExistFoundValue" -> {
                var value = value();
                yield new byte[][] {{value == null ? ABSENT : PRESENT_WITH_VALUE}, value};
            }
            case "keyMayExistDirectFoundValue" -> {
                var value = value();
                yield value == null
                        ? new int[] {ABSENT, 0}
                        : new int[] {PRESENT_WITH_VALUE, call.fillOutputBuffer(value)};
            }
            case "multiGet" -> multiGet();
            case "iterator", "iteratorCF" -> iterators(List.of(database.family(call)))[0];
            case "iterators" -> iterators(call.objectsOfType(ColumnFamily.class));
            case "getSnapshot" -> {
                database.snapshotCount().incrementAndGet();
                yield NativeHandles.add(latestView());
            }
            case "releaseSnapshot" -> {
                call.handle(1, ReadView.class);
                NativeHandles.remove(call.longArgument(1));
                yield database.snapshotCount().decrementAndGet();
            }
            case "getLatestSequenceNumber" -> latestView().sequence();
            case "getLongProperty" -> property(database.family(call));
            case "getProperty" -> Long.toString(property(database.family(call)));
            case "getAggregatedLongProperty" ->
                    database.families().stream().mapToLong(this::property).sum();
            case "getApproximateSizes" -> approximateSizes();
            case "numberLevels" -> database.family(call).options().get("numLevels");
            default -> throw call.unsupported();
        };
    }

    private ReadView latestView() {
        return database.view(OptionSet.DEFAULTS);
    }

    private byte[] value() {
        var tree = database.view(call.options()).tree(database.family(call));
        var value = tree.get(call.bytes(0));
        database.addToTicker("NUMBER_KEYS_READ", 1);
        database.addToTicker("BYTES_READ", value == null ? 0 : value.length);
        return NativeCall.copy(value);
    }

    private byte[][] multiGet() {
        if (!call.argumentsOfType(ByteBuffer[].class).isEmpty()) {
            throw StatusException.unsupported("this call", "RocksDB.multiGetByteBuffers");
        }
        var keys = call.first(byte[][].class);
        var offsets = call.argumentsOfType(int[].class).getFirst();
        var lengths = call.argumentsOfType(int[].class).getLast();
        var families = call.objectsOfType(ColumnFamily.class);
        var view = database.view(call.options());
        var values = new byte[keys.length][];
        for (int i = 0; i < keys.length; i++) {
            var key = Arrays.copyOfRange(keys[i], offsets[i], offsets[i] + lengths[i]);
            var value =
                    view.tree(families.isEmpty() ? database.family(call) : families.get(i))
                            .get(key);
            values[i] = NativeCall.copy(value);
        }
        return values;
    }

    private long[] iterators(List<ColumnFamily> families) {
        var options = call.options();
        var view = database.view(options);
        return families.stream()
                .mapToLong(it -> NativeHandles.add(new TreeCursor(database, it, options, view)))
                .toArray();
    }

    /// Properties that measure RocksDB's caches, levels and background work are 0.
    private long property(ColumnFamily family) {
        var name = call.first(String.class);
        if (!name.startsWith("rocksdb.")) {
            throw new StatusException(StatusException.Code.NotFound, "NotFound");
        }
        return switch (name.substring("rocksdb.".length())) {
            case "estimate-num-keys" -> latestView().tree(family).size();
            case "num-snapshots" -> database.snapshotCount().get();
            case "background-errors" -> database.hasFailed() ? 1 : 0;
            case "num-entries-active-mem-table" -> family.unflushedEntries();
            case "cur-size-active-mem-table", "cur-size-all-mem-tables", "size-all-mem-tables" ->
                    family.unflushedBytes();
            case "total-sst-files-size", "live-sst-files-size", "estimate-live-data-size" ->
                    database.tableBytes(family);
            case "num-files-at-level0" -> family.storedFiles().tableNumbers().size();
            default -> 0;
        };
    }

    private long[] approximateSizes() {
        var bounds = call.objectsOfType(SliceBytes.class);
        var tree = latestView().tree(database.family(call));
        var sizes = new long[bounds.size() / 2];
        for (int i = 0; i < sizes.length; i++) {
            var size = new AtomicLong();
            tree.range(bounds.get(2 * i).bytes(), bounds.get(2 * i + 1).bytes())
                    .forEach((key, value) -> size.addAndGet(key.length + value.length));
            sizes[i] = size.get();
        }
        return sizes;
    }
}

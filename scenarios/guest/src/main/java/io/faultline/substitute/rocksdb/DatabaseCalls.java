package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;
import io.faultline.substitute.rocksdb.StatusException.Code;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Implements the native methods of `RocksDB` and `Checkpoint` that open, change or maintain a
/// database, for the RocksDB substitute. Reads are delegated to [ReadCalls].
final class DatabaseCalls {

    private static final Pattern VERSION =
            Pattern.compile("rocksdbjni-(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");

    /// A `Checkpoint` object, which does not own its database.
    private record Checkpointer(RocksDatabase database) {}

    private DatabaseCalls() {}

    static Object execute(NativeCall call) {
        return switch (call.method()) {
            case "version" -> version(call);
            case "open", "openROnly" -> open(call);
            case "listColumnFamilies" -> listFamilies(path(call));
            case "newCheckpoint" ->
                    NativeHandles.add(new Checkpointer(call.selfObject(RocksDatabase.class)));
            case "createCheckpoint" -> {
                call.selfObject(Checkpointer.class).database().checkpoint(path(call));
                yield null;
            }
            case "destroyDB" -> {
                new DatabaseStorage(path(call), call.options()).destroy();
                yield null;
            }
            default -> {
                if (call.arguments().isEmpty() || !(call.arguments().getFirst() instanceof Long)) {
                    throw call.unsupported();
                }
                yield run(call, call.selfObject(RocksDatabase.class));
            }
        };
    }

    private static Path path(NativeCall call) {
        return Path.of(call.first(String.class)).toAbsolutePath();
    }

    /// Only the native library knows its version, so it is taken from the jar's name; 0 if the jar
    /// has been renamed.
    private static int version(NativeCall call) {
        var name = VERSION.matcher(String.valueOf(call.owner().getResource("RocksDB.class")));
        return name.find()
                ? IntStream.rangeClosed(1, 3)
                        .map(group -> Integer.parseInt(name.group(group)))
                        .reduce(0, (high, low) -> high << 8 | low)
                : 0;
    }

    private static Object open(NativeCall call) {
        if (call.argumentsOfType(Boolean.class).contains(true)) {
            throw StatusException.unsupported("this option", "errorIfWalFileExists=true");
        }
        var options = call.objectsOfType(OptionSet.class);
        var names = call.argumentsOfType(byte[][].class);
        var wanted = new LinkedHashMap<String, OptionSet>();
        if (names.isEmpty()) {
            wanted.put(ColumnFamily.DEFAULT_NAME, options.getFirst());
        }
        for (int i = 1; i < options.size(); i++) {
            wanted.put(ColumnFamily.decodeName(names.getFirst()[i - 1]), options.get(i));
        }
        var database =
                new RocksDatabase(
                        call.first(String.class),
                        options.getFirst(),
                        wanted,
                        call.method().equals("openROnly"));
        long handle = NativeHandles.add(database);
        if (names.isEmpty()) {
            return handle;
        }
        var families =
                List.of(names.getFirst()).stream()
                        .mapToLong(it ->
                                NativeHandles.add(
                                        database.familyNamed(ColumnFamily.decodeName(it))));
        return LongStream.concat(LongStream.of(handle), families).toArray();
    }

    /// rocksdbjni ignores errors here, so a directory without a database has no column families.
    private static byte[][] listFamilies(Path directory) {
        try {
            return ManifestState.read(directory).families().stream()
                    .map(family -> ColumnFamily.encodeName(family.name()))
                    .toArray(byte[][]::new);
        } catch (StatusException _) {
            return new byte[0][];
        }
    }

    private static Object run(NativeCall call, RocksDatabase database) {
        var kind = Kind.of(call);
        if (kind == Kind.MERGE && database.family(call).options().mergeFunction() == null) {
            throw new StatusException(
                    Code.NotSupported, "Provide a merge_operator when opening DB");
        }
        if (kind != null) {
            return database.write(call.options(), List.of(KeyChange.of(kind, call)));
        }
        return switch (call.method()) {
            case "getName" -> database.name();
            case "getEnv" -> TuningCalls.defaultEnv();
            case "getDefaultColumnFamily" -> database.defaultHandle();
            case "createColumnFamily" ->
                    NativeHandles.add(
                            database.createFamily(
                                    ColumnFamily.decodeName(call.bytes(0)), call.options()));
            case "createColumnFamilies" -> createFamilies(call, database);
            case "getLiveFiles" -> liveFiles(database, call.first(Boolean.class));
            default ->
                    tryMaintenanceCall(call, database) ? null : ReadCalls.execute(call, database);
        };
    }

    /// @return false if the call is not one of these
    private static boolean tryMaintenanceCall(NativeCall call, RocksDatabase database) {
        switch (call.method()) {
            case "write0", "write1" ->
                    call.handle(2, BatchCalls.class).writeTo(database, call.options());
            case "flush" -> flush(call, database);
            case "flushWal" -> database.flushLog(true, call.first(Boolean.class));
            case "syncWal" -> database.flushLog(false, true);
            case "compactRange" ->
                    database.compact(database.family(call), keyBound(call, 1), keyBound(call, 3));
            case "dropColumnFamily", "dropColumnFamilies" ->
                    call.objectsOfType(ColumnFamily.class).forEach(database::dropFamily);
            case "ingestExternalFile" -> ingest(call, database);
            case "verifyChecksum" ->
                    database.withStorage(it -> it.tableFiles().forEach(DatabaseFiles::readTable));
            case "disableFileDeletions" -> database.withStorage(DatabaseStorage::disableDeletions);
            case "enableFileDeletions" ->
                    database.withStorage(it ->
                            it.enableDeletions(call.argumentsOfType(Boolean.class).contains(true)));
            case "setOptions" -> setOptions(call, database.family(call).options());
            case "setDBOptions" -> setOptions(call, database.options());
            case "enableAutoCompaction" ->
                    call.objectsOfType(ColumnFamily.class)
                            .forEach(it -> it.options().set("disableAutoCompactions", false));
            case "cancelAllBackgroundWork" -> database.shutDown();
            case "closeDatabase" -> close(database);
            case "pauseBackgroundWork" -> database.pauseBackgroundWork();
            case "continueBackgroundWork" -> database.resumeBackgroundWork();
            case "deleteFilesInRanges" -> {
                // RocksDB does not promise that any file lies within a range.
            }
            case "resetStats" -> {
                // It resets only the measurements of compactions and stalls, which are 0.
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private static byte[] keyBound(NativeCall call, int index) {
        return Optional.ofNullable((byte[]) call.arguments().get(index))
                .filter(key -> key.length > 0)
                .orElse(null);
    }

    private static void flush(NativeCall call, RocksDatabase database) {
        var named = call.objectsOfType(ColumnFamily.class);
        var families = named.isEmpty() ? List.of(database.family(call)) : named;
        if (call.options().isEnabled("waitForFlush")) {
            database.flush(families);
        } else {
            database.runInBackground(() -> database.flush(families));
        }
    }

    private static long[] createFamilies(NativeCall call, RocksDatabase database) {
        var names = call.first(byte[][].class);
        var options = call.objectsOfType(OptionSet.class);
        var handles = new long[names.length];
        for (int i = 0; i < names.length; i++) {
            var own = options.get(options.size() == 1 ? 0 : i);
            handles[i] =
                    NativeHandles.add(
                            database.createFamily(ColumnFamily.decodeName(names[i]), own));
        }
        return handles;
    }

    private static void ingest(NativeCall call, RocksDatabase database) {
        var files = List.of(call.first(String[].class)).stream().map(Path::of).toList();
        database.ingest(database.family(call), files);
        if (call.options().isEnabled("moveFiles")) {
            files.forEach(DatabaseFiles::delete);
        }
    }

    /// No mutable option is refused, because they all affect only performance or flushing.
    private static void setOptions(NativeCall call, OptionSet options) {
        var names = call.argumentsOfType(String[].class).getFirst();
        var values = call.argumentsOfType(String[].class).getLast();
        for (int i = 0; i < names.length; i++) {
            options.set(names[i], OptionDefaults.parse(values[i]));
        }
    }

    /// The names, followed by the size of the manifest.
    private static String[] liveFiles(RocksDatabase database, boolean flushes) {
        if (flushes) {
            database.flush(database.families());
        }
        var names = new ArrayList<String>();
        database.withStorage(storage -> {
            storage.tableFiles().forEach(table -> names.add("/" + table.getFileName()));
            names.add("/" + ManifestState.CURRENT);
            names.add("/" + storage.manifestFile().getFileName());
            names.add(Long.toString(storage.manifestFile().toFile().length()));
        });
        return names.toArray(String[]::new);
    }

    private static void close(RocksDatabase database) {
        if (database.snapshotCount().get() > 0) {
            throw new StatusException(Code.Aborted, "Cannot close DB with unreleased snapshot.");
        }
        database.close();
    }
}

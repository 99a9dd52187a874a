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

    private static final Pattern JAR_VERSION_PATTERN =
            Pattern.compile("rocksdbjni-(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})");

    /// A `Checkpoint` object, which does not own its database.
    private record Checkpointer(RocksDatabase database) {}

    private DatabaseCalls() {}

    static Object execute(NativeCall call) {
        return switch (call.methodName()) {
            case "version" -> libraryVersion(call);
            case "open", "openROnly" -> open(call);
            case "listColumnFamilies" -> listFamilies(pathArgument(call));
            case "newCheckpoint" ->
                    NativeHandles.add(new Checkpointer(call.selfObject(RocksDatabase.class)));
            case "createCheckpoint" -> {
                call.selfObject(Checkpointer.class).database().writeCheckpoint(pathArgument(call));
                yield null;
            }
            case "destroyDB" -> {
                new DatabaseStorage(pathArgument(call), call.optionsArgument()).destroy();
                yield null;
            }
            default -> {
                if (call.arguments().isEmpty() || !(call.arguments().getFirst() instanceof Long)) {
                    throw call.unsupported();
                }
                yield executeOnDatabase(call, call.selfObject(RocksDatabase.class));
            }
        };
    }

    private static Path pathArgument(NativeCall call) {
        return Path.of(call.first(String.class)).toAbsolutePath();
    }

    /// Only the native library knows its version, so it is taken from the jar's name; 0 if the jar
    /// has been renamed.
    private static int libraryVersion(NativeCall call) {
        var name =
                JAR_VERSION_PATTERN.matcher(
                        String.valueOf(call.declaringClass().getResource("RocksDB.class")));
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
                        call.methodName().equals("openROnly"));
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

    private static Object executeOnDatabase(NativeCall call, RocksDatabase database) {
        var kind = Kind.of(call);
        if (kind == Kind.MERGE && database.familyArgument(call).options().mergeFunction() == null) {
            throw new StatusException(
                    Code.NotSupported, "Provide a merge_operator when opening DB");
        }
        if (kind != null) {
            return database.write(call.optionsArgument(), List.of(KeyChange.of(kind, call)));
        }
        return switch (call.methodName()) {
            case "getName" -> database.name();
            case "getEnv" -> TuningCalls.defaultEnvHandle();
            case "getDefaultColumnFamily" -> database.defaultFamilyHandle();
            case "createColumnFamily" ->
                    NativeHandles.add(
                            database.createFamily(
                                    ColumnFamily.decodeName(call.copyBufferArgument(0)),
                                    call.optionsArgument()));
            case "createColumnFamilies" -> createFamilies(call, database);
            case "getLiveFiles" -> liveFiles(database, call.first(Boolean.class));
            default ->
                    tryMaintenanceCall(call, database) ? null : ReadCalls.execute(call, database);
        };
    }

    /// @return false if the call is not one of these
    private static boolean tryMaintenanceCall(NativeCall call, RocksDatabase database) {
        switch (call.methodName()) {
            case "write0", "write1" ->
                    call.handle(2, BatchCalls.class).writeTo(database, call.optionsArgument());
            case "flush" -> flush(call, database);
            case "flushWal" -> database.flushLog(true, call.first(Boolean.class));
            case "syncWal" -> database.flushLog(false, true);
            case "compactRange" ->
                    database.compact(
                            database.familyArgument(call), keyBound(call, 1), keyBound(call, 3));
            case "dropColumnFamily", "dropColumnFamilies" ->
                    call.objectsOfType(ColumnFamily.class).forEach(database::dropFamily);
            case "ingestExternalFile" -> ingestExternalFiles(call, database);
            case "verifyChecksum" ->
                    database.withStorage(it -> it.tableFiles().forEach(DatabaseFiles::readTable));
            case "disableFileDeletions" -> database.withStorage(DatabaseStorage::disableDeletions);
            case "enableFileDeletions" ->
                    database.withStorage(it ->
                            it.enableDeletions(call.argumentsOfType(Boolean.class).contains(true)));
            case "setOptions" -> setOptions(call, database.familyArgument(call).options());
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
        var families = named.isEmpty() ? List.of(database.familyArgument(call)) : named;
        if (call.optionsArgument().isEnabled("waitForFlush")) {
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

    private static void ingestExternalFiles(NativeCall call, RocksDatabase database) {
        var files = List.of(call.first(String[].class)).stream().map(Path::of).toList();
        database.ingestExternalFiles(database.familyArgument(call), files);
        if (call.optionsArgument().isEnabled("moveFiles")) {
            files.forEach(DatabaseFiles::delete);
        }
    }

    /// No mutable option is refused, because they all affect only performance or flushing.
    private static void setOptions(NativeCall call, OptionSet options) {
        var names = call.argumentsOfType(String[].class).getFirst();
        var values = call.argumentsOfType(String[].class).getLast();
        for (int i = 0; i < names.length; i++) {
            options.set(names[i], OptionDefaults.parseValue(values[i]));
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
            names.add("/" + ManifestState.CURRENT_FILE);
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

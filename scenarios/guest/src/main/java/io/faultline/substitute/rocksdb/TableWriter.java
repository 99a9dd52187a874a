package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Implements the native methods of RocksDB's `SstFileWriter` in Java, for the RocksDB substitute.
/// It buffers keys, which must be added in ascending order, and writes them as one table file on
/// `finish`.
final class TableWriter {

    private final Comparator<byte[]> keyOrder;
    private final List<KeyChange> changes = new ArrayList<>();
    private Path file;
    private long fileSize;

    private TableWriter(Comparator<byte[]> keyOrder) {
        this.keyOrder = keyOrder;
    }

    static Object execute(NativeCall call) {
        if (call.methodName().equals("newSstFileWriter")) {
            return NativeHandles.add(
                    new TableWriter(call.optionsArgument().keyOrder().comparator()));
        }
        var writer = call.selfObject(TableWriter.class);
        switch (call.methodName()) {
            case "open" -> writer.open(Path.of(call.first(String.class)));
            case "finish" -> writer.finish();
            case "fileSize" -> {
                return writer.fileSize();
            }
            default -> writer.add(call);
        }
        return null;
    }

    private long fileSize() {
        return fileSize;
    }

    private void open(Path path) {
        DatabaseFiles.runIo("closing file", path, () -> DatabaseFiles.create(path).close());
        changes.clear();
        file = path;
        fileSize = 0;
    }

    private void add(NativeCall call) {
        var kind = Kind.of(call);
        if (kind == null) {
            throw call.unsupported();
        }
        requireOpen();
        var slices = call.objectsOfType(SliceBytes.class);
        var change =
                slices.isEmpty()
                        ? KeyChange.of(kind, call)
                        : new KeyChange(
                                kind,
                                0,
                                slices.getFirst().bytes(),
                                kind.hasValue ? slices.getLast().bytes() : null);
        if (!changes.isEmpty() && keyOrder.compare(changes.getLast().key(), change.key()) >= 0) {
            throw StatusException.invalidArgument("Keys must be added in strict ascending order.");
        }
        changes.add(change);
        fileSize += change.key().length + (kind.hasValue ? change.value().length : 0);
    }

    private void finish() {
        requireOpen();
        if (changes.isEmpty()) {
            throw StatusException.invalidArgument("Cannot create sst file with no entries");
        }
        DatabaseFiles.writeTable(file, changes);
        fileSize = file.toFile().length();
        file = null;
    }

    private void requireOpen() {
        if (file == null) {
            throw StatusException.invalidArgument("File is not opened");
        }
    }
}

package io.faultline.substitute.redis;

import com.github.fppt.jedismock.datastructures.RMDataStructure;
import com.github.fppt.jedismock.datastructures.RMHash;
import com.github.fppt.jedismock.datastructures.RMHyperLogLog;
import com.github.fppt.jedismock.datastructures.RMList;
import com.github.fppt.jedismock.datastructures.RMSet;
import com.github.fppt.jedismock.datastructures.RMZSet;
import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.datastructures.streams.RMStream;
import com.github.fppt.jedismock.server.Response;
import com.github.fppt.jedismock.storage.OperationExecutorState;

import io.faultline.substitute.DataDirectory;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// The Redis substitute's equivalent of `dump.rdb`: a file with the RESP commands that recreate all
/// keys, followed by a checksum. It is replaced atomically and replayed at startup.
record SnapshotFile(Path path) {

    static final int DATABASE_COUNT = 16;

    /// The commands of the last snapshot. There is at least one.
    ///
    /// @throws IOException if the file is corrupt, with which Redis does not start either
    byte[] read() throws IOException {
        var commands = new ByteArrayOutputStream();
        writeCommand(commands, "ping");
        if (Files.exists(path)) {
            var bytes = Files.readAllBytes(path);
            int end = bytes.length - Integer.BYTES;
            if (end < 0 || ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
                throw new IOException("Wrong RDB checksum in " + path);
            }
            commands.write(bytes, 0, end);
        }
        return commands.toByteArray();
    }

    /// Replaces the file atomically, as Redis does.
    void write(byte[] snapshot) throws IOException {
        var temporary = Files.createDirectories(path.getParent()).resolve("temp.resp");
        Files.write(
                temporary,
                ByteBuffer.allocate(snapshot.length + Integer.BYTES)
                        .put(snapshot)
                        .putInt(checksum(snapshot, snapshot.length))
                        .array());
        try (var file = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
        DataDirectory.fsyncWithParent(path.getParent());
    }

    private static int checksum(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static byte[] takeSnapshot(OperationExecutorState state) {
        var out = new ByteArrayOutputStream();
        synchronized (state.lock()) {
            for (int index = 0; index < DATABASE_COUNT; index++) {
                var base = state.base(index);
                writeCommand(out, "select", index);
                for (var key : base.keys()) {
                    var deadline = base.getDeadline(key);
                    var value = base.getValue(key);
                    if (value != null) {
                        writeKeyCommands(out, key, value);
                        if (deadline != null && deadline >= 0) {
                            writeCommand(out, "pexpireat", key, deadline);
                        }
                    }
                }
            }
        }
        return out.toByteArray();
    }

    private static void writeKeyCommands(
            ByteArrayOutputStream out, Slice key, RMDataStructure value) {
        switch (value) {
            case RMList list ->
                    list.getStoredData().forEach(it -> writeCommand(out, "rpush", key, it));
            case RMSet set -> set.getStoredData().forEach(it -> writeCommand(out, "sadd", key, it));
            case RMHyperLogLog log ->
                    log.getStoredData().forEach(it -> writeCommand(out, "pfadd", key, it));
            case RMZSet set ->
                    set.entries(false)
                            .forEach(it ->
                                    writeCommand(
                                            out,
                                            "zadd",
                                            key,
                                            Double.toString(it.getScore())
                                                    .replace("Infinity", "inf"),
                                            it.getValue()));
            case RMHash hash ->
                    hash.getStoredDataReadOnly()
                            .forEach((field, content) -> {
                                writeCommand(out, "hset", key, field, content);
                                var deadline = hash.getDeadline(field);
                                if (deadline != null && deadline >= 0) {
                                    writeCommand(
                                            out, "hpexpireat", key, deadline, "fields", 1, field);
                                }
                            });
            case RMStream stream ->
                    stream.getStoredData()
                            .forEach((id, fields) -> {
                                var words = new ArrayList<Object>(List.of("xadd", key, id));
                                fields.forEach(
                                        (field, content) -> words.addAll(List.of(field, content)));
                                writeCommand(out, words.toArray());
                            });
            default -> writeCommand(out, "set", key, value.getAsSlice());
        }
    }

    private static void writeCommand(ByteArrayOutputStream out, Object... words) {
        var parts = new ArrayList<Slice>();
        for (var word : words) {
            parts.add(
                    Response.bulkString(
                            word instanceof Slice bytes ? bytes : Slice.create(word.toString())));
        }
        out.writeBytes(Response.array(parts).data());
    }
}

package io.faultline.substitute.postgres;

import io.faultline.substitute.DataDirectory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/// The redo log file that is the only durable state of a database in the PostgreSQL substitute.
/// Each commit appends and fsyncs one record: length, CRC32C checksum and content.
final class RedoLog {

    private static final int HEADER_BYTES = 8;

    private final Path path;
    private FileChannel file;

    /// The end offset of the last record that is known to be durable.
    private long durableLength = Long.MAX_VALUE;

    RedoLog(Path path) {
        this.path = path;
    }

    /// Reads the intact records, and discards a torn one at the end. After a `kill` the last record
    /// may be only in the page cache, so it is synced before anyone can see it. It is written again
    /// first, because a failed `fsync` may have marked its pages clean.
    List<ByteBuffer> recover() throws IOException {
        if (file == null) {
            Files.createDirectories(path.getParent());
            file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        var content = ByteBuffer.wrap(Files.readAllBytes(path));
        content.limit((int) Math.min(durableLength, content.limit()));
        var records = new ArrayList<ByteBuffer>();
        int start = 0;
        int end = 0;
        while (content.limit() - end > HEADER_BYTES) {
            int size = content.getInt(end);
            if (size <= 0
                    || size > content.limit() - end - HEADER_BYTES
                    || content.getInt(end + 4)
                            != checksum(content.slice(end + HEADER_BYTES, size))) {
                break;
            }
            records.add(content.slice(end + HEADER_BYTES, size));
            start = end;
            end += HEADER_BYTES + size;
        }
        if (end < durableLength) {
            write(content.slice(start, end - start), start);
        }
        file.truncate(end);
        file.force(true);
        DataDirectory.fsyncWithParent(path.getParent());
        durableLength = end;
        return records;
    }

    /// Returns once the record is on the disk.
    void append(byte[] record) throws IOException {
        var frame = ByteBuffer.allocate(HEADER_BYTES + record.length);
        frame.putInt(record.length).putInt(checksum(ByteBuffer.wrap(record))).put(record).flip();
        write(frame, durableLength);
        file.force(false);
        durableLength += frame.limit();
    }

    private void write(ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, position + bytes.position());
        }
    }

    private static int checksum(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}

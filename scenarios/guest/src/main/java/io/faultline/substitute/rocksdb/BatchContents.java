package io.faultline.substitute.rocksdb;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes a list of key changes in RocksDB's `WriteBatch.data()` format. The RocksDB
/// substitute also uses that format in its write-ahead log and table files.
///
/// @param sequenceNumber the sequence number of the first change
record BatchContents(long sequenceNumber, List<KeyChange> changes) {

    private static final int HEADER_BYTES = 12;

    /// The number of changes that take a sequence number.
    int sequencedChangeCount() {
        return (int) changes.stream().filter(it -> it.kind() != KeyChange.Kind.LOG_DATA).count();
    }

    byte[] encode() {
        var out = new ByteArrayOutputStream();
        var header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        out.writeBytes(header.putLong(sequenceNumber).putInt(sequencedChangeCount()).array());
        changes.forEach(change -> {
            out.write(change.familyId() == 0 ? change.kind().tag : change.kind().tagWithFamily);
            if (change.familyId() != 0) {
                writeVarint(out, change.familyId());
            }
            writeBytes(out, change.key());
            if (change.kind().hasValue) {
                writeBytes(out, change.value());
            }
        });
        return out.toByteArray();
    }

    private static void writeBytes(ByteArrayOutputStream out, byte[] bytes) {
        writeVarint(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static void writeVarint(ByteArrayOutputStream out, int value) {
        if (value >>> 7 == 0) {
            out.write(value);
        } else {
            out.write(value | 0x80);
            writeVarint(out, value >>> 7);
        }
    }

    static BatchContents decode(byte[] bytes) {
        var in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try {
            var batch = new BatchContents(in.getLong(), new ArrayList<>());
            int count = in.getInt();
            while (in.hasRemaining()) {
                batch.changes.add(readChange(in));
            }
            if (batch.sequencedChangeCount() != count) {
                throw StatusException.corruption("WriteBatch has wrong count");
            }
            return batch;
        } catch (BufferUnderflowException _) {
            throw StatusException.corruption("malformed WriteBatch");
        }
    }

    private static KeyChange readChange(ByteBuffer in) {
        int tag = in.get();
        for (var kind : KeyChange.Kind.values()) {
            if (tag == kind.tag || tag == kind.tagWithFamily) {
                int family = tag == kind.tag ? 0 : readVarint(in);
                var key = readBytes(in);
                return new KeyChange(kind, family, key, kind.hasValue ? readBytes(in) : null);
            }
        }
        throw StatusException.corruption("unknown WriteBatch tag");
    }

    private static byte[] readBytes(ByteBuffer in) {
        int length = readVarint(in);
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        var bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private static int readVarint(ByteBuffer in) {
        int low = in.get();
        return low >= 0 ? low : low & 0x7f | readVarint(in) << 7;
    }
}

package io.faultline.substitute.rocksdb;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/// The checksummed record format of the RocksDB substitute's log, table and manifest files. Parsing
/// yields the records up to the first damaged one, and the kind of damage.
///
/// A record is a marker, the length, its checksum, a marker, the payload, its checksum and a
/// marker. The markers are not zero, which distinguishes a torn write from corrupted bits.
record RecordFile(List<byte[]> records, Ending ending) {

    private static final byte MARKER_BYTE = (byte) 0xff;
    private static final int HEADER_BYTES = 10;
    private static final int TRAILER_BYTES = 5;
    private static final int SECTOR_BYTES = 512;

    enum Ending {
        COMPLETE,
        /// The file ends inside a record, or a part of the record is zeroed.
        TORN,
        CORRUPT
    }

    static byte[] frameRecord(byte[] payload) {
        var record = ByteBuffer.allocate(HEADER_BYTES + payload.length + TRAILER_BYTES);
        record.put(MARKER_BYTE).putInt(payload.length).putInt(checksum(record.array(), 1, 4));
        record.put(MARKER_BYTE).put(payload).putInt(checksum(payload, 0, payload.length));
        return record.put(MARKER_BYTE).array();
    }

    static RecordFile parse(byte[] bytes) {
        var records = new ArrayList<byte[]>();
        var in = ByteBuffer.wrap(bytes);
        int at = 0;
        while (at < bytes.length) {
            int start = at + HEADER_BYTES;
            if (start > bytes.length) {
                return new RecordFile(records, Ending.TORN);
            }
            if (in.getInt(at + 5) != checksum(bytes, at + 1, 4) || in.getInt(at + 1) < 0) {
                return new RecordFile(records, classifyDamage(bytes, at, start));
            }
            int length = in.getInt(at + 1);
            if (length > bytes.length - start - TRAILER_BYTES) {
                return new RecordFile(records, Ending.TORN);
            }
            int end = start + length;
            if (in.getInt(end) != checksum(bytes, start, length)) {
                return new RecordFile(records, classifyDamage(bytes, at, end + TRAILER_BYTES));
            }
            records.add(Arrays.copyOfRange(bytes, start, end));
            at = end + TRAILER_BYTES;
        }
        return new RecordFile(records, Ending.COMPLETE);
    }

    private static Ending classifyDamage(byte[] bytes, int from, int to) {
        boolean isTorn = bytes[from] == 0 || bytes[to - 1] == 0;
        var zeros = new byte[SECTOR_BYTES];
        for (int at = Math.ceilDiv(from, SECTOR_BYTES) * SECTOR_BYTES;
                at + SECTOR_BYTES <= to;
                at += SECTOR_BYTES) {
            isTorn |= Arrays.equals(bytes, at, at + SECTOR_BYTES, zeros, 0, SECTOR_BYTES);
        }
        return isTorn ? Ending.TORN : Ending.CORRUPT;
    }

    private static int checksum(byte[] bytes, int from, int length) {
        var crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}

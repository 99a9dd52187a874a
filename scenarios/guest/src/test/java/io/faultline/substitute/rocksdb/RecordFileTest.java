package io.faultline.substitute.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.substitute.rocksdb.RecordFile.Ending;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// A manifest may end in a torn record, but must not be rolled back because of a corrupt one.
class RecordFileTest {

    private static final byte[] FIRST_RECORD = {1, 2, 3};
    private static final int SECOND_RECORD_OFFSET = RecordFile.frameRecord(FIRST_RECORD).length;

    private static byte[] twoRecordFile() {
        var payload = new byte[1500];
        Arrays.fill(payload, (byte) 1);
        var second = RecordFile.frameRecord(payload);
        return ByteBuffer.allocate(SECOND_RECORD_OFFSET + second.length)
                .put(RecordFile.frameRecord(FIRST_RECORD))
                .put(second)
                .array();
    }

    private static void assertOnlyFirstRecordSurvives(byte[] bytes, Ending ending) {
        var parsed = RecordFile.parse(bytes);
        assertThat(parsed.records()).containsExactly(FIRST_RECORD);
        assertThat(parsed.ending()).isEqualTo(ending);
    }

    @Test
    void aTruncatedOrZeroedRecordIsTorn() {
        var whole = twoRecordFile();
        assertThat(RecordFile.parse(whole).records()).hasSize(2);
        for (int length = SECOND_RECORD_OFFSET + 1; length < whole.length - 1; length++) {
            var cut = Arrays.copyOf(whole, length);
            assertOnlyFirstRecordSurvives(cut, Ending.TORN);
            assertOnlyFirstRecordSurvives(Arrays.copyOf(cut, whole.length), Ending.TORN);
        }
        Arrays.fill(whole, 512, 1024, (byte) 0);
        assertOnlyFirstRecordSurvives(whole, Ending.TORN);
    }

    @Test
    void aRecordWithAFlippedBitIsCorrupt() {
        for (int offset : new int[] {1, 4, 5, 8, 10, 700, 1510, 1513}) {
            var bytes = twoRecordFile();
            bytes[SECOND_RECORD_OFFSET + offset] ^= 1;
            assertOnlyFirstRecordSurvives(bytes, Ending.CORRUPT);
        }
    }
}

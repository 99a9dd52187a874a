package io.faultline.scenario.campaign;

import io.faultline.report.metric.Samples;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Holds the records that wait for the run of an earlier seed, within a limit on their estimated
/// size. Thousands of short runs can finish while one long run lasts.
final class RecordBuffer {

    private static final int BYTES_PER_RECORD = 2048;
    private static final int BYTES_PER_METRIC = 160;

    /// Beyond [Samples#EXACT] samples, for durations of up to a minute.
    private static final int BYTES_PER_HISTOGRAM = 220_000;

    private final long maxBytes;
    private final Map<RunLog.Key, RunRecord> records = new HashMap<>(); // never iterated
    private long bytes;

    RecordBuffer(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    boolean isFull() {
        return bytes >= maxBytes;
    }

    void add(RunRecord record) {
        if (records.putIfAbsent(RunLog.Key.of(record), record) == null) {
            bytes += sizeOf(record);
        }
    }

    Optional<RunRecord> remove(RunLog.Key key) {
        var record = Optional.ofNullable(records.remove(key));
        record.ifPresent(it -> bytes -= sizeOf(it));
        return record;
    }

    private static long sizeOf(RunRecord record) {
        long size = BYTES_PER_RECORD;
        for (var measurement : record.measurements().values()) {
            size += BYTES_PER_METRIC;
            if (measurement instanceof Samples samples) {
                size +=
                        samples.count() > Samples.EXACT
                                ? BYTES_PER_HISTOGRAM
                                : Long.BYTES * samples.count();
            }
        }
        return size;
    }
}

package io.faultline.model.entity;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/// Counts the calls of neighbouring hosts together. With separate counts for each host, every
/// message of a large system would miss the processor's cache.
final class CallBlock {
    /// More would waste memory where few hosts make calls.
    static final int HOSTS = 32;

    private final SequencedMap<String, CallTable> byMethod = new LinkedHashMap<>();

    /// @param position of the calling host among all
    void add(int position, String method, long nanos) {
        var table = byMethod.get(method);
        if (table == null) {
            table = new CallTable(HOSTS);
            byMethod.put(method, table);
        }
        table.add(position % HOSTS, nanos);
    }

    /// The methods that a host has called.
    Map<String, CallCounts> of(int position) {
        int column = position % HOSTS;
        var counts = new LinkedHashMap<String, CallCounts>();
        byMethod.forEach((method, table) -> {
            if (table.hasCalls(column)) {
                counts.put(method, new CallCounts(table, column));
            }
        });
        return counts;
    }
}

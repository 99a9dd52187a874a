package io.faultline.model.entity;

import java.util.Arrays;
import java.util.BitSet;

/// The number of calls in each second of a run. This type is not part of the supported API.
public final class CallCounts {
    /// The seconds with calls, in ascending order.
    private int[] seconds = new int[16];

    /// The calls up to and including each of those seconds.
    private long[] totals = new long[16];

    private int size;

    /// @param second not before that of the previous call
    void add(int second) {
        if (size == 0 || seconds[size - 1] != second) {
            if (size == seconds.length) {
                seconds = Arrays.copyOf(seconds, 2 * size);
                totals = Arrays.copyOf(totals, 2 * size);
            }
            seconds[size] = second;
            totals[size] = size == 0 ? 0 : totals[size - 1];
            size++;
        }
        totals[size - 1]++;
    }

    /// The seconds with at least one call.
    public BitSet activeSeconds() {
        var active = new BitSet();
        for (int i = 0; i < size; i++) {
            active.set(seconds[i]);
        }
        return active;
    }

    /// The calls from the start of one second to the start of another.
    public long between(int from, int to) {
        return before(to) - before(from);
    }

    private long before(int second) {
        int found = Arrays.binarySearch(seconds, 0, size, second);
        int count = found >= 0 ? found : -found - 1;
        return count == 0 ? 0 : totals[count - 1];
    }
}

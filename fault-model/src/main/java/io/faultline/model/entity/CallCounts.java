package io.faultline.model.entity;

import java.util.Arrays;

/// The number of calls in each second of a run. This type is not part of the supported API.
public final class CallCounts {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// The seconds with calls, in ascending order.
    private int[] seconds = new int[16];

    /// The calls before each of those seconds.
    private long[] totals = new long[16];

    private int size;

    // Most calls change only these, which saves them two cache misses.
    private int lastSecond = -1;
    private long total;

    /// @param nanos not before the time of the previous call
    public void add(long nanos) {
        int second = secondOf(nanos);
        if (second != lastSecond) {
            if (size == seconds.length) {
                seconds = Arrays.copyOf(seconds, 2 * size);
                totals = Arrays.copyOf(totals, 2 * size);
            }
            seconds[size] = second;
            totals[size] = total;
            size++;
            lastSecond = second;
        }
        total++;
    }

    private static int secondOf(long nanos) {
        return (int) (nanos / NANOS_PER_SECOND);
    }

    /// The calls from the start of the second of one time to that of another, in nanoseconds.
    public long between(long from, long to) {
        return before(secondOf(to)) - before(secondOf(from));
    }

    private long before(int second) {
        int found = Arrays.binarySearch(seconds, 0, size, second);
        int count = found >= 0 ? found : -found - 1;
        return count == size ? total : totals[count];
    }
}

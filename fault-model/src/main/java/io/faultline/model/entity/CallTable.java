package io.faultline.model.entity;

import java.util.Arrays;

/// The number of calls of one method in each second of a run, with a column for each caller.
final class CallTable {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final int FIRST_ROWS = 8;

    /// The calls so far.
    private final long[] totals;

    /// The seconds with calls, in ascending order.
    private int[] seconds = new int[FIRST_ROWS];

    /// A row for each of those seconds, with the totals before it.
    private long[] rows;

    private int size;
    private int lastSecond = -1;

    CallTable(int columns) {
        totals = new long[columns];
        rows = new long[FIRST_ROWS * columns];
    }

    /// @param nanos not before the time of the previous call
    void add(int column, long nanos) {
        int second = secondOf(nanos);
        if (second != lastSecond) {
            begin(second);
        }
        totals[column]++;
    }

    private void begin(int second) {
        if (size == seconds.length) {
            seconds = Arrays.copyOf(seconds, 2 * size);
            rows = Arrays.copyOf(rows, 2 * rows.length);
        }
        seconds[size] = second;
        System.arraycopy(totals, 0, rows, size * totals.length, totals.length);
        size++;
        lastSecond = second;
    }

    private static int secondOf(long nanos) {
        return (int) (nanos / NANOS_PER_SECOND);
    }

    boolean hasCalls(int column) {
        return totals[column] > 0;
    }

    /// The calls before the start of the second of a time.
    long before(int column, long nanos) {
        int found = Arrays.binarySearch(seconds, 0, size, secondOf(nanos));
        int row = found >= 0 ? found : -found - 1;
        return row == size ? totals[column] : rows[row * totals.length + column];
    }
}

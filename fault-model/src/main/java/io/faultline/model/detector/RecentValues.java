package io.faultline.model.detector;

/// A sliding window over a series, such as heartbeat intervals, with its running mean and standard
/// deviation.
///
/// The sum is in whole nanoseconds, so the mean stays exact however many values pass through.
final class RecentValues {

    private final long[] values;
    private int size;
    private int nextIndex;
    private long referenceValue;
    private long sum;
    private double sumOfSquares;

    /// @param most the size of the window
    RecentValues(int most) {
        this.values = new long[most];
    }

    void clear() {
        size = 0;
        nextIndex = 0;
        sum = 0;
        sumOfSquares = 0;
    }

    void add(long value) {
        if (size == 0) {
            referenceValue = value;
        }
        long difference = value - referenceValue;
        if (size == values.length) {
            long oldest = values[nextIndex];
            sum -= oldest;
            sumOfSquares -= (double) oldest * oldest;
        } else {
            size++;
        }
        values[nextIndex] = difference;
        nextIndex = (nextIndex + 1) % values.length;
        sum += difference;
        sumOfSquares += (double) difference * difference;
    }

    double mean() {
        return referenceValue + (double) sum / size;
    }

    /// The population standard deviation.
    double standardDeviation() {
        double mean = (double) sum / size;
        return Math.sqrt(Math.max(0, sumOfSquares / size - mean * mean));
    }
}

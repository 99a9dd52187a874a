package io.faultline.kernel.statistics;

import java.util.Arrays;
import java.util.Locale;

/// A histogram with bins of equal width, plus underflow and overflow counts, for simulation output.
/// Stores only counts, so memory use is constant.
///
/// ```java
/// var stays = new Frequencies(0, 5, 12);   // 0 to 5, 5 to 10, …, 55 to 60 minutes
/// stays.add(minutes);
/// System.out.println(stays);
/// ```
public final class Frequencies {

    private static final int MAX_BAR_WIDTH = 50;

    private final double lowerBound;
    private final double binWidth;
    private final long[] binCounts;
    private long below;
    private long above;

    /// @param lowerBound the lower edge of the first bin
    /// @param binWidth the width of each bin; more than 0
    /// @param classes the number of bins
    public Frequencies(double lowerBound, double binWidth, int classes) {
        if (!(binWidth > 0) || !Double.isFinite(lowerBound + binWidth * classes) || classes < 1) {
            throw new IllegalArgumentException(
                    "a histogram must have at least one bin and a positive bin width; got %s bins of width %s starting at %s"
                            .formatted(classes, binWidth, lowerBound));
        }
        this.lowerBound = lowerBound;
        this.binWidth = binWidth;
        this.binCounts = new long[classes];
    }

    public void add(double value) {
        double range = Math.floor((value - lowerBound) / binWidth);
        if (range < 0) {
            below++;
        } else if (range < binCounts.length) {
            binCounts[(int) range]++;
        } else if (range >= binCounts.length) {
            above++;
        } else {
            throw new IllegalArgumentException("a value must be a number; got " + value);
        }
    }

    /// The number of bins.
    public int classes() {
        return binCounts.length;
    }

    /// The lower edge of a bin; for an index equal to the number of bins, the last upper edge.
    public double start(int range) {
        return lowerBound + range * binWidth;
    }

    /// The number of values in a bin, including its lower edge and excluding its upper edge.
    public long count(int range) {
        return binCounts[range];
    }

    /// The number of values below the first bin.
    public long below() {
        return below;
    }

    /// The number of values beyond the last bin.
    public long above() {
        return above;
    }

    /// The number of all values.
    public long total() {
        return below + Arrays.stream(binCounts).sum() + above;
    }

    /// A text bar chart with one line per bin.
    @Override
    public String toString() {
        long most =
                Math.max(
                        1,
                        Math.max(Math.max(below, above), Arrays.stream(binCounts).max().orElse(0)));
        var text = new StringBuilder();
        if (below > 0) {
            appendBar(text, "less", below, most);
        }
        for (int i = 0; i < binCounts.length; i++) {
            appendBar(text, String.format(Locale.ROOT, "%.4g", start(i)), binCounts[i], most);
        }
        if (above > 0) {
            appendBar(text, "more", above, most);
        }
        return text.toString();
    }

    private static void appendBar(StringBuilder text, String label, long count, long most) {
        var bar = "#".repeat((int) Math.ceilDiv(count * MAX_BAR_WIDTH, most));
        text.append(String.format(Locale.ROOT, "%10s %9d %s", label, count, bar).stripTrailing())
                .append('\n');
    }
}

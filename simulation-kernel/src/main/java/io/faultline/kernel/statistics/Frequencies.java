package io.faultline.kernel.statistics;

import java.util.Arrays;
import java.util.Locale;

/// A histogram: how many values fall into each of some ranges of equal width. Keeps no values, so
/// there may be any number of them.
///
/// ```java
/// var stays = new Frequencies(0, 5, 12);   // 0 to 5, 5 to 10, …, 55 to 60 minutes
/// stays.add(minutes);
/// System.out.println(stays);
/// ```
public final class Frequencies {

    private static final int WIDEST_BAR = 50;

    private final double from;
    private final double width;
    private final long[] counts;
    private long below;
    private long above;

    /// @param from where the first range begins
    /// @param width of each range; more than 0
    /// @param classes how many ranges there are
    public Frequencies(double from, double width, int classes) {
        if (!(width > 0) || !Double.isFinite(from + width * classes) || classes < 1) {
            throw new IllegalArgumentException(
                    "a histogram must have at least one bin and a positive bin width; got %s bins of width %s starting at %s"
                            .formatted(classes, width, from));
        }
        this.from = from;
        this.width = width;
        this.counts = new long[classes];
    }

    public void add(double value) {
        double range = Math.floor((value - from) / width);
        if (range < 0) {
            below++;
        } else if (range < counts.length) {
            counts[(int) range]++;
        } else if (range >= counts.length) {
            above++;
        } else {
            throw new IllegalArgumentException("a value must be a number; got " + value);
        }
    }

    /// How many ranges there are.
    public int classes() {
        return counts.length;
    }

    /// Where a range begins; the end of the last one for the number of ranges.
    public double start(int range) {
        return from + range * width;
    }

    /// How many values are in a range, its beginning included and its end not.
    public long count(int range) {
        return counts[range];
    }

    /// How many values are less than the first range has.
    public long below() {
        return below;
    }

    /// How many values are greater than the last range has.
    public long above() {
        return above;
    }

    /// How many values there are.
    public long total() {
        return below + Arrays.stream(counts).sum() + above;
    }

    /// A line for each range, with a bar.
    @Override
    public String toString() {
        long most =
                Math.max(
                        1, Math.max(Math.max(below, above), Arrays.stream(counts).max().orElse(0)));
        var text = new StringBuilder();
        if (below > 0) {
            line(text, "less", below, most);
        }
        for (int i = 0; i < counts.length; i++) {
            line(text, String.format(Locale.ROOT, "%.4g", start(i)), counts[i], most);
        }
        if (above > 0) {
            line(text, "more", above, most);
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String label, long count, long most) {
        var bar = "#".repeat((int) Math.ceilDiv(count * WIDEST_BAR, most));
        text.append(String.format(Locale.ROOT, "%10s %9d %s", label, count, bar).stripTrailing())
                .append('\n');
    }
}

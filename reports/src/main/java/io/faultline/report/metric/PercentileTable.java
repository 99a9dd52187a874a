package io.faultline.report.metric;

import org.HdrHistogram.Histogram;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats latency samples as HdrHistogram's percentile distribution table, in milliseconds. The
/// library scans all histogram buckets five times per table; this class works from the samples
/// directly, which is faster.
public final class PercentileTable {

    private static final int STEPS_PER_HALVING = 5;
    private static final double HUNDRED_PERCENT = 100;
    private static final double NANOS_PER_MILLI = 1e6;

    /// The limit below which a double holds a time in milliseconds with nanosecond precision.
    private static final long MAX_EXACT_NANOS = 1_000_000_000_000_000L;

    /// Used only to round values to the library's resolution. Nothing is recorded in it.
    private static final Histogram ROUNDING_HISTOGRAM = new Histogram(3);

    private static final int SUB_BUCKETS = 2048;
    private static final int SUB_BUCKET_BITS = 11;

    /// The percentiles that get a row. Extended on demand and shared by all tables.
    private final List<Level> percentileLevels = new ArrayList<>(List.of(Level.of(0)));

    /// @param percent the percentile
    /// @param fractionText the percentile as a formatted fraction
    /// @param inverseTailText the formatted value of 1 / (1 - fraction)
    private record Level(double percent, String fractionText, String inverseTailText) {

        static Level of(double percent) {
            double share = percent / HUNDRED_PERCENT;
            return new Level(
                    percent,
                    String.format(Locale.US, " %2.12f ", share),
                    String.format(Locale.US, " %14.2f\n", 1 / (1 - share)));
        }

        /// The step size halves whenever the distance to 100% has halved.
        Level next() {
            long halvings =
                    (long) (Math.log(HUNDRED_PERCENT / (HUNDRED_PERCENT - percent)) / Math.log(2))
                            + 1;
            return of(
                    percent + HUNDRED_PERCENT / (STEPS_PER_HALVING * (long) Math.pow(2, halvings)));
        }
    }

    /// The number of samples that round to one histogram value.
    private record Count(long value, long count) {}

    /// Formats the table. There must be at least one sample.
    public String formatTable(Samples samples) {
        var counts = new ArrayList<Count>();
        samples.forEach((nanos, count) -> {
            long value = ROUNDING_HISTOGRAM.highestEquivalentValue(nanos);
            boolean isKnown = !counts.isEmpty() && counts.getLast().value == value;
            counts.add(new Count(value, isKnown ? counts.removeLast().count + count : count));
        });
        var table = new StringBuilder();
        table.append("       Value     Percentile TotalCount 1/(1-Percentile)\n\n");
        appendRows(counts, samples.count(), table);
        double mean = 0;
        for (var it : counts) {
            mean += ROUNDING_HISTOGRAM.medianEquivalentValue(it.value) * (double) it.count;
        }
        mean /= samples.count();
        double squares = 0;
        for (var it : counts) {
            double deviation = ROUNDING_HISTOGRAM.medianEquivalentValue(it.value) - mean;
            squares += deviation * deviation * it.count;
        }
        long most = counts.getLast().value;
        return table.append(
                        String.format(
                                Locale.US,
                                "#[Mean    = %12.3f, StdDeviation   = %12.3f]\n",
                                mean / NANOS_PER_MILLI,
                                Math.sqrt(squares / samples.count()) / NANOS_PER_MILLI))
                .append("#[Max     = ")
                .append(padded(12, formatMillis(most)))
                .append(", Total count    = ")
                .append(padded(12, Long.toString(samples.count())))
                .append("]\n#[Buckets = ")
                .append(padded(12, Integer.toString(bucketCount(most))))
                .append(", SubBuckets     = ")
                .append(padded(12, Integer.toString(SUB_BUCKETS)))
                .append("]\n")
                .toString();
    }

    private void appendRows(List<Count> counts, long all, StringBuilder table) {
        int due = 0;
        long count = 0;
        for (var it : counts) {
            count += it.count;
            while (HUNDRED_PERCENT * count / all >= levelAt(due).percent) {
                var begin = padded(12, formatMillis(it.value));
                var counted = padded(10, Long.toString(count));
                var level = levelAt(due++);
                table.append(begin)
                        .append(level.fractionText)
                        .append(counted)
                        .append(level.inverseTailText);
                if (count == all) {
                    table.append(begin).append(" 1.000000000000 ").append(counted).append('\n');
                    return;
                }
            }
        }
    }

    private Level levelAt(int index) {
        if (index == percentileLevels.size()) {
            percentileLevels.add(percentileLevels.getLast().next());
        }
        return percentileLevels.get(index);
    }

    /// Returns the number of power-of-two buckets needed to cover a value.
    private static int bucketCount(long value) {
        return Math.max(1, Long.SIZE - Long.numberOfLeadingZeros(value) - SUB_BUCKET_BITS + 1);
    }

    private static String formatMillis(long nanos) {
        if (nanos >= MAX_EXACT_NANOS) {
            return String.format(Locale.US, "%.3f", nanos / NANOS_PER_MILLI);
        }
        long micros = (nanos + 500) / 1000;
        var rest = Long.toString(1000 + micros % 1000);
        return micros / 1000 + "." + rest.substring(1);
    }

    private static String padded(int width, String text) {
        return " ".repeat(Math.max(0, width - text.length())) + text;
    }
}

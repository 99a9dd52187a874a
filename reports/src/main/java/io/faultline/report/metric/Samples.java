package io.faultline.report.metric;

import org.HdrHistogram.Histogram;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// Spans of virtual time in nanoseconds, and the statistics of their distribution.
///
/// Count, minimum, maximum and mean are exact. Percentiles are exact, too, up to [#EXACT] samples;
/// beyond that they come from an HdrHistogram of three significant digits, that is, within 0.1 %.
/// What is recorded or merged in which order makes no difference. Several threads may read samples
/// to which none is added any more.
public final class Samples implements Measurement {

    /// Up to so many samples are kept one by one.
    public static final int EXACT = 1024;

    private static final int DIGITS = 3;
    private static final int MAX_NUMBER_BYTES = 9;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private long count;
    private long min = Long.MAX_VALUE;
    private long max;

    // The sum, in two parts: a million waits of some hours do not fit into one long.
    private long sumSeconds;
    private long sumNanos;

    // All samples, up to EXACT of them; afterwards they are in the histogram.
    private long[] exact = new long[8];
    private Histogram histogram;

    /// Made when it is first needed, and dropped with the next sample.
    private Steps steps;

    /// The distribution function. It never changes, so that several threads can read the samples.
    ///
    /// @param values those that occur, ascending, as [#counts] has them
    /// @param upTo how many samples there are up to each of them
    private record Steps(long[] values, long[] upTo) {
        long count(int step) {
            return upTo[step] - (step == 0 ? 0 : upTo[step - 1]);
        }

        /// @param rank of a sample, the smallest being 1
        long value(long rank) {
            int step = Arrays.binarySearch(upTo, rank);
            return values[step >= 0 ? step : -step - 1];
        }
    }

    /// Is told how often there is which sample.
    @FunctionalInterface
    public interface Counted {
        void accept(long nanos, long count);
    }

    /// Samples with the given values.
    public static Samples of(long... nanos) {
        var samples = new Samples();
        for (long value : nanos) {
            samples.add(value);
        }
        return samples;
    }

    static Samples merge(List<Samples> parts) {
        var all = new Samples();
        parts.forEach(all::add);
        return all;
    }

    /// Adds one sample.
    ///
    /// @param nanos zero or more
    void add(long nanos) {
        if (nanos < 0) {
            throw new IllegalArgumentException(
                    "a duration must not be negative; got " + nanos + "ns");
        }
        steps = null;
        count++;
        min = Math.min(min, nanos);
        max = Math.max(max, nanos);
        addToSum(nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND);
        if (count <= EXACT) {
            keep(nanos);
        } else {
            spill();
            histogram.recordValue(nanos);
        }
    }

    /// Adds all samples of another distribution.
    void add(Samples other) {
        if (other.count <= EXACT) {
            for (int i = 0; i < other.count; i++) {
                add(other.exact[i]);
            }
            return;
        }
        steps = null;
        spill();
        // It grows as for a single sample, so its range does not depend on the order of merging.
        histogram.recordValueWithCount(other.max, 0);
        histogram.add(other.histogram);
        count += other.count;
        min = Math.min(min, other.min);
        max = Math.max(max, other.max);
        addToSum(other.sumSeconds, other.sumNanos);
    }

    private void addToSum(long seconds, long nanos) {
        sumNanos += nanos;
        sumSeconds += seconds + sumNanos / NANOS_PER_SECOND;
        sumNanos %= NANOS_PER_SECOND;
    }

    private void keep(long nanos) {
        int index = (int) count - 1;
        if (index == exact.length) {
            exact = Arrays.copyOf(exact, Math.min(2 * index, EXACT));
        }
        exact[index] = nanos;
    }

    /// Moves the samples kept one by one into the histogram.
    private void spill() {
        if (histogram == null) {
            histogram = histogramOfExact();
            exact = null;
        }
    }

    private Histogram histogramOfExact() {
        var copy = new Histogram(DIGITS);
        int kept = (int) Math.min(count, EXACT);
        long most = 0;
        for (int i = 0; i < kept; i++) {
            most = Math.max(most, exact[i]);
        }
        copy.recordValueWithCount(most, 0); // It grows once, and not again and again.
        for (int i = 0; i < kept; i++) {
            copy.recordValue(exact[i]);
        }
        return copy;
    }

    /// Everything that is known of the samples, in a few bytes; equal samples make equal bytes, in
    /// whatever order they came. [#decode] reads them.
    public byte[] encode() {
        var all = steps();
        var bytes =
                ByteBuffer.allocate(
                        MAX_NUMBER_BYTES
                                * (5 + (histogram == null ? (int) count : 2 * all.values.length)));
        put(bytes, count);
        if (histogram == null) {
            for (int i = 0; i < all.values.length; i++) {
                put(bytes, all.values[i] - (i == 0 ? 0 : all.values[i - 1]));
                for (long repeats = all.count(i) - 1; repeats > 0; repeats--) {
                    put(bytes, 0);
                }
            }
            return Arrays.copyOf(bytes.array(), bytes.position());
        }
        put(bytes, min);
        put(bytes, max);
        put(bytes, sumSeconds);
        put(bytes, sumNanos);
        long before = 0;
        for (int i = 0; i < all.values.length; i++) {
            put(bytes, all.values[i] - before);
            put(bytes, all.count(i));
            before = all.values[i];
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /// Reads what [#encode] has written.
    public static Samples decode(byte[] encoded) {
        var bytes = ByteBuffer.wrap(encoded);
        var samples = new Samples();
        long count = get(bytes);
        long value = 0;
        if (count <= EXACT) {
            while (bytes.hasRemaining()) {
                value += get(bytes);
                samples.add(value);
            }
            return samples;
        }
        samples.spill();
        samples.count = count;
        samples.min = get(bytes);
        samples.max = get(bytes);
        samples.sumSeconds = get(bytes);
        samples.sumNanos = get(bytes);
        while (bytes.hasRemaining()) {
            value += get(bytes);
            samples.histogram.recordValueWithCount(value, get(bytes));
        }
        return samples;
    }

    /// Seven bits a byte, the lowest first.
    private static void put(ByteBuffer bytes, long number) {
        long rest = number;
        while (rest > 0x7f) {
            bytes.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        bytes.put((byte) rest);
    }

    private static long get(ByteBuffer bytes) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes.get();
            number |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }

    /// How often there is which sample, in nanoseconds; beyond [#EXACT] samples, the largest value
    /// that an HdrHistogram does not tell from it.
    public SortedMap<Long, Long> counts() {
        var counts = new TreeMap<Long, Long>();
        forEach(counts::put);
        return counts;
    }

    /// Goes through the [#counts], ascending.
    public void forEach(Counted reader) {
        var all = steps();
        for (int i = 0; i < all.values.length; i++) {
            reader.accept(all.values[i], all.count(i));
        }
    }

    private Steps steps() {
        var known = steps;
        if (known == null) {
            known = histogram == null ? stepsOfExact() : stepsOfHistogram();
            steps = known;
        }
        return known;
    }

    private Steps stepsOfExact() {
        var values = Arrays.copyOf(exact, (int) count);
        Arrays.sort(values);
        var upTo = new long[values.length];
        int size = 0;
        for (int i = 0; i < values.length; i++) {
            if (i + 1 == values.length || values[i + 1] != values[i]) {
                values[size] = values[i];
                upTo[size++] = i + 1;
            }
        }
        return new Steps(Arrays.copyOf(values, size), Arrays.copyOf(upTo, size));
    }

    /// From the smallest sample on: the iterators of the library begin at 0, and most of a
    /// histogram of nanoseconds lies below its samples.
    private Steps stepsOfHistogram() {
        var values = LongStream.builder();
        var upTo = LongStream.builder();
        long seen = 0;
        long value = min - 1;
        while (seen < count && value < max) {
            value = histogram.highestEquivalentValue(value + 1);
            long here = histogram.getCountAtValue(value);
            if (here > 0) {
                seen += here;
                values.add(value);
                upTo.add(seen);
            }
        }
        return new Steps(values.build().toArray(), upTo.build().toArray());
    }

    /// The standard deviation of the distribution that the samples were drawn from, if they are
    /// independent; nothing of fewer than two. Exact up to [#EXACT] samples, and beyond that as
    /// exact as the histogram.
    public OptionalDouble deviation() {
        if (count < 2) {
            return OptionalDouble.empty();
        }
        double mean = mean();
        double squares = 0;
        var all = steps();
        for (int i = 0; i < all.values.length; i++) {
            double value =
                    histogram == null
                            ? all.values[i]
                            : histogram.medianEquivalentValue(all.values[i]);
            squares += all.count(i) * (value - mean) * (value - mean);
        }
        return OptionalDouble.of(Math.sqrt(squares / (count - 1)));
    }

    /// A copy of the distribution, to be written or merged by other tools.
    public Histogram histogram() {
        return histogram != null ? histogram.copy() : histogramOfExact();
    }

    public long count() {
        return count;
    }

    @Override
    public boolean isEmpty() {
        return count == 0;
    }

    @Override
    public OptionalDouble value(Statistic statistic) {
        if (statistic == Statistic.Plain.COUNT) {
            return OptionalDouble.of(count);
        }
        if (statistic == Statistic.Plain.TOTAL) {
            return OptionalDouble.of(total());
        }
        if (count == 0) {
            return OptionalDouble.empty();
        }
        return switch (statistic) {
            case Statistic.Plain plain ->
                    switch (plain) {
                        case MIN -> OptionalDouble.of(min);
                        case MAX -> OptionalDouble.of(max);
                        case MEAN -> OptionalDouble.of(mean());
                        case COUNT, TOTAL, VALUE -> OptionalDouble.empty();
                    };
            case Statistic.Percentile(double percent) -> OptionalDouble.of(percentile(percent));
        };
    }

    /// The smallest sample that at least `percent` of the samples do not exceed.
    ///
    /// @throws IllegalStateException if there is no sample
    public long percentile(double percent) {
        if (count == 0) {
            throw new IllegalStateException("a percentile requires at least one sample");
        }
        if (percent == 0) {
            return min;
        }
        if (percent == 100) {
            return max;
        }
        // 99.9 % of 1000 is 999, and not the 999.0000000000001 of floating point. The rank in a
        // histogram is rounded as HdrHistogram does it, so that its tools give the same figures.
        double rank =
                histogram == null
                        ? Math.nextDown(percent / 100 * count)
                        : Math.nextDown(percent) * count / 100;
        return Math.min(steps().value(Math.clamp((long) Math.ceil(rank), 1, count)), max);
    }

    private double mean() {
        return total() / count;
    }

    private double total() {
        return (double) sumSeconds * NANOS_PER_SECOND + sumNanos;
    }

    @Override
    public String toString() {
        return count == 0 ? "no samples" : count + " samples in [" + min + "ns, " + max + "ns]";
    }
}

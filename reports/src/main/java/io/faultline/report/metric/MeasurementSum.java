package io.faultline.report.metric;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/// Adds up the measurements of one metric, a run at a time. Their order does not matter.
public final class MeasurementSum {

    private Measurement sum;

    public MeasurementSum(Measurement first) {
        sum = copyOf(first);
    }

    /// @param next of the same kind as the first
    public void add(Measurement next) {
        sum =
                switch (sum) {
                    case Samples samples -> {
                        samples.add((Samples) next);
                        yield samples;
                    }
                    case Tally(long count) -> new Tally(count + ((Tally) next).count());
                    case Most(long number) -> new Most(Math.max(number, ((Most) next).number()));
                    case Ratio(long hits, long of) -> {
                        var other = (Ratio) next;
                        yield new Ratio(hits + other.hits(), of + other.of());
                    }
                    case Frequency(long count, long micros) -> {
                        var other = (Frequency) next;
                        yield new Frequency(count + other.count(), micros + other.micros());
                    }
                };
    }

    /// The sum so far, which is no copy: samples change with the next addition.
    public Measurement total() {
        return sum;
    }

    private static Measurement copyOf(Measurement measurement) {
        if (measurement instanceof Samples samples) {
            var copy = new Samples();
            copy.add(samples);
            return copy;
        }
        return measurement;
    }

    /// Writes a measurement whole, so that a sum can go on from it.
    public static void write(Measurement measurement, DataOutput out) throws IOException {
        switch (measurement) {
            case Samples samples -> {
                var bytes = samples.encode();
                out.writeUTF(Metric.Family.LATENCY.name());
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Tally(long count) -> write(out, Metric.Family.COUNT, count);
            case Most(long number) -> write(out, Metric.Family.PEAK, number);
            case Ratio(long hits, long of) -> write(out, Metric.Family.SHARE, hits, of);
            case Frequency(long count, long micros) ->
                    write(out, Metric.Family.RATE, count, micros);
        }
    }

    private static void write(DataOutput out, Metric.Family family, long... numbers)
            throws IOException {
        out.writeUTF(family.name());
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    /// Reads what [#write(Measurement, DataOutput)] has written.
    public static Measurement read(DataInput in) throws IOException {
        return switch (Metric.Family.valueOf(in.readUTF())) {
            case LATENCY -> {
                var bytes = new byte[in.readInt()];
                in.readFully(bytes);
                yield Samples.decode(bytes);
            }
            case COUNT -> new Tally(in.readLong());
            case PEAK -> new Most(in.readLong());
            case SHARE -> new Ratio(in.readLong(), in.readLong());
            case RATE -> new Frequency(in.readLong(), in.readLong());
        };
    }
}

package io.faultline.scenario.search;

import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.MeasurementSum;
import io.faultline.report.metric.Samples;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Optional;

/// Adds up one metric over runs: its total, and its [MetricDistribution]. The order of the runs
/// does not matter.
final class MetricSum {

    private final MeasurementSum total;
    private final MeasurementSum valuesOfRuns = new MeasurementSum(Samples.of());

    /// The highest value of a run; negative until one has measured something.
    private long most = -1;

    private long seedOfMost;

    private MetricSum(Measurement total) {
        this.total = new MeasurementSum(total);
    }

    /// The sum of one run.
    MetricSum(long seed, Measurement found) {
        this(found);
        addValueOf(seed, found);
    }

    void add(long seed, Measurement found) {
        total.add(found);
        addValueOf(seed, found);
    }

    private void addValueOf(long seed, Measurement found) {
        if (!found.isEmpty()) {
            long value = MetricDistribution.valueOf(found);
            addValues(Samples.of(value), value, seed);
        }
    }

    private void addValues(Measurement values, long highest, long seed) {
        valuesOfRuns.add(values);
        if (highest > most || highest == most && seed < seedOfMost) {
            most = highest;
            seedOfMost = seed;
        }
    }

    void addAll(MetricSum other) {
        total.add(other.total());
        addValues(other.valuesOfRuns.total(), other.most, other.seedOfMost);
    }

    MetricSum copy() {
        var copy = new MetricSum(total());
        copy.addValues(valuesOfRuns.total(), most, seedOfMost);
        return copy;
    }

    /// Like the distribution, it is valid until the next addition.
    Measurement total() {
        return total.total();
    }

    /// Empty if no run measured anything.
    Optional<MetricDistribution> distribution() {
        if (most < 0) {
            return Optional.empty();
        }
        return Optional.of(
                new MetricDistribution(
                        MetricDistribution.scale(total()),
                        (Samples) valuesOfRuns.total(),
                        most,
                        seedOfMost));
    }

    void writeTo(DataOutput out) throws IOException {
        MeasurementSum.write(total(), out);
        MeasurementSum.write(valuesOfRuns.total(), out);
        out.writeLong(most);
        out.writeLong(seedOfMost);
    }

    static MetricSum readFrom(DataInput in) throws IOException {
        var sum = new MetricSum(MeasurementSum.read(in));
        sum.addValues(MeasurementSum.read(in), in.readLong(), in.readLong());
        return sum;
    }
}

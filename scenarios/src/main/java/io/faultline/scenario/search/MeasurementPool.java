package io.faultline.scenario.search;

import io.faultline.report.impact.Impact;
import io.faultline.report.impact.ImpactDistribution;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Metric;
import io.faultline.scenario.campaign.RunRecord;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// The measurements and the impact of a set of runs, added up. It does not depend on their order.
public final class MeasurementPool {

    /// Impacts are merged in batches, because a merge copies all histograms.
    private static final int IMPACT_BATCH_SIZE = 256;

    private final SeedSet seeds = new SeedSet();
    private final Map<String, MetricSum> sums = new HashMap<>(); // sorted before it is shown
    private final List<ImpactDistribution> impacts = new ArrayList<>();
    private long checksum;

    MeasurementPool() {
        // Only a search makes one.
    }

    /// Adds a run that is not yet in the pool.
    ///
    /// @param isPooled selects its metrics by name
    void add(RunRecord run, Predicate<String> isPooled) {
        seeds.add(run.seed());
        checksum += checksumOf(run);
        for (var metric : run.measurements().entrySet()) {
            var sum = sums.get(metric.getKey());
            if (sum != null) {
                sum.add(run.seed(), metric.getValue());
            } else if (isPooled.test(metric.getKey())) {
                sums.put(metric.getKey(), new MetricSum(run.seed(), metric.getValue()));
            }
        }
    }

    void addImpact(long seed, Impact impact) {
        impacts.add(ImpactDistribution.of(seed, impact));
        if (impacts.size() >= IMPACT_BATCH_SIZE) {
            impact();
        }
    }

    /// Adds a pool of other runs, or of other metrics.
    void addAll(MeasurementPool other) {
        seeds.addAll(other.seeds);
        checksum += other.checksum;
        other.sums.forEach((name, theirs) -> {
            var ours = sums.get(name);
            if (ours == null) {
                sums.put(name, theirs.copy());
            } else {
                ours.addAll(theirs);
            }
        });
        impacts.add(other.impact());
    }

    MeasurementPool copy() {
        var copy = new MeasurementPool();
        copy.addAll(this);
        return copy;
    }

    SeedSet seeds() {
        return seeds;
    }

    /// The sum of [#checksumOf] its runs, which tells whether a log has the same runs.
    long checksum() {
        return checksum;
    }

    static long checksumOf(RunRecord run) {
        return run.eventHash() + run.fingerprint().hashCode();
    }

    ImpactDistribution impact() {
        var all = ImpactDistribution.merge(impacts);
        impacts.clear();
        impacts.add(all);
        return all;
    }

    /// Like the distributions, they are valid until the next addition.
    SequencedMap<String, Measurement> totals() {
        var totals = new LinkedHashMap<String, Measurement>();
        names().forEach(name -> totals.put(name, sums.get(name).total()));
        return totals;
    }

    SequencedMap<String, MetricDistribution> distributions() {
        var all = new LinkedHashMap<String, MetricDistribution>();
        for (var name : names()) {
            sums.get(name).distribution().ifPresent(it -> all.put(name, it));
        }
        return all;
    }

    /// In the order of [Metric#all], each metric before its parts, and custom metrics last.
    List<String> names() {
        var ranks = new HashMap<String, Integer>(); // looked up, never iterated
        Metric.all().forEach(metric -> ranks.putIfAbsent(metric.key(), ranks.size()));
        return sums.keySet().stream()
                .sorted(
                        Comparator.comparingInt((String name) ->
                                        ranks.getOrDefault(metricOf(name), ranks.size()))
                                .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static String metricOf(String name) {
        int tags = name.indexOf('{');
        return tags < 0 ? name : name.substring(0, tags);
    }

    void writeTo(DataOutput out) throws IOException {
        seeds.writeTo(out);
        out.writeLong(checksum);
        out.writeInt(sums.size());
        for (var name : names()) {
            out.writeUTF(name);
            sums.get(name).writeTo(out);
        }
        impact().writeTo(out);
    }

    static MeasurementPool readFrom(DataInput in) throws IOException {
        var pool = new MeasurementPool();
        pool.seeds.addAll(SeedSet.readFrom(in));
        pool.checksum = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            pool.sums.put(in.readUTF(), MetricSum.readFrom(in));
        }
        pool.impacts.add(ImpactDistribution.readFrom(in));
        return pool;
    }
}

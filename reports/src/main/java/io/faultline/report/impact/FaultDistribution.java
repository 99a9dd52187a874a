package io.faultline.report.impact;

import io.faultline.model.Kind;
import io.faultline.report.json.JsonObject;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.MeasurementSum;
import io.faultline.report.metric.Samples;
import io.faultline.report.text.Quantity;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/// The distribution of one fault's impact over many runs. Each run's [FaultImpact] (a row) adds one
/// sample to each component.
///
/// @param target the fault's target; empty unless it is the same in all runs
/// @param detectionTimes the longest time to detection, in the rows where the fault was detected
/// @param timeToServiceBack for each way in which service returned, the time that it took; 0 where
///   no time applies
/// @param unavailableShards how many shards were unavailable
/// @param longestOutage the longest outage
/// @param longestLeaderless the longest time without a leader, in the rows that lost one
/// @param failedRequests how many requests failed
/// @param lossCount the number of rows with data loss
/// @param dataLoss the total data loss
record FaultDistribution(
        String target,
        Samples detectionTimes,
        Map<ServiceBack, Samples> timeToServiceBack,
        Samples unavailableShards,
        Samples longestOutage,
        Samples longestLeaderless,
        Samples failedRequests,
        long lossCount,
        DataLoss dataLoss) {

    static FaultDistribution of(FaultImpact row) {
        return new FaultDistribution(
                row.sharedWith().isPresent() ? "" : row.target(),
                toSamples(row.detectedMax()),
                Map.of(
                        row.serviceBack(),
                        Samples.of(row.serviceBackAfter().orElse(Duration.ZERO).toNanos())),
                Samples.of(row.shards()),
                Samples.of(row.longestOutage().toNanos()),
                toSamples(row.leaderless()),
                Samples.of(row.failedRequests()),
                row.lost().isNone() ? 0 : 1,
                row.lost());
    }

    private static Samples toSamples(Optional<Duration> span) {
        return span.map(it -> Samples.of(it.toNanos())).orElseGet(Samples::of);
    }

    static FaultDistribution merge(List<FaultDistribution> all) {
        var back = new EnumMap<ServiceBack, Samples>(ServiceBack.class);
        for (var how : ServiceBack.values()) {
            var those = all.stream().filter(it -> it.timeToServiceBack.containsKey(how)).toList();
            if (!those.isEmpty()) {
                back.put(how, mergeComponent(those, it -> it.timeToServiceBack.get(how)));
            }
        }
        var target = all.getFirst().target;
        return new FaultDistribution(
                all.stream().allMatch(it -> it.target.equals(target)) ? target : "",
                mergeComponent(all, FaultDistribution::detectionTimes),
                back,
                mergeComponent(all, FaultDistribution::unavailableShards),
                mergeComponent(all, FaultDistribution::longestOutage),
                mergeComponent(all, FaultDistribution::longestLeaderless),
                mergeComponent(all, FaultDistribution::failedRequests),
                all.stream().mapToLong(FaultDistribution::lossCount).sum(),
                all.stream()
                        .map(FaultDistribution::dataLoss)
                        .reduce(DataLoss.NONE, DataLoss::plus));
    }

    static <T> Samples mergeComponent(List<T> all, Function<T, Measurement> part) {
        return (Samples) Measurement.merge(all.stream().map(part).toList());
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeUTF(target);
        out.writeInt(timeToServiceBack.size());
        for (var way : timeToServiceBack.entrySet()) {
            out.writeUTF(way.getKey().name());
            MeasurementSum.write(way.getValue(), out);
        }
        for (var samples :
                List.of(
                        detectionTimes,
                        unavailableShards,
                        longestOutage,
                        longestLeaderless,
                        failedRequests)) {
            MeasurementSum.write(samples, out);
        }
        out.writeLong(lossCount);
        out.writeLong(dataLoss.buckets());
        out.writeLong(dataLoss.keys());
        out.writeLong(dataLoss.acknowledged());
        out.writeLong(dataLoss.writes().toNanos());
        out.writeLong(dataLoss.work().toNanos());
    }

    static FaultDistribution readFrom(DataInput in) throws IOException {
        var target = in.readUTF();
        var back = new EnumMap<ServiceBack, Samples>(ServiceBack.class);
        for (int left = in.readInt(); left > 0; left--) {
            back.put(ServiceBack.valueOf(in.readUTF()), readSamples(in));
        }
        return new FaultDistribution(
                target,
                readSamples(in),
                back,
                readSamples(in),
                readSamples(in),
                readSamples(in),
                readSamples(in),
                in.readLong(),
                new DataLoss(
                        in.readLong(),
                        in.readLong(),
                        in.readLong(),
                        Duration.ofNanos(in.readLong()),
                        Duration.ofNanos(in.readLong())));
    }

    static Samples readSamples(DataInput in) throws IOException {
        return (Samples) MeasurementSum.read(in);
    }

    private long sampleCount() {
        return unavailableShards.count();
    }

    /// The cell shows the worst way in which service came back, and a note counts all of them.
    ImpactTable.Row toTableRow(Optional<Integer> fault, String kind, boolean hasRequests) {
        var worst = Collections.max(timeToServiceBack.keySet());
        var notes = new ArrayList<String>();
        if (!detectionTimes.isEmpty() && detectionTimes.count() < sampleCount()) {
            notes.add("detected " + formatFrequency(detectionTimes.count()));
        }
        if (timeToServiceBack.size() > 1) {
            notes.add(
                    timeToServiceBack.entrySet().stream()
                            .map(it ->
                                    "%s (%s)"
                                            .formatted(
                                                    describeServiceBack(it.getKey()),
                                                    formatFrequency(it.getValue().count())))
                            .collect(Collectors.joining("; ", "service back: ", "")));
        }
        if (lossCount > 0) {
            notes.add(
                    "lost data %s: %s"
                            .formatted(
                                    formatFrequency(lossCount),
                                    ImpactWording.formatLoss(dataLoss)));
        }
        return new ImpactTable.Row(
                ImpactWording.rowKey(fault, kind),
                ImpactWording.faultLabel(kind, target),
                List.of(
                        detectionTimes.isEmpty()
                                ? "no"
                                : formatMedianAndMax(detectionTimes, ImpactWording::formatTime),
                        (timeToServiceBack.size() > 1 ? "at worst " : "")
                                + describeServiceBack(worst),
                        formatMedianAndMax(unavailableShards, Quantity::count),
                        longestOutage.percentile(100) == 0
                                ? ""
                                : formatMedianAndMax(longestOutage, ImpactWording::formatTime),
                        longestLeaderless.isEmpty()
                                ? ""
                                : formatMedianAndMax(longestLeaderless, ImpactWording::formatTime),
                        hasRequests ? formatMedianAndMax(failedRequests, Quantity::count) : ""),
                notes);
    }

    private String formatFrequency(long times) {
        return "%s of %s times".formatted(Quantity.count(times), Quantity.count(sampleCount()));
    }

    private String describeServiceBack(ServiceBack how) {
        var times = timeToServiceBack.get(how);
        var median = ImpactWording.formatTime(times.percentile(50));
        var worst = ImpactWording.formatTime(times.percentile(100));
        return ImpactWording.formatServiceBack(how, median)
                + (median.equals(worst)
                        ? ""
                        : ", worst " + worst + (how == ServiceBack.FAULT_ENDED ? " after" : ""));
    }

    /// `median, worst maximum`, or one value if they read the same.
    static String formatMedianAndMax(Samples samples, LongFunction<String> words) {
        var median = words.apply(samples.percentile(50));
        var worst = words.apply(samples.percentile(100));
        return median.equals(worst) ? median : median + ", worst " + worst;
    }

    JsonObject toJson(JsonObject named) {
        var back = new JsonObject();
        timeToServiceBack.forEach((how, after) -> back.with(Kind.name(how), toJson(after)));
        return named.with("target", target)
                .with("count", sampleCount())
                .with("detected", toJson(detectionTimes))
                .with("serviceBack", back)
                .with("shards", toJson(unavailableShards))
                .with("longestOutage", toJson(longestOutage))
                .with("leaderless", toJson(longestLeaderless))
                .with("failedRequests", toJson(failedRequests))
                .with("losses", lossCount)
                .with("lost", dataLoss);
    }

    static JsonObject toJson(Samples samples) {
        var json = new JsonObject().with("n", samples.count());
        return samples.isEmpty()
                ? json
                : json.with("min", samples.percentile(0))
                        .with("p50", samples.percentile(50))
                        .with("p90", samples.percentile(90))
                        .with("p99", samples.percentile(99))
                        .with("max", samples.percentile(100));
    }
}

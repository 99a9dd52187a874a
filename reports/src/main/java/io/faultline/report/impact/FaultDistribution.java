package io.faultline.report.impact;

import io.faultline.model.Kind;
import io.faultline.report.json.JsonObject;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Samples;
import io.faultline.report.text.Quantity;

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
/// @param serviceBack for each way in which service returned, the time that it took; 0 where no
///   time applies
/// @param shards how many shards were unavailable
/// @param outage the longest outage
/// @param leaderless the longest time without a leader, in the rows that lost one
/// @param failedRequests how many requests failed
/// @param lossCount the number of rows with data loss
/// @param dataLoss the total data loss
record FaultDistribution(
        String target,
        Samples detectionTimes,
        Map<ServiceBack, Samples> serviceBack,
        Samples shards,
        Samples outage,
        Samples leaderless,
        Samples failedRequests,
        long lossCount,
        DataLoss dataLoss) {

    static FaultDistribution of(FaultImpact row) {
        return new FaultDistribution(
                row.target(),
                sample(row.detectedMax()),
                Map.of(
                        row.serviceBack(),
                        Samples.of(row.serviceBackAfter().orElse(Duration.ZERO).toNanos())),
                Samples.of(row.shards()),
                Samples.of(row.longestOutage().toNanos()),
                sample(row.leaderless()),
                Samples.of(row.failedRequests()),
                row.lost().isNone() ? 0 : 1,
                row.lost());
    }

    private static Samples sample(Optional<Duration> span) {
        return span.map(it -> Samples.of(it.toNanos())).orElseGet(Samples::of);
    }

    static FaultDistribution merge(List<FaultDistribution> all) {
        var back = new EnumMap<ServiceBack, Samples>(ServiceBack.class);
        for (var how : ServiceBack.values()) {
            var those = all.stream().filter(it -> it.serviceBack.containsKey(how)).toList();
            if (!those.isEmpty()) {
                back.put(how, merged(those, it -> it.serviceBack.get(how)));
            }
        }
        var target = all.getFirst().target;
        return new FaultDistribution(
                all.stream().allMatch(it -> it.target.equals(target)) ? target : "",
                merged(all, FaultDistribution::detectionTimes),
                back,
                merged(all, FaultDistribution::shards),
                merged(all, FaultDistribution::outage),
                merged(all, FaultDistribution::leaderless),
                merged(all, FaultDistribution::failedRequests),
                all.stream().mapToLong(FaultDistribution::lossCount).sum(),
                all.stream()
                        .map(FaultDistribution::dataLoss)
                        .reduce(DataLoss.NONE, DataLoss::plus));
    }

    static <T> Samples merged(List<T> all, Function<T, Measurement> part) {
        return (Samples) Measurement.merge(all.stream().map(part).toList());
    }

    private long count() {
        return shards.count();
    }

    /// The cell shows the worst way in which service came back, and a note counts all of them.
    ImpactTable.Row row(Optional<Integer> fault, String kind, boolean hasRequests) {
        var worst = Collections.max(serviceBack.keySet());
        var notes = new ArrayList<String>();
        if (!detectionTimes.isEmpty() && detectionTimes.count() < count()) {
            notes.add("detected " + formatFrequency(detectionTimes.count()));
        }
        if (serviceBack.size() > 1) {
            notes.add(
                    serviceBack.entrySet().stream()
                            .map(it ->
                                    Quantity.count(it.getValue().count())
                                            + " × "
                                            + describeServiceBack(it.getKey()))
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
                ImpactWording.key(fault, kind),
                ImpactWording.name(kind, target),
                List.of(
                        detectionTimes.isEmpty()
                                ? "no"
                                : formatMedianAndMax(detectionTimes, ImpactWording::formatTime),
                        describeServiceBack(worst)
                                + (serviceBack.size() > 1
                                        ? " ("
                                                + Quantity.count(serviceBack.get(worst).count())
                                                + "×)"
                                        : ""),
                        formatMedianAndMax(shards, Quantity::count),
                        outage.percentile(100) == 0
                                ? ""
                                : formatMedianAndMax(outage, ImpactWording::formatTime),
                        leaderless.isEmpty()
                                ? ""
                                : formatMedianAndMax(leaderless, ImpactWording::formatTime),
                        hasRequests ? formatMedianAndMax(failedRequests, Quantity::count) : ""),
                notes);
    }

    private String formatFrequency(long times) {
        return "%s of %s times".formatted(Quantity.count(times), Quantity.count(count()));
    }

    private String describeServiceBack(ServiceBack how) {
        return ImpactWording.formatServiceBack(
                how, formatMedianAndMax(serviceBack.get(how), ImpactWording::formatTime));
    }

    /// `median / maximum`, or one value if they read the same.
    static String formatMedianAndMax(Samples samples, LongFunction<String> words) {
        var median = words.apply(samples.percentile(50));
        var worst = words.apply(samples.percentile(100));
        return median.equals(worst) ? median : median + " / " + worst;
    }

    JsonObject json(JsonObject named) {
        var back = new JsonObject();
        serviceBack.forEach((how, after) -> back.with(Kind.name(how), json(after)));
        return named.with("target", target)
                .with("count", count())
                .with("detected", json(detectionTimes))
                .with("serviceBack", back)
                .with("shards", json(shards))
                .with("longestOutage", json(outage))
                .with("leaderless", json(leaderless))
                .with("failedRequests", json(failedRequests))
                .with("losses", lossCount)
                .with("lost", dataLoss);
    }

    static JsonObject json(Samples samples) {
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

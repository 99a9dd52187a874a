package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.MigrationObserved;
import io.faultline.model.observation.MigrationObserved.MigrationPromised;
import io.faultline.model.observation.MigrationObserved.MigrationSettled;
import io.faultline.report.Result;
import io.faultline.report.chart.Bar.Look;
import io.faultline.report.course.Course;
import io.faultline.report.diagnosis.Overlaps;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Computes the timeline bars for periods in which a migrating bucket's owner was in doubt, or two
/// shards served the bucket. Periods shorter than 1 % of the run are omitted, because every
/// migration has one.
final class OwnershipDisputes {

    private static final int MIN_LENGTH_DIVISOR = 100;
    private static final String IN_DOUBT_LANE = "in doubt";
    private static final String TWO_OWNERS_LANE = "two owners";

    private record Doubt(PartitionId partition, int bucket) {}

    private record Span(SimTime from, SimTime to) {}

    private OwnershipDisputes() {}

    static List<Bar> of(Result result) {
        var trace = result.reading();
        if (!trace.has(MigrationObserved.class)) {
            return List.of();
        }
        var end = result.outcome().clock();
        var doubts = new LinkedHashMap<Doubt, SimTime>();
        var twice = new LinkedHashMap<Integer, SimTime>();
        var inDoubt = new ArrayList<Span>();
        var twoOwners = new ArrayList<Span>();
        var course = new Course(trace);
        var buckets = course.buckets();
        buckets.onChange((entry, bucket) -> {
            if (!buckets.staleOwners(bucket).isEmpty()) {
                twice.putIfAbsent(bucket, entry.time());
            } else if (twice.containsKey(bucket)) {
                twoOwners.add(new Span(twice.remove(bucket), entry.time()));
            }
        });
        course.on(MigrationPromised.class)
                .then((entry, it) ->
                        doubts.put(new Doubt(it.partition(), it.bucket()), entry.time()));
        course.on(MigrationSettled.class)
                .then((entry, it) -> {
                    var from = doubts.remove(new Doubt(it.partition(), it.bucket()));
                    if (from != null) {
                        inDoubt.add(new Span(from, entry.time()));
                    }
                });
        course.read();
        closeOpenSpans(doubts, inDoubt, end);
        closeOpenSpans(twice, twoOwners, end);
        var bars = new ArrayList<Bar>();
        mergeIntoBars(IN_DOUBT_LANE, inDoubt, end, bars);
        mergeIntoBars(TWO_OWNERS_LANE, twoOwners, end, bars);
        return bars;
    }

    private static void closeOpenSpans(Map<?, SimTime> open, List<Span> spans, SimTime end) {
        open.values().forEach(from -> spans.add(new Span(from, end)));
    }

    /// Merges overlapping spans into one bar.
    private static void mergeIntoBars(String lane, List<Span> spans, SimTime end, List<Bar> bars) {
        var lasting =
                spans.stream()
                        .filter(span ->
                                span.to.since(span.from).toNanos()
                                        >= end.nanos() / MIN_LENGTH_DIVISOR)
                        .sorted(Comparator.comparing(Span::from))
                        .toList();
        for (var together : Overlaps.group(lasting, Span::from, Span::to)) {
            var from = together.getFirst().from;
            var to = together.stream().map(Span::to).max(SimTime::compareTo).orElseThrow();
            var what = Quantity.count(together.size(), "bucket");
            bars.add(
                    new Bar(
                            lane,
                            Look.DISPUTED,
                            what,
                            what + " " + lane + HealthMap.span(from, to),
                            HealthMap.seconds(from),
                            HealthMap.seconds(to)));
        }
    }
}

package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.entity.EntityActivity;
import io.faultline.model.observation.Observed.PartitionPlaced;
import io.faultline.report.Result;
import io.faultline.report.belief.BeliefHistory;
import io.faultline.report.chart.Health.Span;
import io.faultline.report.diagnosis.Overlaps;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The numbers behind the [FailureOverview]. Their size depends on neither the number of units nor
/// the length of the run.
///
/// @param noun what a unit is
/// @param rule empty if no quorum is required, or its size is unknown
/// @param quorumLost when the system considered its quorum lost
/// @param majorityGone when there actually was no majority
record Overview(
        Columns time,
        String noun,
        UnitCounts units,
        ClientOutcomes clients,
        Optional<QuorumRule> rule,
        List<Bar> faults,
        List<Bar> quorumLost,
        List<Bar> majorityGone) {

    /// More targets of a fault than these are only counted.
    private static final int MAX_NAMES = 3;

    /// Empty for unmodified programs, whose timeline shows all that is known of them.
    static Optional<Overview> of(Result result) {
        var time = Columns.until(result.outcome().clock());
        if (time.count() == 0) {
            return Optional.empty();
        }
        if (!EntityActivity.in(result.trace()).groups().isEmpty()) {
            return Optional.of(ofEntities(result, time));
        }
        return result.trace().has(PartitionPlaced.class)
                ? Optional.of(ofModel(result, time))
                : Optional.empty();
    }

    private static Overview ofModel(Result result, Columns time) {
        var health = Health.of(result);
        var faults = new LinkedHashMap<String, List<Span<String>>>();
        for (var fault : health.faults()) {
            var targets = describe(fault.targets(), "shard");
            faults.computeIfAbsent(fault.kind(), _ -> new ArrayList<>())
                    .add(new Span<>(targets, fault.from(), fault.to()));
        }
        int shards = health.rows().size();
        return new Overview(
                time,
                "shard",
                UnitCounts.ofShards(health, Recoveries.of(result), time),
                ClientOutcomes.ofModel(result.trace(), time),
                result.modelSettings()
                        .map(it -> new QuorumRule(it.protocol().quorum(), it.protocol().census()))
                        .filter(it -> it.needed(shards, 0) > 0),
                faultBars(faults, time),
                bars("quorum lost", health.quorumLost(), time),
                bars("no majority", health.majorityGone(), time));
    }

    private static Overview ofEntities(Result result, Columns time) {
        var timeline = result.timeline();
        var beliefs = new BeliefHistory(result.trace(), timeline);
        var faults = new LinkedHashMap<String, List<Span<String>>>();
        for (var fault : timeline.faults()) {
            faults.computeIfAbsent(fault.kind(), _ -> new ArrayList<>())
                    .add(span(describe(fault.hosts(), "host"), fault.from(), fault.to(), time));
        }
        var gaps =
                beliefs.quorumGaps().stream()
                        .map(it -> span("", it.from(), it.to(), time))
                        .toList();
        return new Overview(
                time,
                "host",
                beliefs.changes().isEmpty()
                        ? UnitCounts.ofHosts(timeline, time)
                        : UnitCounts.ofBeliefs(beliefs, time),
                ClientOutcomes.ofCalls(result.clientHistory().timedCalls(time.end()), time),
                beliefs.quorum().map(it -> new QuorumRule((_, _) -> it, true)),
                faultBars(faults, time),
                bars("quorum lost", gaps, time),
                List.of());
    }

    private static Span<String> span(String label, long from, long to, Columns time) {
        return new Span<>(label, new SimTime(from), new SimTime(Math.min(to, time.end())));
    }

    private static String describe(List<?> targets, String noun) {
        return targets.size() > MAX_NAMES
                ? Quantity.count(targets.size(), noun)
                : targets.stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static List<Bar> faultBars(
            SequencedMap<String, List<Span<String>>> byKind, Columns time) {
        var bars = new ArrayList<Bar>();
        byKind.forEach((kind, spans) -> bars.addAll(bars(kind, spans, time)));
        return bars;
    }

    /// Periods that are less than a column apart are one bar.
    private static List<Bar> bars(String name, List<Span<String>> spans, Columns time) {
        var bars = new ArrayList<Bar>();
        for (var group :
                Overlaps.group(
                        spans, Span::from, it -> new SimTime(it.to().nanos() + time.width()))) {
            var from = group.getFirst().from();
            var to = group.stream().map(Span::to).max(SimTime::compareTo).orElseThrow();
            var label =
                    group.size() == 1
                            ? group.getFirst().what()
                            : Quantity.count(group.size(), "time");
            bars.add(
                    new Bar(
                            name,
                            Bar.Look.FAULT,
                            label,
                            name
                                    + (group.size() == 1 ? "" : ", " + label)
                                    + HealthMap.span(from, to),
                            HealthMap.seconds(from),
                            HealthMap.seconds(to)));
        }
        return bars;
    }

    boolean showsUnits() {
        return units.peak() > 0 || !quorumLost.isEmpty();
    }

    /// Whether a unit, the quorum or a request has failed.
    boolean showsFailure() {
        return showsUnits() || clients.failureCount() > 0;
    }

    /// The size of the quorum in a column; 0 if it is unknown.
    int needed(UnitCounts.Column column) {
        return rule.map(it -> it.needed(units.total(), column.declared())).orElse(0);
    }

    String csv() {
        var csv =
                new StringBuilder(
                        "from_ns,to_ns,total,suspected,recovering,failed,down,quorum,"
                                + "requests_succeeded,requests_failed\n");
        for (int i = 0; i < time.count(); i++) {
            var column = units.columns().get(i);
            csv.append(
                    "%s,%s,%s,%s,%s,%s,%s,%s,%s,%s\n"
                            .formatted(
                                    time.from(i),
                                    time.to(i),
                                    units.total(),
                                    column.suspected(),
                                    column.recovering(),
                                    column.failed(),
                                    column.down(),
                                    rule.isPresent() ? needed(column) : "",
                                    clients.succeeded()[i],
                                    clients.failed()[i]));
        }
        return csv.toString();
    }
}

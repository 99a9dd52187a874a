package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.report.Result;
import io.faultline.report.diagnosis.Finding;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Ranks;
import io.faultline.report.timeline.Culprits;
import io.faultline.report.timeline.Phases;
import io.faultline.report.verdict.Answer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Serialises a run as JSON for the interactive timeline of its HTML report, which the timeline
/// scripts draw: lanes of bars, client throughput and latency curves, findings, and events.
///
/// Times are in nanoseconds. A shard's bar is three numbers: colour, start and length. A group's
/// bar has a fourth, the number of members. Any other bar also has a text and a title.
public final class TimelineData {

    /// Above this number of bars in a lane, each fault is drawn as a single bar.
    private static final int MAX_OUTAGE_BARS = 3_000;

    /// The maximum number of grouped shards that can be expanded into individual rows.
    private static final int MAX_EXPANDABLE_SHARDS = 2_000;

    private static final int MAX_FINDINGS = 200;
    private static final int MAX_FACTS = 20;
    private static final int MAX_TEXT_LENGTH = 200;
    private static final double NANOS_PER_SECOND = 1e9;

    private static final Collector<Bar, ?, Map<String, List<Bar>>> GROUP_BY_LANE =
            Collectors.groupingBy(Bar::lane, LinkedHashMap::new, Collectors.toList());

    private final Result result;
    private final SimTime end;
    private final Culprits culprits;
    private final List<JsonObject> lanes = new ArrayList<>();
    private final Map<PartitionId, List<Recoveries.Episode>> recoveries;

    private TimelineData(Result result) {
        this.result = result;
        this.end = result.outcome().clock();
        culprits = result.hasPartitions() ? result.culprits() : Culprits.NONE;

        this.recoveries =
                Recoveries.of(result).episodes().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Recoveries.Episode::partition,
                                        TreeMap::new,
                                        Collectors.toList()));
    }

    /// The data as JSON that is safe to embed in a `script` element.
    public static String toJson(Result result) {
        return toJson(result, ClusterMap.of(result));
    }

    /// The data as JSON that is safe to embed in a `script` element.
    ///
    /// @param cluster the cluster diagram's data, if the run had shards
    public static String toJson(Result result, Optional<ClusterMap> cluster) {
        // Nothing in it may end the element, or begin a comment.
        return new TimelineData(result).collect(cluster).toCompactJson().replace("<", "\\u003c");
    }

    private JsonObject collect(Optional<ClusterMap> cluster) {
        var trace = result.reading();
        var health = Health.of(result);
        addPhases(result.phases());
        addLeaders(LeadershipLanes.of(result));
        addFaults(health);
        addDisputes();
        addViolations();
        addQuorumLanes(health);
        addPauses(health);
        addLaneIfNotEmpty(
                "belief",
                "circuit breakers",
                OpenBreakers.of(trace, end),
                it -> new Piece(Ink.FAILED, it.from(), it.to(), "open", it.tooltip()));
        return new JsonObject()
                .with("end", end)
                .with("who", result.authority().orElse(""))
                .with("inks", Stream.of(Ink.values()).map(Ink::cssName))
                .with("lanes", lanes)
                .with("rows", rows(ShardGroup.of(health.rows(), culprits.names(), end)))
                .with(
                        "findings",
                        result.findings().stream().limit(MAX_FINDINGS).map(TimelineData::finding))
                .with("rates", rates(ClientTimeSeries.of(trace, end)))
                .with("cluster", cluster.map(ClusterMap::toJson))
                .with("events", new EventListEncoder(trace).toJson());
    }

    private Stream<JsonObject> rows(List<ShardGroup> groups) {
        int troubled =
                groups.stream()
                        .filter(TimelineData::isGroupWithIncidents)
                        .mapToInt(group -> group.members().size())
                        .sum();
        boolean isExpandable = troubled <= MAX_EXPANDABLE_SHARDS;
        var kinds = Domains.of(result).kinds();
        return groups.stream().map(it -> row(it, kinds, isExpandable && isGroupWithIncidents(it)));
    }

    private static boolean isGroupWithIncidents(ShardGroup group) {
        var first = group.members().getFirst();
        return !group.isSingleton() && !(first.beliefs().isEmpty() && first.downs().isEmpty());
    }

    /// A bar with a label and a tooltip.
    private record Piece(Ink ink, SimTime from, SimTime to, String label, String tooltip) {}

    private void addLane(String kind, String name, List<Piece> pieces) {
        var bars = new ArrayList<>();
        for (var piece : pieces) {
            addBar(bars, piece.ink, piece.from, piece.to, piece.label, piece.tooltip);
        }
        lanes.add(new JsonObject().with("kind", kind).with("name", name).with("bars", bars));
    }

    private <T> void addLaneIfNotEmpty(
            String kind, String name, List<T> all, Function<T, Piece> piece) {
        if (!all.isEmpty()) {
            addLane(kind, name, all.stream().map(piece).toList());
        }
    }

    private static void addBar(
            List<Object> bars, Ink ink, SimTime from, SimTime to, Object... more) {
        Collections.addAll(bars, ink.ordinal(), from.nanos(), to.nanos() - from.nanos());
        Collections.addAll(bars, more);
    }

    private void addPhases(Phases phases) {
        addLane(
                "phases",
                "phase",
                Stream.of(
                                phasePiece("warm-up", SimTime.ZERO, phases.chaos()),
                                phasePiece("chaos", phases.chaos(), phases.quiet()),
                                phasePiece("quiet", phases.quiet(), phases.verify()),
                                phasePiece("verify", phases.verify(), phases.end()))
                        .filter(phase -> phase.from.isBefore(phase.to))
                        .toList());
    }

    /// A run can end before its last phase does.
    private Piece phasePiece(String name, SimTime from, SimTime to) {
        return new Piece(Ink.PHASE, from, to.isAfter(end) ? end : to, name, name);
    }

    private void addLeaders(LeadershipLanes reigns) {
        addLaneIfNotEmpty(
                "leadership",
                "view",
                reigns.views().views(),
                it -> new Piece(Ink.PHASE, it.from(), it.to(), it.label(), it.tooltip()));
        if (reigns.isEmpty()) {
            return;
        }
        addLaneIfNotEmpty(
                "leadership",
                "leader",
                reigns.leaderPeriods(),
                it ->
                        reignPiece(
                                it,
                                it.leadership().isPresent() ? Ink.HEALTHY : Ink.GONE,
                                " was leader"));
        addLaneIfNotEmpty(
                "leadership",
                "stale leader",
                reigns.staleLeaders(),
                it -> reignPiece(it, Ink.SUSPECTED, " was a stale leader"));
        addLaneIfNotEmpty(
                "leadership",
                "elections",
                reigns.elections(),
                it ->
                        new Piece(
                                it.isWon() ? Ink.TEXT : Ink.BAD,
                                it.at(),
                                it.at(),
                                LeadershipLanes.electionSymbol(it.isWon()),
                                "%s was %selected in term %s"
                                        .formatted(
                                                it.candidate(),
                                                it.isWon() ? "" : "not ",
                                                it.term())));
    }

    private static Piece reignPiece(LeadershipLanes.Reign reign, Ink ink, String does) {
        var text = reign.leadership().map(Object::toString).orElse("");
        return new Piece(ink, reign.from(), reign.to(), text, reign.tooltip(does));
    }

    private void addFaults(Health health) {
        var faults =
                Bars.of(health, result).stream()
                        .filter(bar -> bar.look() == Bar.Look.FAULT)
                        .collect(GROUP_BY_LANE);
        faults.forEach((name, bars) ->
                addLane(
                        "faults",
                        name,
                        bars.size() <= MAX_OUTAGE_BARS
                                ? bars.stream().map(bar -> piece(Ink.FAULT, bar)).toList()
                                : bars.stream()
                                        .map(Bar::whole)
                                        .distinct()
                                        .limit(MAX_OUTAGE_BARS)
                                        .map(span ->
                                                new Piece(
                                                        Ink.FAULT,
                                                        fromSeconds(span.from()),
                                                        fromSeconds(span.to()),
                                                        "",
                                                        span.title()))
                                        .toList()));
    }

    private void addDisputes() {
        OwnershipDisputes.of(result).stream()
                .collect(GROUP_BY_LANE)
                .forEach((name, bars) ->
                        addLaneIfNotEmpty("truth", name, bars, bar -> piece(Ink.SUSPECTED, bar)));
    }

    private static Piece piece(Ink ink, Bar bar) {
        return new Piece(
                ink, fromSeconds(bar.from()), fromSeconds(bar.to()), bar.label(), bar.title());
    }

    private static SimTime fromSeconds(double seconds) {
        return new SimTime(Math.round(seconds * NANOS_PER_SECOND));
    }

    /// Marks the first violation of each expectation that has a witnessing observation.
    private void addViolations() {
        var witnessed =
                result.verdict().judgements().stream()
                        .filter(judgement -> judgement.answer() == Answer.VIOLATED)
                        .filter(judgement -> judgement.witness().isPresent())
                        .toList();
        addLaneIfNotEmpty(
                "findings",
                "violated",
                witnessed,
                it -> {
                    var at = result.trace().get(it.witness().getAsInt()).time();
                    return new Piece(Ink.BAD, at, at, "✕", it.name() + ": " + it.remark());
                });
    }

    /// The quorum lanes: the ground truth and each controller's view.
    private void addQuorumLanes(Health health) {
        addSpans(
                "truth",
                "majority",
                Ink.GONE,
                health.majorityGone(),
                "no majority",
                "majority actually lost");
        addQuorumLossLane("quorum", health.believer(), health.quorumLost());
        health.views().forEach((who, lost) -> addQuorumLossLane("quorum, " + who, who, lost));
        addLaneIfNotEmpty(
                "truth",
                "coordinator",
                health.coordinator(),
                it ->
                        new Piece(
                                HealthMap.ink(it.what()),
                                it.from(),
                                it.to(),
                                "",
                                "the coordinator was actually " + HealthMap.words(it.what())));
    }

    private void addQuorumLossLane(String name, String who, List<Health.Span<String>> lost) {
        var title = who + " considered the quorum lost";
        addSpans("belief", name, Ink.FAILED, lost, "no quorum", title);
    }

    /// The script also draws these pauses on each shard's row.
    private void addPauses(Health health) {
        addSpans(
                "truth",
                "operations",
                Ink.GONE,
                health.paused(),
                "paused",
                "all shards reject operations during a recovery");
    }

    private void addSpans(
            String kind,
            String name,
            Ink ink,
            List<Health.Span<String>> all,
            String text,
            String title) {
        addLaneIfNotEmpty(kind, name, all, it -> new Piece(ink, it.from(), it.to(), text, title));
    }

    private JsonObject row(ShardGroup group, List<Domain> kinds, boolean withMembers) {
        var place =
                kinds.stream().map(group.location()::in).filter(name -> !name.isEmpty()).toList();
        var row =
                new JsonObject()
                        .with("name", group.name())
                        .with("place", String.join(" · ", place));
        if (group.isSingleton()) {
            return row.with("bars", bars(group.members().getFirst()))
                    .with(
                            "isCulprit",
                            Optional.of(true).filter(_ -> culprits.names().contains(group.name())))
                    .withUnlessEmpty(
                            "busy",
                            culprits.busyPeriods().apply(group.name()).stream()
                                    .map(TimelineData::busy)
                                    .toList());
        }
        var who = Ranks.inWords(group.members().stream().map(Health.Row::partition).toList());
        row.with("story", group.summary())
                .with("size", group.members().size())
                .with(
                        "who",
                        who.length() <= MAX_TEXT_LENGTH
                                ? who
                                : who.substring(0, who.lastIndexOf(' ', MAX_TEXT_LENGTH)) + " …")
                .with("bars", bars(group));
        if (withMembers) {
            row.with(
                    "members",
                    group.members().stream().flatMap(it -> Stream.of(it.partition(), bars(it))));
        }
        return row;
    }

    private static JsonObject busy(Culprits.Busy busy) {
        return new JsonObject()
                .with("from", busy.period().from())
                .with("to", busy.period().to())
                .with("label", busy.label())
                .with("cause", busy.cause())
                .with("entry", busy.declaration().index())
                .with("declared", busy.declaration().time());
    }

    private List<Object> bars(ShardGroup group) {
        var bars = new ArrayList<>();
        addCounts(bars, Ink.SUSPECTED, group.unhealthyCounts(false, end));
        addCounts(bars, Ink.FAILED, group.unhealthyCounts(true, end));
        for (var cause : DownCause.values()) {
            addCounts(bars, HealthMap.ink(cause), group.downCounts(cause, end));
        }
        return bars;
    }

    private static void addCounts(List<Object> bars, Ink ink, List<Health.Span<Integer>> counts) {
        counts.forEach(count -> addBar(bars, ink, count.from(), count.to(), count.what()));
    }

    private List<Object> bars(Health.Row row) {
        var bars = new ArrayList<>();
        for (var belief : row.beliefs()) {
            addBar(bars, Ink.valueOf(belief.what().name()), belief.from(), belief.to());
        }
        row.refusals().forEach(refusal -> addBar(bars, Ink.HALTED, refusal.from(), refusal.to()));
        for (var down : row.downs()) {
            addBar(bars, HealthMap.ink(down.what()), down.from(), down.to());
        }
        for (var episode : recoveries.getOrDefault(row.partition(), List.of())) {
            for (var step : episode.steps()) {
                addBar(bars, Ink.valueOf(step.activity().name()), step.from(), step.to());
            }
            for (var last : episode.ends()) {
                if (last.how() != Recoveries.How.SUCCEEDED) {
                    var ink = last.how() == Recoveries.How.FAILED ? Ink.BAD : Ink.TEXT;
                    addBar(bars, ink, last.at(), last.at());
                }
            }
        }
        return bars;
    }

    private static JsonObject finding(Finding finding) {
        var facts = finding.certificate().facts().stream().limit(MAX_FACTS);
        return new JsonObject()
                .with("label", finding.label())
                .with("certain", finding.isCertain())
                .with("from", finding.from())
                .with("to", finding.to())
                .with("witness", finding.witness())
                .with("sentence", finding.sentence())
                .with("facts", facts.flatMap(fact -> Stream.of(fact.entry(), fact.text())));
    }

    private static Optional<JsonObject> rates(ClientTimeSeries rates) {
        if (rates.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                new JsonObject()
                        .with("window", rates.window().nanos())
                        .with("done", Arrays.stream(rates.completedCounts()).boxed())
                        .with("failed", Arrays.stream(rates.failedCounts()).boxed())
                        .with("median", micros(rates.medianLatencies()))
                        .with("tail", micros(rates.p99Latencies())));
    }

    private static Stream<Long> micros(long... nanos) {
        return Arrays.stream(nanos).mapToObj(it -> it < 0 ? -1 : it / 1000);
    }
}

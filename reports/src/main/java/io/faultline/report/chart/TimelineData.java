package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.Domain;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.observation.Observed.DownCause;
import io.faultline.report.Phases;
import io.faultline.report.Result;
import io.faultline.report.json.Json;
import io.faultline.report.text.Ranks;
import io.faultline.report.verdict.Answer;

import tools.jackson.core.JsonGenerator;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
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
    private final JsonGenerator json;
    private final Map<PartitionId, List<Recoveries.Episode>> recoveries;

    private TimelineData(Result result, JsonGenerator json) {
        this.result = result;
        this.end = result.outcome().clock();
        this.json = json;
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
        var out = new ByteArrayOutputStream();
        try (var json = Json.compact(out)) {
            new TimelineData(result, json).write(cluster);
        }
        // Nothing in it may end the element, or begin a comment.
        return out.toString(StandardCharsets.UTF_8).replace("<", "\\u003c");
    }

    private void write(Optional<ClusterMap> cluster) {
        var trace = result.reading();
        var health = Health.of(result);
        json.writeStartObject();
        json.writeNumberProperty("end", end.nanos());
        json.writeStringProperty("who", result.authority().orElse(""));
        writeArray(
                "inks",
                () -> List.of(Ink.values()).forEach(ink -> json.writeString(ink.cssName())));
        writeArray(
                "lanes",
                () -> {
                    writePhases(result.phases());
                    writeLeaders(LeadershipLanes.of(result));
                    writeFaults(health);
                    writeDisputes();
                    writeViolations();
                    writeQuorumLanes(health);
                    writePauses(health);
                    writeLaneIfNotEmpty(
                            "belief",
                            "circuit breakers",
                            OpenBreakers.of(trace, end),
                            it -> new Piece(Ink.FAILED, it.from(), it.to(), "open", it.tooltip()));
                });
        var groups = ShardGroup.of(health.rows(), end);
        int troubled =
                groups.stream()
                        .filter(TimelineData::isGroupWithIncidents)
                        .mapToInt(group -> group.members().size())
                        .sum();
        writeArray(
                "rows",
                () -> {
                    var kinds = Domains.of(result).kinds();
                    for (var group : groups) {
                        writeRow(
                                group,
                                kinds,
                                troubled <= MAX_EXPANDABLE_SHARDS && isGroupWithIncidents(group));
                    }
                });
        writeFindings();
        writeRates(ClientTimeSeries.of(trace, end));
        cluster.ifPresent(map -> {
            json.writeName("cluster");
            map.write(json);
        });
        json.writeName("events");
        new EventListEncoder(trace).write(json);
        json.writeEndObject();
    }

    private static boolean isGroupWithIncidents(ShardGroup group) {
        var first = group.members().getFirst();
        return !group.isSingleton() && !(first.beliefs().isEmpty() && first.downs().isEmpty());
    }

    private void writeArray(String name, Runnable content) {
        json.writeName(name);
        json.writeStartArray();
        content.run();
        json.writeEndArray();
    }

    /// A bar with a label and a tooltip.
    private record Piece(Ink ink, SimTime from, SimTime to, String label, String tooltip) {}

    private void writeLane(String kind, String name, List<Piece> pieces) {
        json.writeStartObject();
        json.writeStringProperty("kind", kind);
        json.writeStringProperty("name", name);
        writeArray(
                "bars",
                () -> {
                    for (var piece : pieces) {
                        writeBar(piece.ink, piece.from, piece.to);
                        json.writeString(piece.label);
                        json.writeString(piece.tooltip);
                    }
                });
        json.writeEndObject();
    }

    /// Writes a lane unless it is empty.
    private <T> void writeLaneIfNotEmpty(
            String kind, String name, List<T> all, Function<T, Piece> piece) {
        if (!all.isEmpty()) {
            writeLane(kind, name, all.stream().map(piece).toList());
        }
    }

    private void writeBar(Ink ink, SimTime from, SimTime to) {
        json.writeNumber(ink.ordinal());
        json.writeNumber(from.nanos());
        json.writeNumber(to.nanos() - from.nanos());
    }

    private void writePhases(Phases phases) {
        writeLane(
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

    private void writeLeaders(LeadershipLanes reigns) {
        writeLaneIfNotEmpty(
                "leadership",
                "view",
                reigns.views().views(),
                it -> new Piece(Ink.PHASE, it.from(), it.to(), it.label(), it.tooltip()));
        if (reigns.isEmpty()) {
            return;
        }
        writeLaneIfNotEmpty(
                "leadership",
                "leader",
                reigns.leaderPeriods(),
                it ->
                        reignPiece(
                                it,
                                it.leadership().isPresent() ? Ink.HEALTHY : Ink.GONE,
                                " was leader"));
        writeLaneIfNotEmpty(
                "leadership",
                "stale leader",
                reigns.staleLeaders(),
                it -> reignPiece(it, Ink.SUSPECTED, " was a stale leader"));
        writeLaneIfNotEmpty(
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

    private void writeFaults(Health health) {
        var faults =
                Bars.of(health, result).stream()
                        .filter(bar -> bar.look() == Bar.Look.FAULT)
                        .collect(GROUP_BY_LANE);
        faults.forEach((name, bars) ->
                writeLane(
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

    private void writeDisputes() {
        OwnershipDisputes.of(result).stream()
                .collect(GROUP_BY_LANE)
                .forEach((name, bars) ->
                        writeLaneIfNotEmpty("truth", name, bars, bar -> piece(Ink.SUSPECTED, bar)));
    }

    private static Piece piece(Ink ink, Bar bar) {
        return new Piece(
                ink, fromSeconds(bar.from()), fromSeconds(bar.to()), bar.label(), bar.title());
    }

    private static SimTime fromSeconds(double seconds) {
        return new SimTime(Math.round(seconds * NANOS_PER_SECOND));
    }

    /// Marks the first violation of each expectation that has a witnessing observation.
    private void writeViolations() {
        var witnessed =
                result.verdict().judgements().stream()
                        .filter(judgement -> judgement.answer() == Answer.VIOLATED)
                        .filter(judgement -> judgement.witness().isPresent())
                        .toList();
        writeLaneIfNotEmpty(
                "findings",
                "violated",
                witnessed,
                it -> {
                    var at = result.trace().get(it.witness().getAsInt()).time();
                    return new Piece(Ink.BAD, at, at, "✕", it.name() + ": " + it.remark());
                });
    }

    /// The quorum lanes: the ground truth and each controller's view.
    private void writeQuorumLanes(Health health) {
        writeSpans(
                "truth",
                "majority",
                Ink.GONE,
                health.majorityGone(),
                "no majority",
                "majority actually lost");
        writeQuorumLossLane("quorum", health.believer(), health.quorumLost());
        health.views().forEach((who, lost) -> writeQuorumLossLane("quorum, " + who, who, lost));
        writeLaneIfNotEmpty(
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

    private void writeQuorumLossLane(String name, String who, List<Health.Span<String>> lost) {
        var title = who + " considered the quorum lost";
        writeSpans("belief", name, Ink.FAILED, lost, "no quorum", title);
    }

    /// The script also draws these pauses on each shard's row.
    private void writePauses(Health health) {
        writeSpans(
                "truth",
                "operations",
                Ink.GONE,
                health.paused(),
                "paused",
                "all shards reject operations during a recovery");
    }

    private void writeSpans(
            String kind,
            String name,
            Ink ink,
            List<Health.Span<String>> all,
            String text,
            String title) {
        writeLaneIfNotEmpty(kind, name, all, it -> new Piece(ink, it.from(), it.to(), text, title));
    }

    private void writeRow(ShardGroup group, List<Domain> kinds, boolean withMembers) {
        json.writeStartObject();
        json.writeStringProperty("name", group.name());
        var place =
                kinds.stream().map(group.location()::in).filter(name -> !name.isEmpty()).toList();
        json.writeStringProperty("place", String.join(" · ", place));
        if (group.isSingleton()) {
            writeArray("bars", () -> writeBars(group.members().getFirst()));
            json.writeEndObject();
            return;
        }
        var who = Ranks.inWords(group.members().stream().map(Health.Row::partition).toList());
        json.writeStringProperty("story", group.summary());
        json.writeNumberProperty("size", group.members().size());
        json.writeStringProperty(
                "who",
                who.length() <= MAX_TEXT_LENGTH
                        ? who
                        : who.substring(0, who.lastIndexOf(' ', MAX_TEXT_LENGTH)) + " …");
        writeArray(
                "bars",
                () -> {
                    group.unhealthyCounts(false, end)
                            .forEach(share -> writeMemberCount(Ink.SUSPECTED, share));
                    group.unhealthyCounts(true, end)
                            .forEach(share -> writeMemberCount(Ink.FAILED, share));
                    for (var cause : DownCause.values()) {
                        group.downCounts(cause, end)
                                .forEach(share -> writeMemberCount(HealthMap.ink(cause), share));
                    }
                });
        if (withMembers) {
            writeArray(
                    "members",
                    () -> {
                        for (var member : group.members()) {
                            json.writeString(member.partition().toString());
                            json.writeStartArray();
                            writeBars(member);
                            json.writeEndArray();
                        }
                    });
        }
        json.writeEndObject();
    }

    private void writeMemberCount(Ink ink, Health.Span<Integer> share) {
        writeBar(ink, share.from(), share.to());
        json.writeNumber(share.what());
    }

    private void writeBars(Health.Row row) {
        for (var belief : row.beliefs()) {
            writeBar(Ink.valueOf(belief.what().name()), belief.from(), belief.to());
        }
        row.refusals().forEach(refusal -> writeBar(Ink.HALTED, refusal.from(), refusal.to()));
        for (var down : row.downs()) {
            writeBar(HealthMap.ink(down.what()), down.from(), down.to());
        }
        for (var episode : recoveries.getOrDefault(row.partition(), List.of())) {
            for (var step : episode.steps()) {
                writeBar(Ink.valueOf(step.activity().name()), step.from(), step.to());
            }
            for (var last : episode.ends()) {
                if (last.how() != Recoveries.How.SUCCEEDED) {
                    var ink = last.how() == Recoveries.How.FAILED ? Ink.BAD : Ink.TEXT;
                    writeBar(ink, last.at(), last.at());
                }
            }
        }
    }

    private void writeFindings() {
        writeArray(
                "findings",
                () -> {
                    var shown = result.findings().stream().limit(MAX_FINDINGS).toList();
                    for (var finding : shown) {
                        json.writeStartObject();
                        json.writeStringProperty("label", finding.label());
                        json.writeBooleanProperty("certain", finding.isCertain());
                        json.writeNumberProperty("from", finding.from().nanos());
                        json.writeNumberProperty("to", finding.to().nanos());
                        json.writeNumberProperty("witness", finding.witness());
                        json.writeStringProperty("sentence", finding.sentence());
                        writeArray(
                                "facts",
                                () ->
                                        finding.certificate().facts().stream()
                                                .limit(MAX_FACTS)
                                                .forEach(fact -> {
                                                    json.writeNumber(fact.entry());
                                                    json.writeString(fact.text());
                                                }));
                        json.writeEndObject();
                    }
                });
    }

    private void writeRates(ClientTimeSeries rates) {
        if (rates.isEmpty()) {
            return;
        }
        json.writeName("rates");
        json.writeStartObject();
        json.writeNumberProperty("window", rates.window().nanos());
        writeArray("done", () -> writeNumbers(rates.completedCounts()));
        writeArray("failed", () -> writeNumbers(rates.failedCounts()));
        writeArray("median", () -> writeNumbers(rates.medianLatencies()));
        writeArray("tail", () -> writeNumbers(rates.p99Latencies()));
        json.writeEndObject();
    }

    private void writeNumbers(int... numbers) {
        for (int number : numbers) {
            json.writeNumber(number);
        }
    }

    /// Writes nanoseconds as microseconds.
    private void writeNumbers(long... numbers) {
        for (long number : numbers) {
            json.writeNumber(number < 0 ? -1 : number / 1000);
        }
    }
}

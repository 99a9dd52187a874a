package io.faultline.scenario.export;

import io.faultline.model.recovery.Recovery;
import io.faultline.scenario.ScenarioException;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.export.TraceEventWriter.Track;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Converts the event log of a run into a timeline for the Perfetto trace viewer. Tracks show the
/// faults, the actual state of nodes and shards, each controller's view of them, recoveries and
/// leadership. The log is streamed, so it may be of any length.
final class PerfettoExport {

    private static final String EVENTS_FILE = "events.ndjson";
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final String FAULTS_GROUP = "faults";
    private static final String NODES_GROUP = "nodes";
    private static final String GROUND_TRUTH_GROUP = "shards (ground truth)";
    private static final String LEADERSHIP_GROUP = "leadership";
    private static final String SYSTEM_GROUP = "system";
    private static final Track OPERATIONS_TRACK = new Track(SYSTEM_GROUP, "operations per second");
    private static final Track BARRIER_TRACK = new Track(SYSTEM_GROUP, "barrier");
    private static final Track QUORUM_TRACK = new Track(SYSTEM_GROUP, "quorum (ground truth)");
    private static final Map<String, Object> NO_DETAILS = Map.of();

    private final TraceEventWriter traceWriter;
    private final Map<String, Track> faultTracks = new HashMap<>();
    private final Map<String, Long> operationCounts = new LinkedHashMap<>();
    private long currentSecond;
    private long endNanos;

    private PerfettoExport(TraceEventWriter traceWriter) {
        this.traceWriter = traceWriter;
    }

    /// Writes the timeline of a run.
    ///
    /// @param results the run's directory, or its event log
    static void write(Path results, OutputStream out) throws IOException {
        var log = eventLogFile(results);
        var result = log.resolveSibling("result.json");
        try (var lines = openLog(log);
                var tracks = new TraceEventWriter(out)) {
            var timeline = new PerfettoExport(tracks);
            if (Files.exists(result)) {
                timeline.writePhases(result);
            }
            int number = 1;
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                timeline.convertLine(log, number++, line);
            }
            timeline.finishTimeline();
        } catch (EOFException | ZipException e) {
            throw new DamagedResults(log, "it cannot be decompressed");
        }
    }

    private static Path eventLogFile(Path results) {
        var folder = Files.isDirectory(results) ? results : results.resolveSibling("");
        var name = results.getFileName() == null ? "" : results.getFileName().toString();
        if (Files.isRegularFile(results) && name.contains(".ndjson") && !name.startsWith("runs")) {
            return results;
        }
        for (var log : List.of(folder.resolve(EVENTS_FILE), folder.resolve(EVENTS_FILE + ".gz"))) {
            if (Files.exists(log)) {
                return log;
            }
        }
        throw ScenarioException.missing(
                results.toString(),
                Files.exists(folder.resolve("runs.ndjson"))
                        ? "a timeline requires a single run, but this directory contains many;"
                                + " ./faultline run --seed N --out DIR reproduces one of them with"
                                + " its events"
                        : "no " + EVENTS_FILE + " found");
    }

    private static BufferedReader openLog(Path log) throws IOException {
        InputStream bytes = Files.newInputStream(log);
        if (log.toString().endsWith(".gz")) {
            bytes = new GZIPInputStream(bytes, 1 << 16);
        }
        return new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
    }

    private void writePhases(Path result) throws IOException {
        try {
            var fields = Fields.read(Files.readString(result));
            endNanos = fields.fields("run").number("virtualTime");
            var track = new Track(SYSTEM_GROUP, "phases");
            for (var phase : fields.fields("phases").values().entrySet()) {
                var span = (Fields) phase.getValue();
                if (span.number("from") < Math.min(endNanos, span.number("to"))) {
                    traceWriter.beginSlice(track, phase.getKey(), span.number("from"), NO_DETAILS);
                    traceWriter.endSlice(track, Math.min(endNanos, span.number("to")));
                }
            }
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new DamagedResults(result, "it is not the result of a run");
        }
    }

    private void convertLine(Path log, int number, String line) {
        try {
            var event = Fields.read(line);
            long now = event.number("t");
            endNanos = Math.max(endNanos, now);
            flushOperationCounts(now);
            writeEvent(event.text("kind"), event.fields("what"), event.text("actor"), now);
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(log, "line " + number + " is not an event");
        }
    }

    private void finishTimeline() {
        flushOperationCounts(endNanos + NANOS_PER_SECOND);
        traceWriter.endOpenSlices(endNanos);
    }

    private void writeEvent(String kind, Fields what, String actor, long now) {
        switch (kind) {
            case "partition-placed" ->
                    traceWriter.declareTrack(new Track(GROUND_TRUTH_GROUP, what.text("partition")));
            case "fault-injected", "fault-took-effect", "fault-healed", "fault-skipped" ->
                    writeFaultEvent(kind, what, now);
            case "node-crashed", "node-stopped", "node-wiped", "node-paused" -> {
                var node = what.text("node");
                traceWriter.beginSlice(
                        new Track(NODES_GROUP, node), kind.substring(5), now, NO_DETAILS);
                if (!kind.equals("node-paused")) {
                    traceWriter.endSlice(new Track(LEADERSHIP_GROUP, node), now);
                }
            }
            case "node-restarted", "node-resumed" ->
                    traceWriter.endSlice(new Track(NODES_GROUP, what.text("node")), now);
            case "partition-down" ->
                    traceWriter.beginSlice(
                            new Track(GROUND_TRUTH_GROUP, what.text("partition")),
                            what.text("cause"),
                            now,
                            NO_DETAILS);
            case "partition-up" ->
                    traceWriter.endSlice(
                            new Track(GROUND_TRUTH_GROUP, what.text("partition")), now);
            case "leader-elected" ->
                    traceWriter.beginSlice(
                            new Track(LEADERSHIP_GROUP, what.text("node")),
                            "leader, term " + what.number("term"),
                            now,
                            NO_DETAILS);
            case "leader-stepped-down" ->
                    traceWriter.endSlice(new Track(LEADERSHIP_GROUP, what.text("node")), now);
            case "vote-asked", "election-failed" ->
                    traceWriter.markInstant(
                            new Track(LEADERSHIP_GROUP, what.text("node")),
                            kind,
                            now,
                            eventDetails(what));
            case "quorum-gone" ->
                    traceWriter.beginSlice(QUORUM_TRACK, "none", now, eventDetails(what));
            case "quorum-back" -> traceWriter.endSlice(QUORUM_TRACK, now);
            case "round-opened" ->
                    traceWriter.beginSlice(
                            BARRIER_TRACK, "round " + what.number("round"), now, NO_DETAILS);
            case "round-completed" -> traceWriter.endSlice(BARRIER_TRACK, now);
            case "round-broken", "round-went-on" -> {
                traceWriter.markInstant(BARRIER_TRACK, kind, now, eventDetails(what));
                traceWriter.endSlice(BARRIER_TRACK, now);
            }
            case "operation-completed", "operation-rejected", "operation-lost" ->
                    operationCounts.merge(kind.substring("operation-".length()), 1L, Long::sum);
            default -> writeViewEvent(kind, what, Recovery.controllerOf(actor), now);
        }
    }

    /// Overlapping injections of one fault get separate tracks.
    private void writeFaultEvent(String kind, Fields what, long now) {
        long occurrence = what.values().containsKey("occurrence") ? what.number("occurrence") : 1;
        var key = what.number("fault") + "/" + occurrence;
        var name = what.values().containsKey("kind") ? " " + what.text("kind") : "";
        switch (kind) {
            case "fault-injected" -> {
                var track = new Track(FAULTS_GROUP, what.number("fault") + name);
                for (int i = 2; traceWriter.hasOpenSlice(track); i++) {
                    track = new Track(FAULTS_GROUP, what.number("fault") + name + " (" + i + ")");
                }
                faultTracks.put(key, track);
                traceWriter.beginSlice(track, what.text("kind"), now, eventDetails(what));
            }
            case "fault-took-effect" -> {
                if (faultTracks.containsKey(key)) {
                    traceWriter.markInstant(faultTracks.get(key), "took effect", now, NO_DETAILS);
                }
            }
            case "fault-healed" -> {
                if (faultTracks.containsKey(key)) {
                    traceWriter.endSlice(faultTracks.remove(key), now);
                }
            }
            default ->
                    traceWriter.markInstant(
                            new Track(FAULTS_GROUP, what.number("fault") + name),
                            "skipped",
                            now,
                            eventDetails(what));
        }
    }

    /// Adds an event about a controller's view or its recovery actions.
    private void writeViewEvent(String kind, Fields what, String who, long now) {
        var recoveries = "recoveries by " + who;
        switch (kind) {
            case "status-changed" -> {
                var track = new Track("shards (view of " + who + ")", shardName(what));
                if (what.text("to").equals("healthy")) {
                    traceWriter.endSlice(track, now);
                } else {
                    traceWriter.beginSlice(track, what.text("to"), now, eventDetails(what));
                }
            }
            case "queued" ->
                    traceWriter.beginSlice(
                            new Track(recoveries, shardName(what)), kind, now, NO_DETAILS);
            case "lock-reserved" ->
                    traceWriter.beginSlice(
                            new Track(recoveries, shardName(what)), "waiting", now, NO_DETAILS);
            case "retry-scheduled" ->
                    traceWriter.beginSlice(
                            new Track(recoveries, shardName(what)), "backoff", now, NO_DETAILS);
            case "phase-entered" -> {
                var track = new Track(recoveries, shardName(what));
                var phase = what.text("phase");
                if (phase.equals("complete") || phase.equals("failed")) {
                    traceWriter.markInstant(track, phase, now, eventDetails(what));
                    traceWriter.endSlice(track, now);
                } else {
                    traceWriter.beginSlice(track, phase, now, eventDetails(what));
                }
            }
            case "lock-released", "lock-timed-out", "lock-withdrawn" ->
                    traceWriter.endSlice(new Track(recoveries, shardName(what)), now);
            case "escalated" -> {
                var track = new Track(recoveries, shardName(what));
                traceWriter.endSlice(track, now);
                traceWriter.markInstant(track, kind, now, eventDetails(what));
            }
            case "paused" ->
                    traceWriter.beginSlice(
                            new Track(SYSTEM_GROUP, "pauses by " + who), kind, now, NO_DETAILS);
            case "resumed" ->
                    traceWriter.endSlice(new Track(SYSTEM_GROUP, "pauses by " + who), now);
            case "quorum-lost" ->
                    traceWriter.beginSlice(
                            new Track(SYSTEM_GROUP, "quorum (view of " + who + ")"),
                            "none",
                            now,
                            eventDetails(what));
            case "quorum-restored" ->
                    traceWriter.endSlice(
                            new Track(SYSTEM_GROUP, "quorum (view of " + who + ")"), now);
            case "mandate-taken" ->
                    traceWriter.beginSlice(
                            new Track(LEADERSHIP_GROUP, "leadership term"),
                            who + ", term " + what.number("term"),
                            now,
                            NO_DETAILS);
            default -> {
                // Frequent events, such as messages, would hide everything else.
            }
        }
    }

    private static String shardName(Fields what) {
        return what.text("partition");
    }

    private static Map<String, Object> eventDetails(Fields what) {
        var details = new LinkedHashMap<String, Object>();
        what.values()
                .forEach((name, value) -> {
                    if (value instanceof Fields fields) {
                        details.put(name, fields.values());
                    } else {
                        details.put(name, value);
                    }
                });
        return details;
    }

    /// Writes the operation counts of each active second, and zeros when activity stops.
    private void flushOperationCounts(long now) {
        while (now / NANOS_PER_SECOND > currentSecond) {
            if (operationCounts.isEmpty()) {
                currentSecond = now / NANOS_PER_SECOND;
                return;
            }
            traceWriter.writeCounters(
                    OPERATIONS_TRACK, currentSecond * NANOS_PER_SECOND, operationCounts);
            if (operationCounts.values().stream().allMatch(count -> count == 0)) {
                operationCounts.clear();
            } else {
                operationCounts.replaceAll((_, _) -> 0L);
            }
            currentSecond++;
        }
    }
}

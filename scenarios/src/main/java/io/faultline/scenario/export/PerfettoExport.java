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
    private static final Track OPERATIONS = new Track(SYSTEM_GROUP, "operations per second");
    private static final Track ROUNDS = new Track(SYSTEM_GROUP, "barrier");
    private static final Track QUORUM = new Track(SYSTEM_GROUP, "quorum (ground truth)");
    private static final Map<String, Object> NO_DETAILS = Map.of();

    private final TraceEventWriter tracks;
    private final Map<String, Track> faultTracks = new HashMap<>();
    private final Map<String, Long> operationCounts = new LinkedHashMap<>();
    private long currentSecond;
    private long endNanos;

    private PerfettoExport(TraceEventWriter tracks) {
        this.tracks = tracks;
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
            timeline.end();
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
                    tracks.beginSlice(track, phase.getKey(), span.number("from"), NO_DETAILS);
                    tracks.endSlice(track, Math.min(endNanos, span.number("to")));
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
            flushOperations(now);
            writeEvent(event.text("kind"), event.fields("what"), event.text("actor"), now);
        } catch (IllegalArgumentException e) {
            throw new DamagedResults(log, "line " + number + " is not an event");
        }
    }

    private void end() {
        flushOperations(endNanos + NANOS_PER_SECOND);
        tracks.endAll(endNanos);
    }

    private void writeEvent(String kind, Fields what, String actor, long now) {
        switch (kind) {
            case "partition-placed" ->
                    tracks.declare(new Track(GROUND_TRUTH_GROUP, what.text("partition")));
            case "fault-injected", "fault-took-effect", "fault-healed", "fault-skipped" ->
                    writeFaultEvent(kind, what, now);
            case "node-crashed", "node-stopped", "node-wiped", "node-paused" -> {
                var node = what.text("node");
                tracks.beginSlice(new Track(NODES_GROUP, node), kind.substring(5), now, NO_DETAILS);
                if (!kind.equals("node-paused")) {
                    tracks.endSlice(new Track(LEADERSHIP_GROUP, node), now);
                }
            }
            case "node-restarted", "node-resumed" ->
                    tracks.endSlice(new Track(NODES_GROUP, what.text("node")), now);
            case "partition-down" ->
                    tracks.beginSlice(
                            new Track(GROUND_TRUTH_GROUP, what.text("partition")),
                            what.text("cause"),
                            now,
                            NO_DETAILS);
            case "partition-up" ->
                    tracks.endSlice(new Track(GROUND_TRUTH_GROUP, what.text("partition")), now);
            case "leader-elected" ->
                    tracks.beginSlice(
                            new Track(LEADERSHIP_GROUP, what.text("node")),
                            "leader, term " + what.number("term"),
                            now,
                            NO_DETAILS);
            case "leader-stepped-down" ->
                    tracks.endSlice(new Track(LEADERSHIP_GROUP, what.text("node")), now);
            case "vote-asked", "election-failed" ->
                    tracks.markInstant(
                            new Track(LEADERSHIP_GROUP, what.text("node")),
                            kind,
                            now,
                            details(what));
            case "quorum-gone" -> tracks.beginSlice(QUORUM, "none", now, details(what));
            case "quorum-back" -> tracks.endSlice(QUORUM, now);
            case "round-opened" ->
                    tracks.beginSlice(ROUNDS, "round " + what.number("round"), now, NO_DETAILS);
            case "round-completed" -> tracks.endSlice(ROUNDS, now);
            case "round-broken", "round-went-on" -> {
                tracks.markInstant(ROUNDS, kind, now, details(what));
                tracks.endSlice(ROUNDS, now);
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
                for (int i = 2; tracks.hasOpenSlice(track); i++) {
                    track = new Track(FAULTS_GROUP, what.number("fault") + name + " (" + i + ")");
                }
                faultTracks.put(key, track);
                tracks.beginSlice(track, what.text("kind"), now, details(what));
            }
            case "fault-took-effect" -> {
                if (faultTracks.containsKey(key)) {
                    tracks.markInstant(faultTracks.get(key), "took effect", now, NO_DETAILS);
                }
            }
            case "fault-healed" -> {
                if (faultTracks.containsKey(key)) {
                    tracks.endSlice(faultTracks.remove(key), now);
                }
            }
            default ->
                    tracks.markInstant(
                            new Track(FAULTS_GROUP, what.number("fault") + name),
                            "skipped",
                            now,
                            details(what));
        }
    }

    /// Adds an event about a controller's view or its recovery actions.
    private void writeViewEvent(String kind, Fields what, String who, long now) {
        var recoveries = "recoveries by " + who;
        switch (kind) {
            case "status-changed" -> {
                var track = new Track("shards (view of " + who + ")", partition(what));
                if (what.text("to").equals("healthy")) {
                    tracks.endSlice(track, now);
                } else {
                    tracks.beginSlice(track, what.text("to"), now, details(what));
                }
            }
            case "queued" ->
                    tracks.beginSlice(
                            new Track(recoveries, partition(what)), kind, now, NO_DETAILS);
            case "lock-reserved" ->
                    tracks.beginSlice(
                            new Track(recoveries, partition(what)), "waiting", now, NO_DETAILS);
            case "retry-scheduled" ->
                    tracks.beginSlice(
                            new Track(recoveries, partition(what)), "backoff", now, NO_DETAILS);
            case "phase-entered" -> {
                var track = new Track(recoveries, partition(what));
                var phase = what.text("phase");
                if (phase.equals("complete") || phase.equals("failed")) {
                    tracks.markInstant(track, phase, now, details(what));
                    tracks.endSlice(track, now);
                } else {
                    tracks.beginSlice(track, phase, now, details(what));
                }
            }
            case "lock-released", "lock-timed-out", "lock-withdrawn" ->
                    tracks.endSlice(new Track(recoveries, partition(what)), now);
            case "escalated" -> {
                var track = new Track(recoveries, partition(what));
                tracks.endSlice(track, now);
                tracks.markInstant(track, kind, now, details(what));
            }
            case "paused" ->
                    tracks.beginSlice(
                            new Track(SYSTEM_GROUP, "pauses by " + who), kind, now, NO_DETAILS);
            case "resumed" -> tracks.endSlice(new Track(SYSTEM_GROUP, "pauses by " + who), now);
            case "quorum-lost" ->
                    tracks.beginSlice(
                            new Track(SYSTEM_GROUP, "quorum (view of " + who + ")"),
                            "none",
                            now,
                            details(what));
            case "quorum-restored" ->
                    tracks.endSlice(new Track(SYSTEM_GROUP, "quorum (view of " + who + ")"), now);
            case "mandate-taken" ->
                    tracks.beginSlice(
                            new Track(LEADERSHIP_GROUP, "leadership term"),
                            who + ", term " + what.number("term"),
                            now,
                            NO_DETAILS);
            default -> {
                // Frequent events, such as messages, would hide everything else.
            }
        }
    }

    private static String partition(Fields what) {
        return what.text("partition");
    }

    private static Map<String, Object> details(Fields what) {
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
    private void flushOperations(long now) {
        while (now / NANOS_PER_SECOND > currentSecond) {
            if (operationCounts.isEmpty()) {
                currentSecond = now / NANOS_PER_SECOND;
                return;
            }
            tracks.writeCounters(OPERATIONS, currentSecond * NANOS_PER_SECOND, operationCounts);
            if (operationCounts.values().stream().allMatch(count -> count == 0)) {
                operationCounts.clear();
            } else {
                operationCounts.replaceAll((_, _) -> 0L);
            }
            currentSecond++;
        }
    }
}

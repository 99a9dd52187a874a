package io.faultline.scenario.export;

import io.faultline.model.recovery.Recovery;
import io.faultline.report.program.SpanChart;
import io.faultline.scenario.campaign.DamagedResults;
import io.faultline.scenario.campaign.Fields;
import io.faultline.scenario.definition.ScenarioException;
import io.faultline.scenario.export.TraceEventWriter.Track;
import io.faultline.scenario.log.RecordedLog;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/// Converts the event log of a run into a timeline for the Perfetto trace viewer. Tracks show the
/// faults, the actual state of nodes and shards, each controller's view of them, recoveries and
/// leadership. The log is streamed, so it may be of any length.
public final class PerfettoExport {

    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final String FAULTS_GROUP = "faults";
    private static final String NODES_GROUP = "nodes";
    private static final String GROUND_TRUTH_GROUP = "shards (ground truth)";
    private static final String LEADERSHIP_GROUP = "leadership";
    private static final String SYSTEM_GROUP = "system";
    private static final Track OPERATIONS_TRACK = new Track(SYSTEM_GROUP, "operations per second");
    private static final Track BARRIER_TRACK = new Track(SYSTEM_GROUP, "barrier");
    private static final Track QUORUM_TRACK = new Track(SYSTEM_GROUP, "quorum (ground truth)");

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
        write(results, out, _ -> {});
    }

    /// Passes each state of each track, when it has ended.
    public static void forEachSpan(Path results, Consumer<SpanChart.Span> reader)
            throws IOException {
        write(results, OutputStream.nullOutputStream(), reader);
    }

    private static void write(Path results, OutputStream out, Consumer<SpanChart.Span> ended)
            throws IOException {
        var log = findLog(results);
        var result = log.file().resolveSibling("result.json");
        try (var tracks = new TraceEventWriter(out, ended)) {
            var timeline = new PerfettoExport(tracks);
            if (Files.exists(result)) {
                timeline.writePhases(result);
            }
            log.forEachStoredLine((line, number) -> timeline.convertLine(log, number, line));
            timeline.finishTimeline();
        }
    }

    private static RecordedLog findLog(Path results) {
        var folder = Files.isDirectory(results) ? results : results.resolveSibling("");
        var name = results.getFileName() == null ? "" : results.getFileName().toString();
        if (Files.isRegularFile(results) && name.contains(".ndjson") && !name.startsWith("runs")) {
            return new RecordedLog(results);
        }
        var found = RecordedLog.in(folder);
        if (found.isPresent()) {
            return found.get();
        }
        throw ScenarioException.missing(
                results.toString(),
                Files.exists(folder.resolve("runs.ndjson"))
                        ? "a timeline requires a single run, but this directory contains many;"
                                + " ./faultline run --seed N --out DIR reproduces one of them with"
                                + " its events"
                        : "no events.ndjson found");
    }

    private void writePhases(Path result) throws IOException {
        try {
            var fields = Fields.read(Files.readString(result));
            endNanos = fields.fields("run").number("virtualTime");
            var track = new Track(SYSTEM_GROUP, "phases");
            for (var phase : fields.fields("phases").values().entrySet()) {
                var span = (Fields) phase.getValue();
                if (span.number("from") < Math.min(endNanos, span.number("to"))) {
                    traceWriter.beginSlice(track, phase.getKey(), span.number("from"));
                    traceWriter.endSlice(track, Math.min(endNanos, span.number("to")));
                }
            }
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new DamagedResults(result, "it is not the result of a run");
        }
    }

    private void convertLine(RecordedLog log, long number, String line) {
        try {
            var event = Fields.read(line);
            long now = event.number("t");
            endNanos = Math.max(endNanos, now);
            flushOperationCounts(now);
            writeEvent(event.text("kind"), event.fields("what"), event.text("actor"), now);
        } catch (IllegalArgumentException _) {
            throw log.notAnEvent(number);
        }
    }

    private void finishTimeline() {
        flushOperationCounts(endNanos + NANOS_PER_SECOND);
        traceWriter.endOpenSlices(endNanos);
    }

    private void writeEvent(String kind, Fields what, String actor, long now) {
        switch (kind) {
            case "partition-placed" ->
                    traceWriter.declareTrack(shardTrack(GROUND_TRUTH_GROUP, what));
            case "fault-injected", "fault-took-effect", "fault-healed", "fault-skipped" ->
                    writeFaultEvent(kind, what, now);
            case "node-crashed", "node-stopped", "node-wiped", "node-paused" -> {
                var node = what.text("node");
                traceWriter.beginSlice(new Track(NODES_GROUP, node), kind.substring(5), now);
                if (!kind.equals("node-paused")) {
                    traceWriter.endSlice(new Track(LEADERSHIP_GROUP, node), now);
                }
            }
            case "node-restarted", "node-resumed" ->
                    traceWriter.endSlice(new Track(NODES_GROUP, what.text("node")), now);
            case "partition-down" ->
                    traceWriter.beginSlice(
                            shardTrack(GROUND_TRUTH_GROUP, what), what.text("cause"), now);
            case "partition-up" -> traceWriter.endSlice(shardTrack(GROUND_TRUTH_GROUP, what), now);
            case "leader-elected" ->
                    traceWriter.beginSlice(
                            leaderTrack(what), "leader, term " + what.number("term"), now);
            case "leader-stepped-down" -> traceWriter.endSlice(leaderTrack(what), now);
            case "vote-asked", "election-failed" ->
                    traceWriter.markInstant(leaderTrack(what), kind, now, what.values());
            case "quorum-gone" -> traceWriter.beginSlice(QUORUM_TRACK, "none", now, what.values());
            case "quorum-back" -> traceWriter.endSlice(QUORUM_TRACK, now);
            case "round-opened" ->
                    traceWriter.beginSlice(BARRIER_TRACK, "round " + what.number("round"), now);
            case "round-completed" -> traceWriter.endSlice(BARRIER_TRACK, now);
            case "round-broken", "round-went-on" -> {
                traceWriter.markInstant(BARRIER_TRACK, kind, now, what.values());
                traceWriter.endSlice(BARRIER_TRACK, now);
            }
            case "operation-completed", "operation-rejected", "operation-lost" ->
                    operationCounts.merge(kind.substring("operation-".length()), 1L, Long::sum);
            default -> writeViewEvent(kind, what, Recovery.controllerOf(actor), now);
        }
    }

    /// Overlapping injections of one fault get separate tracks.
    private void writeFaultEvent(String kind, Fields what, long now) {
        long occurrence = what.has("occurrence") ? what.number("occurrence") : 1;
        var key = what.number("fault") + "/" + occurrence;
        var name = what.has("kind") ? " " + what.text("kind") : "";
        switch (kind) {
            case "fault-injected" -> {
                var track = new Track(FAULTS_GROUP, what.number("fault") + name);
                for (int i = 2; traceWriter.hasOpenSlice(track); i++) {
                    track = new Track(FAULTS_GROUP, what.number("fault") + name + " (" + i + ")");
                }
                faultTracks.put(key, track);
                traceWriter.beginSlice(track, what.text("kind"), now, what.values());
            }
            case "fault-took-effect" -> {
                if (faultTracks.containsKey(key)) {
                    traceWriter.markInstant(faultTracks.get(key), "took effect", now, Map.of());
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
                            what.values());
        }
    }

    /// Adds an event about a controller's view or its recovery actions.
    private void writeViewEvent(String kind, Fields what, String who, long now) {
        var recoveries = "recoveries by " + who;
        var pauses = new Track(SYSTEM_GROUP, "pauses by " + who);
        var quorum = new Track(SYSTEM_GROUP, "quorum (view of " + who + ")");
        switch (kind) {
            case "status-changed" -> {
                var track = shardTrack("shards (view of " + who + ")", what);
                if (what.text("to").equals("healthy")) {
                    traceWriter.endSlice(track, now);
                } else {
                    traceWriter.beginSlice(track, what.text("to"), now, what.values());
                }
            }
            case "queued" -> traceWriter.beginSlice(shardTrack(recoveries, what), kind, now);
            case "lock-reserved" ->
                    traceWriter.beginSlice(shardTrack(recoveries, what), "waiting", now);
            case "retry-scheduled" ->
                    traceWriter.beginSlice(shardTrack(recoveries, what), "backoff", now);
            case "phase-entered" -> {
                var track = shardTrack(recoveries, what);
                var phase = what.text("phase");
                if (phase.equals("complete") || phase.equals("failed")) {
                    traceWriter.markInstant(track, phase, now, what.values());
                    traceWriter.endSlice(track, now);
                } else {
                    traceWriter.beginSlice(track, phase, now, what.values());
                }
            }
            case "lock-released", "lock-timed-out", "lock-withdrawn" ->
                    traceWriter.endSlice(shardTrack(recoveries, what), now);
            case "escalated" -> {
                var track = shardTrack(recoveries, what);
                traceWriter.endSlice(track, now);
                traceWriter.markInstant(track, kind, now, what.values());
            }
            case "paused" -> traceWriter.beginSlice(pauses, kind, now);
            case "resumed" -> traceWriter.endSlice(pauses, now);
            case "quorum-lost" -> traceWriter.beginSlice(quorum, "none", now, what.values());
            case "quorum-restored" -> traceWriter.endSlice(quorum, now);
            case "mandate-taken" ->
                    traceWriter.beginSlice(
                            new Track(LEADERSHIP_GROUP, "leadership term"),
                            who + ", term " + what.number("term"),
                            now);
            default -> {
                // Frequent events, such as messages, would hide everything else.
            }
        }
    }

    private static Track shardTrack(String group, Fields what) {
        return new Track(group, what.text("partition"));
    }

    private static Track leaderTrack(Fields what) {
        return new Track(LEADERSHIP_GROUP, what.text("node"));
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
